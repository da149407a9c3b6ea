using System.Collections.Concurrent;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Takes the readings of health once, for the end of a remedy, and gives them to the same <see cref="HealthJudge"/>.</summary>
public sealed class HealthVerdicts(
    IClusterStore clusters,
    IClusterApi api,
    HostsHealthService hosts,
    NodeConnections connections,
    CertificateReader certificates,
    CertificateLimits limits,
    ClusterViews views,
    TimeProvider time
) : IHealthVerdicts
{
    private const string UnreadKey = "unread";

    /// <inheritdoc/>
    public async Task<IReadOnlyList<RemainingFinding>> ReadAsync(
        Guid clusterId,
        ClusterSpec spec,
        IReadOnlyList<ClusterMember> nodes,
        CancellationToken cancellationToken
    )
    {
        var cluster = (await clusters.FindAsync(clusterId, cancellationToken))!.With(spec);
        try
        {
            return Judge(cluster, await ReadViewAsync(cluster, cancellationToken), nodes, limits, time.GetUtcNow());
        }
        catch (HostException e)
        {
            return [new(UnreadKey, HealthMessages.NodesUnread(e.Reason))];
        }
    }

    internal static IReadOnlyList<RemainingFinding> Judge(
        Cluster cluster,
        ClusterView view,
        IReadOnlyList<ClusterMember> nodes,
        CertificateLimits limits,
        DateTimeOffset now
    )
    {
        var report = HealthJudge.Judge(cluster, view with { EndsRemedy = true }, limits, now);
        if (report.ReadAt is null)
        {
            return [new(UnreadKey, HealthMessages.EtcdUnhealthy)];
        }

        var ids = nodes.Select(n => n.HostId).ToHashSet();
        return
        [
            .. from finding in report.Findings
            where finding.Level is HealthLevel.Degraded or HealthLevel.Down
            where (finding.HostId is { } id && ids.Contains(id)) || finding.Nodes.Any(n => ids.Contains(n.HostId))
            let node = cluster.Spec.Members.FirstOrDefault(m => m.HostId == finding.HostId) ?? nodes[0]
            select new RemainingFinding(finding.Key, finding.Text + " " + HealthMessages.NextRemedy(finding.Remedy, node.NodeName)),
        ];
    }

    // The watch tells only since when things are as they are, and which edits can be a cause.
    private async Task<ClusterView> ReadViewAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        var watched = views.Of(cluster.Id);
        var began = time.GetUtcNow();
        var state = await api.ReadAsync(cluster, cancellationToken);
        var workloads = await api.ReadWorkloadsAsync(cluster, cancellationToken);
        var view = new ClusterView(state with { Workloads = workloads, WorkloadsAt = state.ReadAt }, null, null)
        {
            NodesBeganAt = began,
            Work = (await api.ReadWorkAsync(cluster, cancellationToken))?.After(
                watched.Work is { } work ? work with { FailedSandboxes = null } : null
            ),
            Edits = watched.Edits,
        };
        view = view with { Probes = await ProbeAsync(cluster.Spec, view, watched, cancellationToken) };

        var reading = certificates.ReadAsync(cluster, cancellationToken);
        view = view with { Health = await hosts.ReadAsync(cluster, null, view, cancellationToken), Certificates = await reading };

        // Only a second reading looks for a policy that can explain it.
        return PartProbes.MissesDnsPods(view) ? view with { Health = await hosts.ReadAsync(cluster, null, view, cancellationToken) } : view;
    }

    private async Task<List<MasterProbe>> ProbeAsync(
        ClusterSpec spec,
        ClusterView view,
        ClusterView watched,
        CancellationToken cancellationToken
    )
    {
        ConcurrentDictionary<Guid, MasterProbe> probes = new();
        var prober = new MasterProber(connections, () => view, probe => probes[probe.Master.HostId] = probe, time);
        await Task.WhenAll(spec.ControlPlane.Select(master => prober.ProbeAsync(spec, master, cancellationToken)));
        return
        [
            .. from master in spec.ControlPlane
            let probe = probes[master.HostId]
            let last = watched.ProbeOf(master)
            select probe.Agrees(last) ? probe with { Since = last!.Since } : probe,
        ];
    }
}
