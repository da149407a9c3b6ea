using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Removes nodes from a cluster. Checks the quorum and saves a snapshot, drains the nodes, removes masters from the load balancers and then
/// one by one from etcd, deletes the Nodes and cleans the hosts. Hosts that are powered off leave too, and are listed as not cleaned.
/// </summary>
public static class RemoveNodesPlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="input">The cluster after the removal, including the list of hosts that were not cleaned.</param>
    /// <param name="leaving">The leaving nodes. Their etcd members are removed in this order.</param>
    /// <param name="drain">How the nodes are drained.</param>
    /// <param name="before">The cluster before the removal, or null if a node that shares the gateway IP stays.</param>
    public static Plan Build(PlanInput input, IReadOnlyList<ClusterMember> leaving, DrainOptions drain, ClusterSpec? before = null)
    {
        var plan = new PlanBuilder(input);
        plan.HandGatewayIpOver(before ?? input.Spec);
        plan.Remove(leaving, drain);
        plan.ThenShareWithout(leaving);
        plan.ThenPruneFirewalls();
        plan.ThenSpreadDns();
        return plan.Build(PlanMessages.RemoveNodes(leaving, input.Spec));
    }

    internal static void Remove(this PlanBuilder plan, IReadOnlyList<ClusterMember> leaving, DrainOptions drain)
    {
        var masters = leaving.Masters();
        var responding = leaving.Where(m => !plan.Input.Spec.IsNotCleaned(m.HostId)).ToList();
        plan.Run(new SnapshotEtcd()).On(masters).OneByOne();
        plan.ThenRetire(responding, drain, unlistsMasters: masters.Count > 0);
        plan.Then().Run(new RemoveEtcdMember()).On(masters).OneByOne();
        plan.Run(new DeleteNode()).On(leaving);
        plan.Run(new CleanHost(leaving)).On(responding);
        // A kubelet that started before its host was clean can have registered the Node again.
        plan.Run(new DeleteNode()).On(responding).Named("nodes-stay-away").Titled(PlanMessages.VerifyNodesStayDeleted);
    }

    /// <summary>Workers lose nothing if they unlist a master that is off, so they need not wait for the check of the quorum.</summary>
    internal static void RemoveWhileOff(this PlanBuilder plan, ClusterMember master)
    {
        plan.UnlistRemovedMasters();
        plan.Then().Run(new SnapshotEtcd()).On(master).OneByOne();
        plan.Run(new RemoveEtcdMember()).On(master).OneByOne();
        plan.Run(new DeleteNode()).On(master);
    }

    internal static StageBuilder UnlistRemovedMasters(this PlanBuilder plan) =>
        plan.UpdateLoadBalancers(PlanMessages.UnlistRemovedMasters).Named("leave-load-balancer-lists");
}
