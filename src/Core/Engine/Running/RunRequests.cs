using System.Collections.Concurrent;

namespace ClusterPanel.Core.Engine;

/// <summary>The users' requests for the deployment that this process runs, as they were last read from the database.</summary>
internal sealed class RunRequests(IDeploymentStore store, Guid deployment) : IDisposable
{
    private readonly CancellationTokenSource _canceled = new();
    private readonly CancellationTokenSource _stopped = new();
    private readonly ConcurrentDictionary<Guid, CancellationTokenSource> _skips = new();
    private volatile IReadOnlyList<DeploymentRequest> _all = [];
    private volatile TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Name of the user who stopped the deployment, or null.</summary>
    public string? CanceledBy => _all.FirstOrDefault(r => r.Kind is RequestKind.Cancel or RequestKind.Stop)?.By;

    /// <summary>Canceled when no new work may start.</summary>
    public CancellationToken Canceled => _canceled.Token;

    /// <summary>Canceled when commands on hosts must stop too.</summary>
    public CancellationToken Stopped => _stopped.Token;

    /// <summary>Completes when there are new requests.</summary>
    public Task Changed => _changed.Task;

    /// <summary>Name of the user who skipped the host, or null.</summary>
    public string? SkippedBy(Guid host) => By(RequestKind.Skip, host);

    /// <summary>Name of the user who requested to take over the host, or null.</summary>
    public string? TakenOverBy(Guid host) => By(RequestKind.TakeOver, host);

    /// <summary>Canceled when a user skips the host.</summary>
    public CancellationToken Skipped(Guid host) => Skip(host).Token;

    /// <summary>True if a user has requested to retry the failed attempt.</summary>
    public bool MayTryAgain(Attempt failed) =>
        _all.Any(r => r.Kind == RequestKind.Retry && r.HostId == failed.HostId && r.Stage == failed.Stage && r.Attempt >= failed.Number);

    /// <summary>Why the deployment must wait now, or null.</summary>
    public Message? WhyWaiting(DeploymentStart start, DateTimeOffset now) => start.WhyWaiting(_all, now);

    /// <summary>Reads the requests from the database.</summary>
    public async Task ReadAsync(CancellationToken cancellationToken)
    {
        var all = await store.ListRequestsAsync(deployment, cancellationToken);
        if (all.Count == _all.Count)
        {
            return;
        }

        _all = all;
        foreach (var request in all)
        {
            switch (request.Kind)
            {
                case RequestKind.Cancel:
                    await _canceled.CancelAsync();
                    break;
                case RequestKind.Stop:
                    await _canceled.CancelAsync();
                    await _stopped.CancelAsync();
                    break;
                case RequestKind.Skip when request.HostId is { } host:
                    await Skip(host).CancelAsync();
                    break;
            }
        }

        var previous = _changed;
        _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        previous.TrySetResult();
    }

    public void Dispose()
    {
        _canceled.Dispose();
        _stopped.Dispose();
        foreach (var skip in _skips.Values)
        {
            skip.Dispose();
        }
    }

    private string? By(RequestKind kind, Guid host) => _all.FirstOrDefault(r => r.Kind == kind && r.HostId == host)?.By;

    private CancellationTokenSource Skip(Guid host) => _skips.GetOrAdd(host, _ => new CancellationTokenSource());
}
