using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>
/// Keeps <see cref="ClusterViews"/> current: reads nodes through the API and everything else over SSH. Cordons a Node that registers
/// under the name of a removed host that was not cleaned, and updates the load balancers of workers that were unreachable while the
/// masters changed.
/// </summary>
public sealed class ClusterWatch(
    IServiceScopeFactory scopes,
    IClusterApi api,
    ClusterViews views,
    TimeProvider time,
    ILogger<ClusterWatch> logger
) : BackgroundService
{
    /// <summary>How often it checks what to read.</summary>
    internal static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan Nodes = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Hosts = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Certificates = TimeSpan.FromDays(1);
    private static readonly TimeSpan UnwatchedEdits = TimeSpan.FromMinutes(10);

    // A kubelet that starts again registers its Node within a second or two, tainted until its network is ready.
    private static readonly TimeSpan NodesWhileOneMayReturn = TimeSpan.FromSeconds(2);

    // The home page refreshes every few seconds.
    private static readonly TimeSpan LookDuration = TimeSpan.FromMinutes(1);

    // A login costs the panel more CPU time than all that follows. The list of nodes needs none, because its connection stays open.
    private readonly ReadingPace _awaitedNodes = new(TimeSpan.FromSeconds(0.1));
    private readonly ReadingPace _otherNodes = new(TimeSpan.FromSeconds(0.5));
    private readonly ReadingPace _awaitedHosts = new(TimeSpan.FromSeconds(0.25));
    private readonly ReadingPace _otherHosts = new(TimeSpan.FromSeconds(3));

    private readonly Dictionary<Guid, Watched> _watched = [];

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Tick, time);
        do
        {
            try
            {
                await ReadClustersAsync(stoppingToken);
            }
            catch (Exception e) when (e is not OperationCanceledException)
            {
                Log.WatchFailed(logger, e);
            }
        } while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    /// <summary>Starts all readings that are due.</summary>
    internal async Task ReadClustersAsync(CancellationToken stop)
    {
        await using var scope = scopes.CreateAsyncScope();
        var clusters = (await scope.ServiceProvider.GetRequiredService<IClusterStore>().ListAsync(stop)).Where(IsWatched).ToList();
        views.Keep([.. clusters.Select(c => c.Id)]);
        foreach (var removed in _watched.Keys.Except(clusters.Select(c => c.Id)).ToList())
        {
            _watched.Remove(removed);
        }

        var now = time.GetUtcNow();
        var atStart = _watched.Count == 0;
        foreach (var cluster in clusters)
        {
            if (!_watched.TryGetValue(cluster.Id, out var watched))
            {
                // A new cluster is read at once. Those that exist when the panel starts may be many.
                _watched[cluster.Id] = watched = new Watched { MemberCount = atStart ? cluster.Spec.Members.Count : 0 };
            }

            Update(cluster, watched, now);
        }

        foreach (var (cluster, watched) in InTurn(clusters, w => w.Nodes).Where(c => c.Cluster.Status == ClusterStatus.Ready))
        {
            var mayReturn = cluster.Spec.NotCleaned.Count > 0;
            var pace = watched.IsAwaited ? _awaitedNodes : _otherNodes;
            watched.Nodes.Begin(
                now,
                mayReturn ? NodesWhileOneMayReturn : Nodes,
                () => mayReturn || pace.TryBegin(now, 1),
                () => ReadNodesAsync(cluster, stop)
            );
        }

        foreach (var (cluster, watched) in InTurn(clusters, w => w.Hosts))
        {
            var count = cluster.Spec.Members.Count + cluster.Spec.NotCleaned.Count;
            var pace = watched.IsAwaited ? _awaitedHosts : _otherHosts;
            var began = watched.Hosts.Begin(
                now,
                Hosts,
                () => pace.TryBegin(now, count),
                () => ReadHostsAsync(cluster, watched.Returned, stop)
            );

            // Both use the same logins.
            if (began && cluster.Status == ClusterStatus.Ready)
            {
                watched.Certificates.Begin(now, Certificates, () => true, () => ReadCertificatesAsync(cluster, stop));
            }

            if (cluster.Status == ClusterStatus.Ready)
            {
                var every = now - watched.ShownAt < LookDuration ? Hosts : UnwatchedEdits;
                watched.Edits.Begin(now, every, () => began, () => ReadEditsAsync(cluster, watched.EditWatch, stop));
            }
        }
    }

    private void Update(Cluster cluster, Watched watched, DateTimeOffset now)
    {
        // After a change of the members, the last reading describes an outdated list.
        var changed = watched.MemberCount != cluster.Spec.Members.Count;
        watched.MemberCount = cluster.Spec.Members.Count;
        if (views.TakeAsked(cluster.Id) || changed)
        {
            watched.Nodes.Request();
            watched.Hosts.Request();
            watched.Edits.Request();
        }

        if (changed)
        {
            watched.Certificates.Request();
        }

        // A deployment has begun or ended, and can have kept or reverted them.
        if (watched.Version != cluster.Version && views.Of(cluster.Id).Edits is not null)
        {
            watched.Edits.Request();
        }

        watched.Version = cluster.Version;
        if (views.TakeShown(cluster.Id))
        {
            watched.ShownAt = now;
        }

        // Hosts that return may need a change at once: see ReturnedWorkers.
        watched.IsAwaited =
            now - watched.ShownAt < LookDuration
            || cluster.Spec.NotCleaned.Count > 0
            || views.Of(cluster.Id).Health is null or { Unreachable.Count: > 0 };
    }

    // Those that were not read for the longest time come first, so that each has its turn.
    private List<(Cluster Cluster, Watched Watched)> InTurn(List<Cluster> clusters, Func<Watched, PeriodicReading> reading) =>
        [.. clusters.Select(c => (Cluster: c, Watched: _watched[c.Id])).OrderBy(c => reading(c.Watched).Began)];

    private async Task ReadNodesAsync(Cluster cluster, CancellationToken stop)
    {
        try
        {
            var state = await api.ReadAsync(cluster, stop);
            foreach (var node in state.Nodes.Where(n => n.Schedulable && IsLeft(cluster.Spec, n)).ToList())
            {
                await api.SetSchedulableAsync(cluster, node.Name, false, stop);
                Log.Cordoned(logger, cluster.Name, node.Name);
                state = state with { Nodes = [.. state.Nodes.Select(n => n == node ? n with { Schedulable = false } : n)] };
            }

            views.Set(cluster.Id, v => v with { State = state, Error = null });
        }
        catch (HostException e)
        {
            views.Set(cluster.Id, v => v with { Error = e.Message });
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            Log.WatchFailed(logger, e);
        }
    }

    private async Task ReadHostsAsync(Cluster cluster, ReturnedWorkers returned, CancellationToken stop)
    {
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            var health = await scope
                .ServiceProvider.GetRequiredService<ClusterHealthService>()
                .ReadAsync(cluster, views.Of(cluster.Id).Health, stop);
            views.Set(cluster.Id, v => v with { Health = health });
            var queue = scope.ServiceProvider.GetRequiredService<QueueingService>();
            if (await returned.StartRepairAsync(cluster, health, queue, stop) is { } deployment)
            {
                Log.ListsSet(logger, cluster.Name, deployment.Id);
            }
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            Log.WatchFailed(logger, e);
        }
    }

    private async Task ReadEditsAsync(Cluster listed, EditWatch watch, CancellationToken stop)
    {
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            var (services, now) = (scope.ServiceProvider, time.GetUtcNow());
            var clusters = services.GetRequiredService<IClusterStore>();
            var current = await services.GetRequiredService<IDeploymentStore>().FindCurrentAsync(listed.Id, stop);
            // What a deployment changes would look like edits, also beside the spec from just before its end.
            var edits = current is { IsFinished: false }
                ? new(views.Of(listed.Id).Edits?.All ?? [], [current.InTheWay], now)
                : await watch.ReadAsync(
                    await clusters.FindAsync(listed.Id, stop) ?? listed,
                    services.GetRequiredService<ClusterHealthService>(),
                    clusters,
                    now,
                    stop
                );
            views.Set(listed.Id, v => v with { Edits = edits with { ClusterVersion = listed.Version } });
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            Log.WatchFailed(logger, e);
        }
    }

    private async Task ReadCertificatesAsync(Cluster cluster, CancellationToken stop)
    {
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            await scope.ServiceProvider.GetRequiredService<CertificateReader>().ReadAsync(cluster, stop);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            Log.WatchFailed(logger, e);
        }
    }

    // After a reset, the panel still reads the hosts that it could not clean.
    private static bool IsWatched(Cluster cluster) =>
        cluster.Status == ClusterStatus.Ready || (cluster.Status == ClusterStatus.Removed && cluster.Spec.NotCleaned.Count > 0);

    private static bool IsLeft(ClusterSpec spec, NodeState node) =>
        spec.NotCleaned.Any(m => m.NodeName == node.Name) && spec.Members.All(m => m.NodeName != node.Name);

    private sealed class Watched
    {
        public int MemberCount { get; set; }

        public int Version { get; set; }

        /// <summary>When a user last looked at it.</summary>
        public DateTimeOffset ShownAt { get; set; }

        /// <summary>True if it is read before others.</summary>
        public bool IsAwaited { get; set; }

        public ReturnedWorkers Returned { get; } = new();

        public PeriodicReading Nodes { get; } = new();

        public PeriodicReading Hosts { get; } = new();

        public PeriodicReading Certificates { get; } = new();

        public PeriodicReading Edits { get; } = new();

        public EditWatch EditWatch { get; } = new();
    }

    /// <summary>A reading that is repeated at an interval and never runs twice at once.</summary>
    private sealed class PeriodicReading
    {
        private Task _last = Task.CompletedTask;
        private bool _requested;

        /// <summary>When the last reading began.</summary>
        public DateTimeOffset Began { get; private set; }

        /// <summary>The next reading begins as soon as possible.</summary>
        public void Request() => _requested = true;

        /// <summary>Begins a reading if it is due. Returns false if it is not.</summary>
        public bool Begin(DateTimeOffset now, TimeSpan every, Func<bool> hasTurn, Func<Task> read)
        {
            if (!_last.IsCompleted || !(_requested || (now - Began >= every && hasTurn())))
            {
                return false;
            }

            (_requested, Began) = (false, now);
            _last = read();
            return true;
        }
    }
}
