using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Tells whether a cheap reading has found a change that outdates the others.</summary>
internal static class ReadingChanges
{
    public static bool InNodes(ClusterView before, ClusterView after) => !Readiness(before).SequenceEqual(Readiness(after));

    public static bool InHosts(HostsHealth before, HostsHealth after) => Faults(before) != Faults(after);

    private static IEnumerable<(string, bool?)> Readiness(ClusterView view) =>
        view is { Error: null, State: { } state } ? state.Nodes.Select(n => (n.Name, n.Ready)) : [];

    private static (int, int, int, int, int) Faults(HostsHealth health) =>
        (health.Unreachable.Count, health.Drift.Count, health.HealthyVoters, health.Exits.Count, health.WrongKubeletSettings);
}
