using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Keeps <see cref="ClusterViews"/> current: decides when each reading of each <see cref="WatchedCluster"/> begins.</summary>
public sealed class ClusterWatch(
    IServiceProvider services,
    IClusterStore clusters,
    IDeploymentStore deployments,
    ClusterViews views,
    NeededFiles files,
    TimeProvider time,
    ILogger<ClusterWatch> logger
) : PeriodicService(Tick, time)
{
    /// <summary>How often it checks what to read.</summary>
    internal static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);

    // With more nodes, only connections to masters and to the nodes that pages show stay open. Each has a thread and buffers.
    private const int MaxConnectedNodes = 200;

    // On a busy machine, more of them would pile up, and the probes would wait behind their logins.
    private const int MaxRoutineReadings = 4;

    // A large deployment has thousands of attempts.
    private const int AttemptsPerTick = 500;

    private static readonly TimeSpan Catalog = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Hosts = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Certificates = TimeSpan.FromDays(1);
    private static readonly TimeSpan UnreadCertificates = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan UnwatchedEdits = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan ShownFiles = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan UnwatchedFiles = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan QuietJudgement = TimeSpan.FromSeconds(10);

    // A kubelet that starts again registers its Node within a second or two, tainted until its network is ready.
    private static readonly TimeSpan NodesWhileOneMayReturn = TimeSpan.FromSeconds(2);

    private readonly Attention _shown = Attention.Shown();
    private readonly Attention _unsettled = Attention.Unsettled();
    private readonly Attention _quiet = Attention.Quiet();
    private readonly ReadingPace _outdatedHosts = new(TimeSpan.FromSeconds(0.1));
    private readonly ReadingPace _connectedHosts = new(TimeSpan.FromSeconds(0.25));
    private readonly ClusterCatalog _catalog = new(clusters, deployments);
    private readonly PeriodicReading _listing = new(logger);
    private readonly Dictionary<Guid, WatchedCluster> _watched = [];
    private IReadOnlyList<(Cluster Cluster, string Activity)>? _listed;
    private bool _keepsWorkers;

    /// <inheritdoc/>
    protected override Task RunOnceAsync(CancellationToken cancellationToken) => ReadClustersAsync(cancellationToken);

    /// <inheritdoc/>
    protected override void LogFailure(Exception e) => Log.WatchFailed(logger, e);

    /// <summary>Starts all readings that are due. It waits for none, so that health becomes unknown while the database is down.</summary>
    internal async Task ReadClustersAsync(CancellationToken cancellationToken)
    {
        var now = Time.GetUtcNow();
        if (_listing.IsDue(now, Catalog))
        {
            _listing.Begin(now, _catalog.RefreshAsync, cancellationToken);
        }

        await FollowCatalogAsync(now);
        foreach (var watched in _watched.Values)
        {
            watched.TakeRequests(now);
            watched.LookForReturns(now, cancellationToken);
            BeginFiles(watched, now, cancellationToken);
            BeginDeploymentAndJudgement(watched, now, cancellationToken);
        }

        // Clusters that were not read for the longest time come first, so that each has its turn.
        foreach (var watched in _watched.Values.Where(w => w.IsReady).OrderBy(w => w.Probes.Began))
        {
            var attention = AttentionFor(watched, now);
            if (watched.Probes.IsDue(now, attention.Probes, UnlessOverdue(watched.Probes, attention.ProbePace, now), watched.MasterCount))
            {
                watched.Probes.Begin(now, watched.StartProbesAsync, cancellationToken);
            }
        }

        foreach (var watched in _watched.Values.Where(w => w.IsReady).OrderBy(w => w.Nodes.Began))
        {
            var attention = AttentionFor(watched, now);
            var pace = UnlessOverdue(watched.Nodes, attention.NodePace, now);
            var mayReturn = watched.Cluster.Spec.NotCleaned.Count > 0;
            if (mayReturn ? watched.Nodes.IsDue(now, NodesWhileOneMayReturn) : watched.Nodes.IsDue(now, attention.Nodes, pace))
            {
                watched.Nodes.Begin(now, watched.ReadNodesAsync, cancellationToken);
            }
        }

        var hasRoom = _keepsWorkers || _watched.Values.Count(w => w.Hosts.IsRunning || w.Edits.IsRunning) < MaxRoutineReadings;
        foreach (var watched in _watched.Values.OrderBy(w => w.Hosts.Began))
        {
            BeginHosts(watched, hasRoom || watched.IsShown(now) ? Hosts : TimeSpan.MaxValue, now, cancellationToken);
        }
    }

    // With hundreds of clusters, health would become unknown before a reading has its turn.
    private static ReadingPace? UnlessOverdue(PeriodicReading reading, ReadingPace pace, DateTimeOffset now) =>
        reading.Began != default && now - reading.Began > HealthJudge.MaxAge / 2 ? null : pace;

    private Attention AttentionFor(WatchedCluster watched, DateTimeOffset now)
    {
        if (watched.IsShown(now) || watched.View.Probes.Any(p => p.Stalls.AreRecent(now)))
        {
            return _shown;
        }

        return watched.IsUnsettled(now) ? _unsettled : _quiet;
    }

    private async Task FollowCatalogAsync(DateTimeOffset now)
    {
        if (_listed == _catalog.Watched)
        {
            return;
        }

        _listed = _catalog.Watched;
        var ids = _listed.Select(c => c.Cluster.Id).ToHashSet();
        views.Keep(ids);
        foreach (var (id, removed) in _watched.Where(w => !ids.Contains(w.Key)).ToList())
        {
            _watched.Remove(id);
            await removed.EndAsync();
        }

        var atStart = _watched.Count == 0;
        _keepsWorkers = _listed.Sum(c => c.Cluster.Spec.Members.Count) <= MaxConnectedNodes;
        var keepsShown = _watched.Values.Where(w => w.IsShown(now)).Sum(w => w.Cluster.Spec.Members.Count) <= MaxConnectedNodes;
        foreach (var (cluster, activity) in _listed)
        {
            if (!_watched.TryGetValue(cluster.Id, out var watched))
            {
                _watched[cluster.Id] = watched = ActivatorUtilities.CreateInstance<WatchedCluster>(services, cluster);

                // A new cluster is read at once. Those that exist when the panel starts may be many.
                if (!atStart)
                {
                    views.Ask(cluster.Id);
                }
            }

            await watched.FollowAsync(cluster, activity, _keepsWorkers || (keepsShown && watched.IsShown(now)));
        }
    }

    private void BeginFiles(WatchedCluster watched, DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (watched.IsReady && watched.Files.IsDue(now, watched.IsShown(now) ? ShownFiles : UnwatchedFiles))
        {
            watched.Files.Begin(now, ReadAsync, cancellationToken);
        }

        async Task ReadAsync(CancellationToken token)
        {
            var missing = await files.FindMissingAsync(watched.Cluster, token);
            views.Set(watched.Cluster.Id, v => v with { MissingFiles = missing });
            await watched.JudgeAsync(token);
        }
    }

    private void BeginDeploymentAndJudgement(WatchedCluster watched, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var every =
            watched.View.Deployment is { Deployment.IsFinished: false } running ? Tick * (1 + running.Attempts.Count / AttemptsPerTick)
            : watched.IsUnsettled(now) ? Hosts
            : CurrentDeployment.Recent;
        if (watched.Deployment.IsDue(now, every))
        {
            watched.Deployment.Begin(now, watched.ReadDeploymentAsync, cancellationToken);
        }

        if (watched.Judgement.IsDue(now, ReferenceEquals(AttentionFor(watched, now), _quiet) ? QuietJudgement : Tick))
        {
            watched.Judgement.Begin(now, watched.JudgeAsync, cancellationToken);
        }
    }

    private void BeginHosts(WatchedCluster watched, TimeSpan every, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var spec = watched.Cluster.Spec;
        var pace =
            watched.Hosts.IsOutdated ? _outdatedHosts
            : watched.View.Health is null || watched.IsShown(now) ? _shown.LoginPace
            : _keepsWorkers ? _connectedHosts
            : AttentionFor(watched, now).LoginPace;
        var begins = watched.Hosts.IsDue(now, every, pace, spec.Members.Count + spec.NotCleaned.Count);
        if (begins)
        {
            watched.Hosts.Begin(now, watched.ReadHostsAsync, cancellationToken);
        }

        // The other two use the same logins. Certificates that could not be read do not wait for the next day.
        var isIncomplete = watched.View is { Certificates: null or { Unreachable.Count: > 0 }, Health.Unreachable.Count: 0 };
        if (watched.IsReady && begins && watched.Certificates.IsDue(now, isIncomplete ? UnreadCertificates : Certificates))
        {
            watched.Certificates.Begin(now, watched.ReadCertificatesAsync, cancellationToken);
        }

        var edits = watched.IsShown(now) ? Hosts : UnwatchedEdits;
        if (watched.IsReady && watched.Edits.IsDue(now, begins ? edits : TimeSpan.MaxValue))
        {
            watched.Edits.Begin(now, watched.ReadEditsAsync, cancellationToken);
        }
    }
}
