using System.Text.Json;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// Queues deployments that wait, as soon as they are approved and their maintenance window is open, and stops those that a user no longer
/// wants. Every panel process does this. The store accepts it from the first one.
/// </summary>
public sealed class WaitingDeployments(IDeploymentStore store, TimeProvider time)
{
    // Kept, because a plan is large and never changes.
    private readonly Dictionary<Guid, DeploymentStart?> _starts = [];

    /// <summary>Checks all waiting deployments once.</summary>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        var waiting = await store.ListWaitingAsync(cancellationToken);
        if (waiting.Count > 0)
        {
            // At once, and not when they would start: a user can plan them again in time.
            await store.StopOutdatedAsync(cancellationToken);
            waiting = await store.ListWaitingAsync(cancellationToken);
        }

        foreach (var ended in _starts.Keys.Except(waiting.Select(d => d.Id)).ToList())
        {
            _starts.Remove(ended);
        }

        foreach (var deployment in waiting)
        {
            var requests = await store.ListRequestsAsync(deployment.Id, cancellationToken);
            if (requests.FirstOrDefault(r => r.Kind is RequestKind.Cancel or RequestKind.Stop) is { } stop)
            {
                await store.EndWaitAsync(deployment.Id, EngineMessages.DeploymentStopped(stop.By, []), cancellationToken);
            }
            else if ((await ReadStartAsync(deployment.Id, cancellationToken))?.WhyWaiting(requests, time.GetUtcNow()) is not { } why)
            {
                await store.EndWaitAsync(deployment.Id, null, cancellationToken);
            }
            else if (why != deployment.Reason)
            {
                await store.ExplainWaitAsync(deployment.Id, why, cancellationToken);
            }
        }
    }

    private async Task<DeploymentStart?> ReadStartAsync(Guid id, CancellationToken cancellationToken)
    {
        if (!_starts.TryGetValue(id, out var start))
        {
            try
            {
                start = (await store.ReadPlanAsync(id, cancellationToken)).Start;
            }
            catch (Exception e) when (e is JsonException or KeyNotFoundException)
            {
                // The plan is from another version of the panel. The deployment says so when it runs.
            }

            _starts[id] = start;
        }

        return start;
    }
}
