using System.Text.Json;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>
/// The readings of one cluster. If a cheap one finds a change, it outdates the expensive ones. Also cordons a Node that registers under the
/// name of a removed host that was not cleaned, and updates the load balancers of workers that were unreachable while the masters changed.
/// </summary>
internal sealed class WatchedCluster(
    Cluster listed,
    IServiceScopeFactory scopes,
    IClusterStore clusters,
    IDeploymentStore deployments,
    IClusterApi api,
    NodeConnections connections,
    HostContacts contacts,
    CertificateReader certificates,
    CertificateLimits limits,
    ClusterViews views,
    PanelIdentity panel,
    WorkScope work,
    TimeProvider time,
    ILogger<ClusterWatch> logger
)
{
    // Pages refresh every few seconds.
    private static readonly TimeSpan LookDuration = TimeSpan.FromMinutes(1);

    // One change is often followed by others.
    private static readonly TimeSpan Settling = TimeSpan.FromMinutes(2);

    // A little less than two readings of the Nodes.
    private static readonly TimeSpan WorkInterval = TimeSpan.FromSeconds(28);

    // The API waits for edits that are older than two minutes.
    private static readonly TimeSpan AskedEdits = TimeSpan.FromSeconds(90);

    private readonly ReturnedWorkers _returned = new();
    private readonly VolumeWatch _volumes = new(api);
    private readonly ReturnWatch _returns = new(new(connections, panel), scopes, logger);
    private Dictionary<Guid, PeriodicReading> _masters = [];
    private HostsReader? _hosts;
    private (int Version, string Activity, bool KeepsWorkers)? _followed;
    private DateTimeOffset _shownAt;
    private DateTimeOffset _changedAt;
    private volatile bool _isWorkOutdated;
    private volatile bool _hasEnded;

    // The record that belongs to the view's deployment. Without that deployment, a member that is about to join would be an alarm.
    private Cluster _judged = listed;

    public Cluster Cluster { get; private set; } = listed;

    public ClusterView View => views.Of(Cluster.Id);

    public bool IsReady => Cluster.Status == ClusterStatus.Ready;

    public int MasterCount => _masters.Count;

    public PeriodicReading Probes { get; } = new(logger);

    public PeriodicReading Nodes { get; } = new(logger);

    public PeriodicReading Hosts { get; } = new(logger);

    public PeriodicReading Certificates { get; } = new(logger);

    public PeriodicReading Edits { get; } = new(logger);

    public PeriodicReading Files { get; } = new(logger);

    public PeriodicReading Deployment { get; } = new(logger);

    public PeriodicReading Judgement { get; } = new(logger);

    public bool IsShown(DateTimeOffset now) => now - _shownAt < LookDuration;

    // Hosts that return may need a change at once: see ReturnedWorkers.
    public bool IsUnsettled(DateTimeOffset now) =>
        now - _changedAt < Settling
        || Cluster.Spec.NotCleaned.Count > 0
        || View is { Report.Level: not HealthLevel.Healthy } or { Health.Unreachable.Count: > 0 };

    /// <summary>Takes over the cluster's current record. After a change, all readings describe the time before it.</summary>
    public async Task FollowAsync(Cluster cluster, string activity, bool keepsWorkers)
    {
        var before = _followed;
        (Cluster, _followed) = (cluster, (cluster.Version, activity, keepsWorkers));
        if (before == _followed)
        {
            return;
        }

        _masters = cluster.Spec.ControlPlane.ToDictionary(m => m.HostId, m => _masters.GetValueOrDefault(m.HostId) ?? new(logger));
        await connections.KeepAsync(cluster.Spec.Members, keepsWorkers);
        if (before is { } last && (last.Version, last.Activity) != (cluster.Version, activity))
        {
            _changedAt = time.GetUtcNow();
            _isWorkOutdated = true;
            views.Ask(cluster.Id);
            Deployment.Request();
            Edits.Request();
            Certificates.Outdate();
        }
    }

    /// <summary>Releases the connections. Readings that still run no longer change the view.</summary>
    public Task EndAsync()
    {
        _hasEnded = true;
        return connections.KeepAsync([], withWorkers: false);
    }

    public void TakeRequests(DateTimeOffset now)
    {
        if (views.TakeShown(Cluster.Id))
        {
            _shownAt = now;
        }

        if (views.TakeAsked(Cluster.Id))
        {
            Probes.Outdate();
            Nodes.Request();
            Hosts.Request();
            Files.Request();
            Deployment.Request();
            if (now - Edits.Began >= AskedEdits)
            {
                Edits.Request();
            }
        }
    }

    /// <summary>The temporary panel of a command starts no deployment unasked.</summary>
    public void LookForReturns(DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (!work.IsLimited)
        {
            _returns.BeginLooks(Cluster, now, cancellationToken);
        }
    }

    /// <summary>Health also changes without a reading: when the last one grows old, and when a fault has lasted.</summary>
    public Task JudgeAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Set(v => v);
        return Task.CompletedTask;
    }

    /// <summary>Does not wait for them, so that a silent master delays only its own next probe.</summary>
    public Task StartProbesAsync(CancellationToken cancellationToken)
    {
        var (spec, now) = (Cluster.Spec, time.GetUtcNow());
        var prober = new MasterProber(connections, () => View, Report, time);
        foreach (var master in spec.ControlPlane)
        {
            if (_masters.TryGetValue(master.HostId, out var probe) && probe.IsDue(now, TimeSpan.Zero))
            {
                probe.Begin(now, token => prober.ProbeAsync(spec, master, token), cancellationToken);
            }
        }

        return Task.CompletedTask;
    }

    public async Task ReadNodesAsync(CancellationToken cancellationToken)
    {
        var (cluster, before, began) = (Cluster, View, time.GetUtcNow());
        try
        {
            var state = await api.ReadAsync(cluster, cancellationToken);
            foreach (var node in state.Nodes.Where(n => n.Schedulable && IsLeft(cluster.Spec, n)).ToList())
            {
                await api.SetSchedulableAsync(cluster, node.Name, false, cancellationToken);
                Log.Cordoned(logger, cluster.Name, node.Name);
                state = state with { Nodes = [.. state.Nodes.Select(n => n == node ? n with { Schedulable = false } : n)] };
            }

            state = await api.ReadWorkloadsAsync(cluster, cancellationToken) is { } workloads
                ? state with
                {
                    Workloads = workloads,
                    WorkloadsAt = state.ReadAt,
                }
                : state with
                {
                    Workloads = before.State?.Workloads,
                    WorkloadsAt = before.State?.WorkloadsAt ?? DateTimeOffset.MinValue,
                };
            // A command without a panel prints the first report, so that one waits for this reading. Later, the Nodes do not wait for it.
            await (before.State is null ? ReadWorkAsync(state, began, cancellationToken) : Task.CompletedTask);
            Set(v => v with { State = state, Error = null, NodesBeganAt = began });
            await (before.State is null ? Task.CompletedTask : ReadWorkAsync(state, began, cancellationToken));
        }
        catch (HostException e)
        {
            Set(v => v with { Error = e.Reason, NodesBeganAt = began, Work = null });
            if (before.Error is null)
            {
                LookForCause(Certificates);
            }
        }

        if (before.NodesBeganAt != default && ReadingChanges.InNodes(before, View))
        {
            Changed(Probes, Hosts);
        }
        else if (View.State?.Workloads?.Any(w => w.Ready < w.Wanted) == true)
        {
            Changed();
        }
    }

    public async Task ReadHostsAsync(CancellationToken cancellationToken)
    {
        var (cluster, before) = (Cluster, View.Health);
        _hosts ??= new HostsReader(connections, views, contacts, () => Changed(Hosts), time);
        if (work.IsLimited && IsReady)
        {
            // The API says which pods the hosts are to try, and a command may not see a second reading.
            await views.OnceAsync(cluster.Id, v => v.NodesBeganAt != default, cancellationToken);
        }

        var health = await _hosts.ReadAsync(cluster, cancellationToken);
        Set(v => v with { Health = health });
        if (before is not null && ReadingChanges.InHosts(before, health))
        {
            Changed(Probes, Nodes);
            LookForCause(Certificates, Edits);
        }

        if (health.Unreachable.Count < before?.Unreachable.Count)
        {
            Certificates.Outdate();
        }

        await using var scope = scopes.CreateAsyncScope();
        var queue = scope.ServiceProvider.GetRequiredService<QueueingService>();
        if (!work.IsLimited && await _returned.StartRepairAsync(cluster, health, queue, cancellationToken) is { } deployment)
        {
            Log.ListsSet(logger, cluster.Name, deployment.Id);
        }
    }

    public async Task ReadEditsAsync(CancellationToken cancellationToken)
    {
        var (version, now) = (Cluster.Version, time.GetUtcNow());
        HandEdits edits = new(View.Edits?.All ?? [], [ClusterApiMessages.EditsNotRead], now);
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            var members = scope.ServiceProvider.GetRequiredService<MemberReader>();
            var watch = scope.ServiceProvider.GetRequiredService<EditWatch>();
            // What a deployment changes would look like edits, also beside the spec from just before its end.
            edits = await deployments.FindCurrentAsync(Cluster.Id, cancellationToken) is { IsFinished: false } current
                ? edits with
                {
                    Unread = [current.InTheWay],
                }
                : await watch.ReadAsync(
                    await clusters.FindAsync(Cluster.Id, cancellationToken) ?? Cluster,
                    members,
                    clusters,
                    now,
                    cancellationToken
                );
        }
        finally
        {
            // Also after an error, because callers of the API wait for it.
            Set(v => v with { Edits = edits with { ClusterVersion = version } });
        }
    }

    public async Task ReadCertificatesAsync(CancellationToken cancellationToken)
    {
        await certificates.ReadAsync(Cluster, cancellationToken);
        await JudgeAsync(cancellationToken);
    }

    public async Task ReadDeploymentAsync(CancellationToken cancellationToken)
    {
        var cluster = Cluster;
        CurrentDeployment? current = null;
        if (await deployments.FindCurrentAsync(Cluster.Id, cancellationToken) is { } found)
        {
            var plan = CurrentDeployment.IsOld(found, time.GetUtcNow()) ? null : await ReadPlanAsync(found.Id, cancellationToken);
            current = new(found, plan, plan is null ? [] : await deployments.ListAttemptsAsync(found.Id, cancellationToken));
        }

        var test = await FailedTest.FindAsync(Cluster.Id, View.FailedTest, deployments, cancellationToken);
        Set(v => v with { Deployment = current, FailedTest = test, PanelNode = panel.Server.Among(cluster.Spec.Members) });
        _judged = cluster;
    }

    private async Task ReadWorkAsync(ClusterState state, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var isFresh = !_isWorkOutdated && (now - View.Work?.ReadAt)?.Duration() < WorkInterval;
        _isWorkOutdated = false;
        if (!isFresh && await api.ReadWorkAsync(Cluster, cancellationToken) is { } done)
        {
            Set(v => v with { Work = done.After(v.Work) });
        }

        var stranded = await _volumes.ReadAsync(Cluster, state, cancellationToken);
        if (!stranded.SequenceEqual(View.StrandedVolumes))
        {
            Set(v => v with { StrandedVolumes = stranded });
        }
    }

    private static bool IsLeft(ClusterSpec spec, NodeState node) =>
        spec.NotCleaned.Any(m => m.NodeName == node.Name) && spec.Members.All(m => m.NodeName != node.Name);

    private async Task<Plan?> ReadPlanAsync(Guid id, CancellationToken cancellationToken)
    {
        try
        {
            return View.Deployment is { Plan: { } plan } last && last.Deployment.Id == id
                ? plan
                : await deployments.ReadPlanAsync(id, cancellationToken);
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException)
        {
            // The plan is from another version of the panel.
            return null;
        }
    }

    private void Report(MasterProbe probe)
    {
        var (id, last) = (probe.Master.HostId, View.ProbeOf(probe.Master));
        var dated = probe with { Since = probe.Agrees(last) ? last!.Since : time.GetUtcNow() };
        Set(v =>
            v with
            {
                Probes = [.. Cluster.Spec.ControlPlane.Select(m => m.HostId == id ? dated : v.ProbeOf(m)).OfType<MasterProbe>()],
            }
        );
        if (probe.Error is { } error)
        {
            contacts.Failed(id, error);
        }

        if ((last?.CertificatesHash, probe.CertificatesHash) is ({ } before, { } after) && before != after)
        {
            certificates.Outdate(Cluster.Id);
            Changed(Certificates, Hosts);
        }

        if (last is null ? !probe.IsGood : !probe.Agrees(last))
        {
            // The other masters may have lost their quorum with it.
            Changed(Probes, Nodes, Hosts);
            LookForCause(Certificates);
        }
    }

    // These readings log in to every host, and one that refuses the password may lock the account.
    private void LookForCause(params ReadOnlySpan<PeriodicReading> readings)
    {
        if (View.Probes.All(p => p.Error is null) && View.Health is { Unreachable.Count: 0 })
        {
            Changed(readings);
        }
    }

    private void Changed(params ReadOnlySpan<PeriodicReading> outdated)
    {
        _changedAt = time.GetUtcNow();
        foreach (var reading in outdated)
        {
            reading.Outdate();
        }
    }

    private void Set(Func<ClusterView, ClusterView> change)
    {
        if (!_hasEnded)
        {
            views.Set(Cluster.Id, v => Judged(change(v)));
        }
    }

    private ClusterView Judged(ClusterView view) => view with { Report = HealthJudge.Judge(_judged, view, limits, time.GetUtcNow()) };
}
