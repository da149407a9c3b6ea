using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>A floating IP without a holder, or with several.</summary>
internal static class FloatingIpFindings
{
    private const string Key = "floating-ip";

    // The masters are probed at different moments, so a move can look like either.
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(10);

    public static IEnumerable<HealthFinding> Of(Readings readings, IReadOnlyList<MasterProbe> probes)
    {
        var holders = readings.View.FloatingIpHolders;

        // A master that only the panel cannot reach may hold it.
        var isUnknown = holders.Count == 0 && probes.Any(p => p is { Error: not null, IsDead: false });
        if (
            readings.Spec.FloatingIp is not { } address
            || holders.Count == 1
            || isUnknown
            || !readings.Counts(Key, probes.Where(p => p.Error is null).Min(p => p.BeganAt), Delay)
        )
        {
            return [];
        }

        var text =
            holders.Count == 0
                ? FloatingIpMessages.NoHolder(address)
                : FloatingIpMessages.Holders(address, holders.Select(m => m.NodeName));
        var first = holders is [var holder, ..] ? holder : probes.First(p => p.Error is null).Master;
        return
        [
            new(Key, HealthLevel.Degraded, text) { Remedy = holders.Count == 0 ? Remedy.Repair : Remedy.Diagnose, HostId = first.HostId },
        ];
    }
}
