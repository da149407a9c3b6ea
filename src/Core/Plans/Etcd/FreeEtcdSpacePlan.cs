using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Frees space in etcd: saves a snapshot, removes old revisions, defragments one member after the other, and disarms the alarm.
/// </summary>
/// <remarks>Source: https://etcd.io/docs/v3.5/op-guide/maintenance/</remarks>
public static class FreeEtcdSpacePlan
{
    /// <summary>Computes the plan for masters with a healthy member. The leader comes last.</summary>
    /// <param name="etcd">The members of etcd.</param>
    /// <exception cref="ConflictException">The state of etcd does not allow the plan.</exception>
    public static Plan Build(PlanInput input, IReadOnlyList<EtcdMemberState> etcd)
    {
        IReadOnlyList<EtcdMember> members = [.. etcd.Select(e => e.Member)];
        if (EtcdQuorum.WhyLost(members) is { } lost)
        {
            throw new ConflictException(FreeEtcdSpaceMessages.QuorumLost(lost));
        }

        if (members.Any(m => m.Alarms.Any(a => a.Name == EtcdAlarm.Corrupt)))
        {
            throw new ConflictException(FreeEtcdSpaceMessages.DataDiffers);
        }

        var masters = input
            .Spec.ControlPlane.Select(m => (Master: m, Etcd: etcd.FirstOrDefault(e => e.Member.Serves(m.Address))))
            .Where(m => m.Etcd?.Member.Healthy == true)
            .OrderBy(m => m.Etcd!.Leader)
            .Select(m => m.Master)
            .ToList();
        if (masters.Count == 0)
        {
            throw new ConflictException(FreeEtcdSpaceMessages.MembersUnknown);
        }

        // With another member down, a restart could interrupt the quorum. During an alarm, kubelet restarts the members anyway.
        var mayRestart = members.All(m => m.Healthy) || members.Any(m => m.Alarms.Count > 0);
        return Build(input, masters, mayRestart);
    }

    /// <summary>
    /// Computes the plan for masters whose etcd has no quorum, possibly because kubelet restarts it during the alarm. The first stage ends
    /// these restarts.
    /// </summary>
    /// <param name="masters">The masters with etcd data.</param>
    public static Plan BuildWithoutQuorum(PlanInput input, IReadOnlyList<ClusterMember> masters) => Build(input, masters, mayRestart: true);

    /// <summary>A sentence about masters that the plan skips, or null if there are none.</summary>
    public static Message? Skipped(Plan plan)
    {
        var skipped = plan.Spec.ControlPlane.Except(plan.Members()).ToList();
        return skipped.Count > 0 ? FreeEtcdSpaceMessages.MembersSkipped(skipped) : null;
    }

    private static Plan Build(PlanInput input, IReadOnlyList<ClusterMember> masters, bool mayRestart)
    {
        var plan = new PlanBuilder(input);
        plan.KeepEtcdRunning().On(masters).When(mayRestart);
        plan.Then().Run(new CompactEtcd()).On(masters[0]).OneByOne();
        plan.Then().Run(new DefragmentEtcd()).On(masters).OneByOne();
        plan.Then().Run(new DisarmEtcd()).On(masters[0]).OneByOne();
        return plan.Build(FreeEtcdSpaceMessages.Title(masters, input.Spec));
    }
}
