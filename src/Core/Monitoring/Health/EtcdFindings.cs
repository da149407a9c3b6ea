using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Findings about etcd's data and members. Its quorum belongs to <see cref="ControlPlaneHealth"/>.</summary>
internal static class EtcdFindings
{
    private const string MembersKey = "etcd/members";
    private const string CorruptKey = "etcd/corrupt";
    private const string SpaceKey = "etcd/space";
    private const string UnreadKey = "etcd/unread";

    private static readonly TimeSpan UnreadDelay = TimeSpan.FromSeconds(30);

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
                ? new(CorruptKey, HealthLevel.Down, concern.Text)
                {
                    Remedy = concern.Replace is null ? null : Remedy.Replace,
                    HostId = concern.Replace?.HostId,
                }
                : new(SpaceKey, concern.Alarm is null ? HealthLevel.Degraded : HealthLevel.Down, concern.Text)
                {
                    Remedy = Remedy.FreeSpace,
                };
        }

        // What cannot be read has not ended. A busy etcd can list its members, but miss the timeout for their status and alarms.
        var isUnread = hosts.Etcd.All(e => e.SizeBytes is null);
        foreach (var earlier in readings.View.Report.Findings.Where(f => f.Key is CorruptKey or SpaceKey or MembersKey))
        {
            if ((isUnread || IsUnhealthy(readings)) && earlier.Remedy != Remedy.Diagnose)
            {
                yield return earlier;
            }
        }

        if (Strangers(readings) is [_, ..] strangers)
        {
            yield return new(MembersKey, HealthLevel.Degraded, Message.Join(" ", strangers.Select(MonitoringMessages.EtcdMemberUnknown)));
        }
    }

    /// <summary>True if the probes find etcd unhealthy wherever it answers.</summary>
    public static bool IsUnhealthy(Readings readings) =>
        readings.View.Probes.Any(p => p.IsEtcdHealthy == false) && readings.View.Probes.All(p => p.IsEtcdHealthy != true);

    /// <summary>A finding if a later reading has no reason for that, or null. It has the key of the usual reason.</summary>
    public static HealthFinding? Unexplained(Readings readings) =>
        IsUnhealthy(readings)
        && readings.View.Health is { EtcdError: null } hosts
        && readings.View.Probes.Any(p => p.IsEtcdHealthy == false && p.Since <= hosts.BeganAt)
        && !readings.IsFromDeployment(SpaceKey, readings.View.Probes.Min(p => p.BeganAt))
            ? new(SpaceKey, HealthLevel.Down, HealthMessages.EtcdUnhealthy) { Remedy = Remedy.Diagnose }
            : null;

    /// <summary>A finding if no master lists the members, or null. It is only a note while all probes find etcd healthy.</summary>
    public static HealthFinding? Unread(Readings readings) =>
        readings.View.Health is { EtcdError: { } error } hosts && readings.Counts(UnreadKey, hosts.BeganAt, UnreadDelay)
            ? new(
                UnreadKey,
                readings.View.Probes.All(p => p.IsEtcdHealthy == true) ? HealthLevel.Healthy : HealthLevel.Unknown,
                HealthMessages.EtcdUnread(error)
            )
            : null;

    /// <summary>Members that belong to no master. A reading from before a removal still lists the removed one.</summary>
    public static IReadOnlyList<EtcdMember> Strangers(Readings readings) =>
        readings.View.Health is { } hosts && !readings.IsFromDeployment(MembersKey, hosts.BeganAt)
            ? [.. hosts.StrangeMembers(readings.Spec)]
            : [];
}
