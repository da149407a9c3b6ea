using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>A floating IP without a holder, with several, or for which another machine answers.</summary>
internal static class FloatingIpFindings
{
    // The nodes are read at different moments, so a move can look like either.
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(10);

    public static IEnumerable<HealthFinding> JudgeStrangers(Readings readings)
    {
        if (readings.View.Health is not { } health)
        {
            yield break;
        }

        foreach (var ip in SharedIp.All)
        {
            var key = $"{ip.Name}/stranger";
            var address = ip.AddressIn(readings.Spec) ?? "";
            // A returned host has a finding of its own, with a remedy.
            var isExplained = health.Returned.Any(r => r.Holds.Contains(address));
            if (
                health.Strangers.TryGetValue(address, out var stranger)
                && !isExplained
                && readings.Counts(key, readings.HostsSeenAt, Delay)
            )
            {
                var name = stranger.NameAmong(readings.Spec.Members.Concat(readings.Spec.NotCleaned));
                yield return new(key, HealthLevel.Degraded, FloatingIpMessages.StrangerAnswers(ip.Text, address, name))
                {
                    Nodes = ip.NodesIn(readings.Spec),
                };
            }
        }
    }

    public static IEnumerable<HealthFinding> JudgeApi(Readings readings, IReadOnlyList<MasterProbe> probes)
    {
        var (key, holders) = (SharedIp.Api.Name, readings.View.FloatingIpHolders);

        // A master that only the panel cannot reach may hold it.
        var isUnknown = holders.Count == 0 && probes.Any(p => p is { Error: not null, IsDead: false });
        if (
            readings.Spec.FloatingIp is not { } address
            || holders.Count == 1
            || isUnknown
            || !readings.Counts(key, probes.Where(p => p.Error is null).Min(p => p.BeganAt), Delay)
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
            new(key, HealthLevel.Degraded, text)
            {
                Remedy = holders.Count == 0 ? Remedy.Repair : Remedy.Diagnose,
                HostId = first.HostId,
                Nodes = SharedIp.Api.NodesIn(readings.Spec),
            },
        ];
    }

    public static IEnumerable<HealthFinding> JudgeGateway(Readings readings)
    {
        if (readings is not { Spec.GatewayIp: { } address, View.Health: { GatewayIpHolders: var holders } health })
        {
            return [];
        }

        var (key, nodes) = (SharedIp.Gateway.Name, SharedIp.Gateway.NodesIn(readings.Spec));

        // A node that is off looks like one that only the panel cannot reach, and both have findings of their own.
        var isUnknown = holders.Count == 0 && nodes.Any(m => health.Unreachable.Any(u => u.Host.HostId == m.HostId));
        if (holders.Count == 1 || isUnknown || !readings.Counts(key, readings.HostsSeenAt, Delay))
        {
            return [];
        }

        var text =
            nodes.Count == 0 ? FloatingIpMessages.NoNodeForGateway
            : holders.Count == 0 ? FloatingIpMessages.NoGatewayHolder(address, nodes.Select(m => m.NodeName))
            : FloatingIpMessages.GatewayHolders(address, holders.Select(m => m.NodeName));
        HealthFinding finding = new(key, HealthLevel.Degraded, text) { Nodes = nodes };
        return
        [
            holders.Concat(nodes).FirstOrDefault() is { } first
                ? finding with
                {
                    Remedy = Remedy.Diagnose,
                    HostId = first.HostId,
                }
                : finding,
        ];
    }
}
