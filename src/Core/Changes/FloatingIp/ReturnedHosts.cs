using System.Collections.Concurrent;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

/// <summary>
/// Switches the floating IPs off on hosts that return after they have left, if their plan has said so. Old masters would otherwise give
/// clients the old cluster. Each cluster needs its own instance.
/// </summary>
public sealed class ReturnedHosts(NodeConnections connections, PanelIdentity panel)
{
    // A master needs longer from the start of its SSH server to a ready API server, for which its keepalived waits.
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Later = TimeSpan.FromSeconds(30);

    // The hosts whose units were on at the last look, and whether a deployment has been started for that.
    private readonly ConcurrentDictionary<Guid, bool> _isStarted = new();

    /// <summary>The hosts to look at.</summary>
    public static IEnumerable<ClusterMember> Awaited(ClusterSpec spec) =>
        spec.NotCleaned.Where(m => m.SwitchesOffOnReturn).ExceptBy(spec.Members.Select(m => m.HostId), m => m.HostId);

    /// <summary>Reads a host, and starts a deployment if it needs one. Returns the time until the next look.</summary>
    public async Task<TimeSpan> LookAsync(Cluster cluster, ClusterMember host, QueueingService queue, CancellationToken cancellationToken)
    {
        var (_, returned, error) = await ReturnedHost.ReadAsync(connections, cluster, host, cancellationToken);
        if (returned is not { SharesFloatingIps: true } || returned.Panel != panel.Id)
        {
            _isStarted.TryRemove(host.HostId, out _);
            return error?.Kind == FailureKind.Network ? Soon : Later;
        }

        // Only one attempt for each return. If it fails, users decide.
        if (_isStarted.GetOrAdd(host.HostId, false))
        {
            return Later;
        }

        await StartAsync(cluster, queue, cancellationToken);
        return Soon;
    }

    private async Task StartAsync(Cluster cluster, QueueingService queue, CancellationToken cancellationToken)
    {
        var hosts = Awaited(cluster.Spec).Where(m => _isStarted.TryGetValue(m.HostId, out var isStarted) && !isStarted).ToList();
        if (hosts.Count == 0)
        {
            return;
        }

        // A host that goes away again must not keep users from their changes for ten minutes.
        var plan = FloatingIpPlan.BuildSwitchOff(cluster, hosts, [], isOptional: true);
        try
        {
            const string Action = SwitchOffFloatingIpsPlanner.AuditedAction;
            await queue.ChangeAsync(Actor.Panel, cluster, DeploymentKind.SwitchOffFloatingIps, plan, Action, null, null, cancellationToken);
            hosts.ForEach(m => _isStarted[m.HostId] = true);
        }
        catch (ConflictException)
        {
            // Another deployment runs, and a cluster has only one writer. The next look tries again.
        }
    }
}
