using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Recovers a cluster after a permanent loss of etcd's quorum. etcd continues from one master's data, and the other masters leave the
/// cluster. Workers must no longer use them, because a master that returns would serve outdated data.
/// </summary>
public static class RecoverEtcdPlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="input">The cluster with one master. Lost masters are in the list of hosts that were not cleaned.</param>
    /// <param name="lost">The lost masters.</param>
    /// <param name="edits">What happens to edits by hand.</param>
    public static Plan Build(PlanInput input, IReadOnlyList<ClusterMember> lost, EditHandling? edits = null)
    {
        var survivor = input.Spec.ControlPlane.Single();
        var plan = new PlanBuilder(input);
        plan.WriteMissingFiles([survivor]);
        plan.Run(new RestoreEtcd()).On(survivor).OneByOne();
        plan.Then().UpdateLoadBalancers(PlanMessages.UnlistLostMasters).Named("leave-load-balancer-lists").When(lost.Count > 0);
        plan.Then().Run(new DeleteNode()).On(lost);
        plan.StoreEdits(edits, survivor);
        plan.ThenShareWithout(lost);
        plan.ThenPruneFirewalls();
        plan.ThenSpreadDns();
        return plan.Build(PlanMessages.RecoverEtcd(survivor, input.Spec));
    }
}
