using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Findings about etcd's data and members. Its quorum belongs to <see cref="ControlPlaneHealth"/>.</summary>
internal static class EtcdFindings
{
    private const string MembersKey = "etcd/members";

    public static IEnumerable<HealthFinding> Of(Readings readings)
    {
        if (readings.View.Health is not { } hosts)
        {
            yield break;
        }

        if (hosts.ForeignEtcd is { } foreign)
        {
            yield return new("etcd/foreign", HealthLevel.Degraded, foreign);
        }

        foreach (var concern in EtcdConcern.Of(readings.Spec, hosts).DistinctBy(c => c.Alarm))
        {
            yield return concern.Alarm == EtcdAlarm.Corrupt
                ? new("etcd/corrupt", HealthLevel.Down, concern.Text)
                {
                    Remedy = concern.Replace is null ? null : Remedy.Replace,
                    HostId = concern.Replace?.HostId,
                }
                : new("etcd/space", concern.Alarm is null ? HealthLevel.Degraded : HealthLevel.Down, concern.Text)
                {
                    Remedy = Remedy.FreeSpace,
                };
        }

        if (Strangers(readings) is [_, ..] strangers)
        {
            yield return new(MembersKey, HealthLevel.Degraded, Message.Join(" ", strangers.Select(MonitoringMessages.EtcdMemberUnknown)));
        }
    }

    /// <summary>Members that belong to no master. A reading from before a removal still lists the removed one.</summary>
    public static IReadOnlyList<EtcdMember> Strangers(Readings readings) =>
        readings.View.Health is { } hosts && !readings.IsFromDeployment(MembersKey, hosts.BeganAt)
            ? [.. hosts.StrangeMembers(readings.Spec)]
            : [];
}
