using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Hosts that left without being cleaned, and are back. They degrade the cluster while clients can reach them instead.</summary>
internal static class ReturnedHostFindings
{
    public static IEnumerable<HealthFinding> Of(ClusterSpec spec, ClusterView view) =>
        spec.NotCleaned.Where(m => view.IsBack(spec, m)).Select(m => Judge(view.Health?.ReturnedAs(m) ?? new(m)));

    private static HealthFinding Judge(ReturnedHost returned)
    {
        var host = returned.Host;
        List<Message> dangers = [.. returned.Holds.Select(MonitoringMessages.ReturnedHostHolds)];
        if (returned.RunsApiServer)
        {
            dangers.Add(MonitoringMessages.ReturnedHostServesOldData);
        }

        var level = dangers.Count > 0 ? HealthLevel.Degraded : HealthLevel.Healthy;
        if (returned is { SharesFloatingIps: true, Holds: [] })
        {
            dangers.Add(MonitoringMessages.ReturnedHostCanTakeAddress);
        }

        return new($"not-cleaned/{host.HostId}", level, Message.Join(" ", [MonitoringMessages.NotCleanedHostIsBack(host), .. dangers]))
        {
            Remedy = returned.SharesFloatingIps ? Remedy.SwitchOffFloatingIps : Remedy.Clean,
            HostId = host.HostId,
        };
    }
}
