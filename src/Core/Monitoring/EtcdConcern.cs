using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Monitoring;

/// <summary>
/// A problem that etcd reports, or will soon have, with its solution. The members respond, so this is not about a lost quorum.
/// </summary>
/// <param name="Alarm">Name of the alarm. Null for a database that has not reached its quota yet.</param>
/// <param name="Text">The problem and what to do.</param>
/// <param name="Replace">The master to replace. Null if freeing space solves the problem.</param>
public sealed record EtcdConcern(string? Alarm, Message Text, ClusterMember? Replace)
{
    /// <summary>All current problems. The most serious ones come first.</summary>
    /// <param name="health">The last known health of the hosts.</param>
    public static IReadOnlyList<EtcdConcern> Of(ClusterSpec spec, HostsHealth health)
    {
        var alarms = health.Etcd.SelectMany(e => e.Member.Alarms).Distinct().ToList();
        var corrupt = alarms.Where(a => a.Name == EtcdAlarm.Corrupt).ToList();
        // An alarm without a member ID adds nothing if another one names the member.
        var concerns = corrupt
            .Where(a => a.MemberId.Length > 0 || corrupt.All(c => c.MemberId.Length == 0))
            .Select(a => Corrupt(spec, health, a))
            .ToList();
        if (Space(health, alarms.Any(a => a.Name == EtcdAlarm.NoSpace)) is { } space)
        {
            concerns.Add(space);
        }

        return concerns;
    }

    private static EtcdConcern Corrupt(ClusterSpec spec, HostsHealth health, EtcdAlarm alarm)
    {
        var member = health.Etcd.FirstOrDefault(e => e.Member.Id == alarm.MemberId)?.Member;
        var master = member is null ? null : spec.ControlPlane.FirstOrDefault(m => member.Serves(m.Address));
        return new EtcdConcern(
            alarm.Name,
            master is null ? MonitoringMessages.EtcdDataDiffers : MonitoringMessages.EtcdDataOfMasterDiffers(master),
            master
        );
    }

    private static EtcdConcern? Space(HostsHealth health, bool full)
    {
        var fullest = health.Etcd.Where(e => e.QuotaBytes > 0 && e.SizeBytes is not null).MaxBy(e => (double)e.SizeBytes! / e.QuotaBytes);
        var percent = fullest is null ? 0 : (int)(100.0 * fullest.SizeBytes!.Value / fullest.QuotaBytes!.Value);
        if (!full && percent < EtcdQuota.WarnPercent)
        {
            return null;
        }

        var mostInUse = fullest?.InUseBytes * 100 >= fullest?.QuotaBytes * EtcdQuota.WarnPercent;
        return full
            ? new EtcdConcern(EtcdAlarm.NoSpace, MonitoringMessages.EtcdFull(fullest, mostInUse), null)
            : new EtcdConcern(null, MonitoringMessages.EtcdNearlyFull(percent, fullest, mostInUse), null);
    }
}
