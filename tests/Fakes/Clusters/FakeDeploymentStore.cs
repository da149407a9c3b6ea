using System.Collections.Concurrent;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Tests.Fakes;

/// <summary>
/// Deployments in memory. A runner writes with its lease, and another token than <see cref="Token"/> is refused. Without a runner, the test
/// acts as the worker with <see cref="Set"/>, <see cref="Put"/> and <see cref="Write"/>.
/// </summary>
/// <param name="time">The clock.</param>
/// <param name="clusters">Receives the clusters that are created.</param>
public sealed partial class FakeDeploymentStore(TimeProvider time, FakeClusterStore? clusters = null)
    : IDeploymentStore,
        IDeploymentLeases,
        ILogLineStore
{
    private readonly Lock _gate = new();
    private readonly Dictionary<Guid, Attempt> _attempts = [];
    private readonly Dictionary<Guid, List<LogLine>> _logs = [];

    public Dictionary<Guid, Deployment> Deployments { get; } = [];

    public Dictionary<Guid, Plan> Plans { get; } = [];

    public Dictionary<string, StreamOffsets> Offsets { get; } = [];

    /// <summary>The newest token. Writes with another one are refused.</summary>
    public long Token { get; set; } = 7;

    /// <summary>The requests of operators.</summary>
    public List<DeploymentRequest> Requests { get; } = [];

    /// <summary>The entries of the audit log for these requests.</summary>
    public List<AuditEntry> Entries { get; } = [];

    /// <summary>How often a cluster was created.</summary>
    public int Created { get; private set; }

    /// <summary>Delays <see cref="CreateClusterAsync"/> until it is completed.</summary>
    public TaskCompletionSource? CreateGate { get; set; }

    /// <summary>The schedule that the last new cluster got.</summary>
    public BackupSchedule? Schedule { get; private set; }

    public List<Guid> Requeued { get; } = [];

    /// <summary>Every query of the log, for tests of what is read.</summary>
    public ConcurrentQueue<LogQuery> Queries { get; } = [];

    /// <summary>Searches in the log wait for it.</summary>
    public Task SearchesStart { get; set; } = Task.CompletedTask;

    public bool Released { get; private set; }

    public DeploymentStatus? Outcome { get; private set; }

    public string? Reason { get; private set; }

    /// <summary>The cluster after a deployment has succeeded, or null.</summary>
    public ClusterSpec? Spec { get; private set; }

    /// <summary>The states that the cluster has reached before the end of a deployment, and the package that was needed next.</summary>
    public List<(ClusterSpec Spec, Guid? NeededPackageId)> Reached { get; } = [];

    public List<DateTimeOffset> RenewedAt { get; } = [];

    /// <summary>Responds to a renewal; by default true.</summary>
    public Func<CancellationToken, Task<bool>> OnRenew { get; set; } = _ => Task.FromResult(true);

    /// <summary>Called before lines are stored; may throw.</summary>
    public Action OnAppend { get; set; } = () => { };

    /// <summary>Called after every change of an attempt by a runner.</summary>
    public Action<Attempt> OnAttempt { get; set; } = _ => { };

    public IReadOnlyList<Attempt> Attempts
    {
        get
        {
            lock (_gate)
            {
                return [.. _attempts.Values];
            }
        }
    }

    /// <summary>The lines of all deployments.</summary>
    public IReadOnlyList<LogLine> Log
    {
        get
        {
            lock (_gate)
            {
                return [.. _logs.Values.SelectMany(l => l)];
            }
        }
    }

    public IEnumerable<string> LogTexts => Log.Select(l => l.Text);

    /// <summary>Adds a deployment, or replaces it; a null plan is one that cannot be read.</summary>
    public void Add(Deployment deployment, Plan? plan)
    {
        lock (_gate)
        {
            Deployments[deployment.Id] = deployment;
            if (plan is not null)
            {
                Plans[deployment.Id] = plan;
                foreach (var secret in plan.NewSecrets())
                {
                    clusters?.Secrets.TryAdd(secret.Id, secret.Content!);
                }
            }
        }
    }

    public void Set(Guid id, DeploymentStatus status, Message? reason = null)
    {
        lock (_gate)
        {
            var deployment = Deployments[id];
            (deployment.Status, deployment.Reason) = (status, reason);
            deployment.StartedAt ??= time.GetUtcNow();
            deployment.EndedAt = deployment.HasEnded ? time.GetUtcNow() : null;
        }
    }

    /// <summary>Adds an attempt, or replaces it.</summary>
    public void Put(Attempt attempt)
    {
        lock (_gate)
        {
            _attempts[attempt.Id] = attempt;
        }
    }

    public void Say(Guid id, Message text)
    {
        lock (_gate)
        {
            Append(id, [new NewLogLine(time.GetUtcNow(), "", "", LineSource.Panel, text.English) { Message = text }]);
        }
    }

    public void Write(Guid id, string stage, string host, LineSource stream, params string[] texts)
    {
        lock (_gate)
        {
            Append(id, texts.Select(t => new NewLogLine(time.GetUtcNow(), stage, host, stream, t)));
        }
    }

    public async Task CreateClusterAsync(
        Cluster cluster,
        Deployment deployment,
        Plan plan,
        FirstSchedule? backups,
        AuditEntry entry,
        CancellationToken cancellationToken
    )
    {
        Created++;
        Schedule = backups?.Schedule;
        await (CreateGate?.Task ?? Task.CompletedTask);
        clusters?.Add(cluster);
        Add(deployment, plan);
    }

    public Task ChangeClusterAsync(Deployment deployment, Plan plan, Cluster seen, AuditEntry entry, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            if (Deployments.Values.FirstOrDefault(d => d.ClusterId == seen.Id && !d.IsFinished) is { } unfinished)
            {
                throw new ConflictException(unfinished.InTheWay);
            }

            Add(deployment, plan);
            Entries.Add(entry);
        }

        return Task.CompletedTask;
    }

    public Task<IReadOnlyList<Deployment>> ListAsync(Guid? clusterId, int take, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult<IReadOnlyList<Deployment>>([
                .. Deployments
                    .Values.Where(d => clusterId is null || d.ClusterId == clusterId)
                    .OrderByDescending(d => d.CreatedAt)
                    .Take(take),
            ]);
        }
    }

    public async Task<Deployment?> FindCurrentAsync(Guid clusterId, CancellationToken cancellationToken) =>
        Deployment.Current(await ListAsync(clusterId, int.MaxValue, cancellationToken));

    public async Task<Deployment?> FindLastTestAsync(Guid clusterId, CancellationToken cancellationToken) =>
        (await ListAsync(clusterId, int.MaxValue, cancellationToken)).FirstOrDefault(d =>
            d is { Kind: DeploymentKind.TestCluster, Status: DeploymentStatus.Succeeded or DeploymentStatus.Failed }
        );

    public async Task<IReadOnlyDictionary<(Guid ClusterId, DeploymentStatus Status), int>> CountAsync(
        CancellationToken cancellationToken
    ) => (await ListAsync(null, int.MaxValue, cancellationToken)).CountBy(d => (d.ClusterId, d.Status)).ToDictionary();

    public Task<Deployment?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult(Deployments.GetValueOrDefault(id));
        }
    }

    public Task<Plan> ReadPlanAsync(Guid id, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult(Plans[id]);
        }
    }

    public Task<IReadOnlyList<Attempt>> ListAttemptsAsync(Guid id, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult<IReadOnlyList<Attempt>>([.. _attempts.Values.Where(a => a.DeploymentId == id).Select(Copy)]);
        }
    }

    public Task RequeueAsync(Guid id, IReadOnlyList<DeploymentRequest> requests, AuditEntry entry, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            if (!Deployments[id].CanRetry)
            {
                throw new ConflictException("This deployment cannot be continued now.");
            }

            Requeued.Add(id);
            Requests.RemoveAll(r => r.DeploymentId == id && r.Kind is RequestKind.Cancel or RequestKind.Stop);
            Requests.AddRange(requests);
            Entries.Add(entry);
            Set(id, DeploymentStatus.Queued);
        }

        return Task.CompletedTask;
    }

    public Task<bool> TryRequestAsync(
        Guid id,
        IReadOnlyList<DeploymentRequest> requests,
        AuditEntry entry,
        CancellationToken cancellationToken
    )
    {
        lock (_gate)
        {
            var continues = Deployments.GetValueOrDefault(id) is { HasEnded: false };
            if (continues)
            {
                Requests.AddRange(requests);
                Entries.Add(entry);
            }

            return Task.FromResult(continues);
        }
    }

    public Task<IReadOnlyList<Deployment>> ListContinuingAsync(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult<IReadOnlyList<Deployment>>([.. Deployments.Values.Where(d => !d.HasEnded).OrderBy(d => d.CreatedAt)]);
        }
    }

    public Task<IReadOnlyList<Deployment>> ListWaitingAsync(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult<IReadOnlyList<Deployment>>([
                .. Deployments.Values.Where(d => d.Status == DeploymentStatus.Waiting).OrderBy(d => d.CreatedAt),
            ]);
        }
    }

    public Task StopOutdatedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task EndWaitAsync(Guid id, Message? stopped, CancellationToken cancellationToken)
    {
        Set(id, stopped is null ? DeploymentStatus.Queued : DeploymentStatus.Canceled, stopped);
        return Task.CompletedTask;
    }

    public Task ExplainWaitAsync(Guid id, Message reason, CancellationToken cancellationToken)
    {
        Set(id, DeploymentStatus.Waiting, reason);
        return Task.CompletedTask;
    }

    public Task<IReadOnlyList<DeploymentRequest>> ListRequestsAsync(Guid id, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult<IReadOnlyList<DeploymentRequest>>([.. Requests.Where(r => r.DeploymentId == id)]);
        }
    }

    public async Task<IReadOnlyList<LogLine>> ReadAsync(Guid deploymentId, LogQuery query, CancellationToken cancellationToken)
    {
        await (query.Search is null ? Task.CompletedTask : SearchesStart);
        lock (_gate)
        {
            Queries.Enqueue(query);
            var lines = _logs
                .GetValueOrDefault(deploymentId, [])
                .Skip((int)query.After)
                .Where(l =>
                    (query.Before is null || l.Sequence < query.Before)
                    && (query.Host is null || l.Host == query.Host)
                    && (query.Stage is null || l.Stage == query.Stage)
                    && (query.Search is null || l.Text.Contains(query.Search, StringComparison.OrdinalIgnoreCase))
                );
            return [.. query.Before is null ? lines.Take(query.Take) : lines.TakeLast(query.Take)];
        }
    }

    private void Append(Guid id, IEnumerable<NewLogLine> lines)
    {
        if (!_logs.TryGetValue(id, out var log))
        {
            _logs[id] = log = [];
        }

        foreach (var line in lines)
        {
            log.Add(new LogLine(log.Count + 1, line.Time, line.Stage, line.Host, line.Stream, line.Text) { Message = line.Message });
        }
    }

    private static Attempt Copy(Attempt a) =>
        new()
        {
            Id = a.Id,
            DeploymentId = a.DeploymentId,
            Stage = a.Stage,
            HostId = a.HostId,
            Number = a.Number,
            Status = a.Status,
            StartedAt = a.StartedAt,
            EndedAt = a.EndedAt,
            Activity = a.Activity,
            Failure = a.Failure,
        };
}
