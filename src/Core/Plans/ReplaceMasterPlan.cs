using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;
using static ClusterPanel.Core.Plans.PlanStages;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Replaces a master. The old one leaves before the new one joins, because etcd accepts a new member only while all are healthy. What
/// concerns only the new host does not wait for that.
/// </summary>
public static class ReplaceMasterPlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="without">The cluster without the old master.</param>
    /// <param name="input">The cluster with the new master.</param>
    /// <param name="old">The old master.</param>
    /// <param name="drain">How the old master is drained.</param>
    /// <param name="staysUntilReady">
    /// True if the old master stays until the new host is prepared. False if it leaves at once, because it is off or has wrong data.
    /// </param>
    public static Plan Build(PlanInput without, PlanInput input, ClusterMember old, DrainOptions drain, bool staysUntilReady)
    {
        var added = input.Spec.ControlPlane.Single(m => without.Spec.Members.All(o => o.HostId != m.HostId));
        var preparation = Prepare(input, [added]);
        var removal = RemoveNodesPlan.Stages(without, [old], drain).ToList();
        // The check needs the cluster's API, which can depend on the removal of a master that is off or has wrong data.
        var check = CheckBeforeJoin(input, [added]);
        var stages =
            staysUntilReady ? preparation.Concat(check).Concat(removal)
            : without.Spec.IsNotCleaned(old.HostId) ? WhileOff(old, removal, preparation).Concat(check)
            : removal.Concat(preparation.Select(stage => stage with { WithPrevious = true })).Concat(check);
        return new Plan(
            PlanMessages.ReplaceMaster(old, added, input.Spec),
            [.. stages, .. AddNodesPlan.Join(input, without.Spec.Members)],
            input.Spec
        );
    }

    // Workers lose nothing if they unlist a master that is off, so they need not wait for the check of the quorum. Then both masters begin
    // at once. A host that replaces itself goes through its stages one after the other.
    private static IEnumerable<Stage> WhileOff(ClusterMember old, List<Stage> removal, IEnumerable<Stage> preparation)
    {
        var own = removal.FindAll(stage => stage.Hosts.All(h => h.Member.HostId == old.HostId));
        return [.. removal.Except(own), .. Together([.. own, .. preparation])];
    }
}
