using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Lets a node leave, cleans its host, and joins it again with its labels and the owner's files.</summary>
public static class RebuildNodePlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="input">The cluster afterwards, in which the node can have another address.</param>
    /// <param name="old">The node as it is.</param>
    /// <param name="labels">The labels and taints that it gets, or null.</param>
    /// <param name="drain">How it is drained. Null if its kubelet could not end the pods.</param>
    /// <param name="hasRoom">True if the host can take the package before it is cleaned.</param>
    /// <param name="edits">What happens to edits by hand.</param>
    /// <param name="tester">A master that responds, if the cluster's last test has failed. Otherwise null.</param>
    public static Plan Build(
        PlanInput input,
        ClusterMember old,
        string? labels,
        DrainOptions? drain,
        bool hasRoom = false,
        EditHandling? edits = null,
        ClusterMember? tester = null
    )
    {
        var others = input.Spec.Members.Where(m => m.HostId != old.HostId).ToList();
        var node = input.Spec.Members.Single(m => m.HostId == old.HostId) with { Labels = labels };
        var master = new[] { old }.Masters();
        var plan = new PlanBuilder(input);
        var leaving = plan.For(new PlanInput(input.ClusterId, input.Spec with { Members = others }, null));
        plan.AllowJoins([old]);
        plan.SendPackageAhead([old], hasRoom ? [old] : []);
        // The check needs a runtime that works, and reads ConfigMaps that kept edits would still change.
        var canCheckAhead = hasRoom && drain is not null && edits is not { Values.Count: > 0 };
        plan.Ahead().CheckBeforeJoin(canCheckAhead ? [old] : []);
        plan.Run(new CheckRoomForEtcd()).On(master);
        leaving.Then().Run(new SnapshotEtcd()).On(master);
        leaving.ThenRetire([old], drain, unlistsMasters: master.Count > 0);
        leaving.Then().Run(new RemoveEtcdMember()).On(master);
        plan.Run(new SetEtcdDataAside()).On(master);
        // In this order, so that no pod starts elsewhere while it still runs here.
        leaving.Run(new ResetNode()).On(old);
        leaving.Run(new DeleteNode()).On(old);

        plan.Then().Run(new ClaimHost()).On(node);
        plan.PrepareAgain(node);
        plan.StoreEdits(edits, node);
        plan.AdmitInFirewalls(others).When(node.Address != old.Address);
        plan.Then().CopyImagesTo(node).CheckBeforeJoin(node);
        plan.Then().Join([node], others);
        plan.Run(new FinishRejoin()).On(node);
        plan.FreeDisks([node]);
        plan.ThenSpreadDns();
        plan.ThenJudge([node], tester, changesMembers: true);
        return plan.Build(RepairMessages.Rebuild(old.NodeName, input.Spec.Name));
    }
}
