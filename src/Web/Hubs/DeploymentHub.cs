using System.Runtime.CompilerServices;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Feeds;
using Microsoft.AspNetCore.SignalR;

namespace ClusterPanel.Web.Hubs;

/// <summary>Sends programs the data that the pages show.</summary>
internal sealed class DeploymentHub(DeploymentFeed feed, DeploymentService deployments, IAccess access, TimeProvider time) : Hub
{
    private const int Page = 1000;

    // How long a caller without the role, or with a revoked token, still receives data.
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Sends the lines after a sequence number, in order and without gaps, and every change of state. Ends when the deployment has ended.
    /// </summary>
    /// <param name="id">ID of the deployment.</param>
    /// <param name="after">Sequence number of the last known line; 0 for all lines.</param>
    /// <param name="cancellationToken">Canceled when the caller disconnects.</param>
    public async IAsyncEnumerable<DeploymentNews> Follow(Guid id, long after, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await CheckRoleAsync(cancellationToken);
        using var watch = feed.Watch(id);
        var checkedAt = time.GetTimestamp();
        DeploymentSnapshot? sent = null;
        var ended = false;
        while (!ended)
        {
            await watch.WaitAsync(cancellationToken);
            if (watch.NotFound)
            {
                throw new HubException("There is no such deployment.");
            }

            if (time.GetElapsedTime(checkedAt) > CheckInterval)
            {
                await CheckRoleAsync(cancellationToken);
                checkedAt = time.GetTimestamp();
            }

            // The state is read before the lines, so that none is missed at the end.
            var snapshot = watch.Snapshot;
            var finished = snapshot?.Deployment.HasEnded == true;
            for (
                var lines = await LinesAsync(id, after, watch, finished, cancellationToken);
                lines.Count > 0;
                lines = await LinesAsync(id, after, watch, finished, cancellationToken)
            )
            {
                after = lines[^1].Sequence;
                yield return DeploymentNews.Of(lines);
            }

            if (snapshot is not null && snapshot != sent)
            {
                yield return DeploymentNews.Of(snapshot, sent);
                (sent, ended) = (snapshot, finished);
            }
        }
    }

    // The newest lines are in memory. Older ones come from the database, and so do the very last ones, which the feed may not have seen.
    private async Task<IReadOnlyList<LogLine>> LinesAsync(
        Guid id,
        long after,
        DeploymentWatch watch,
        bool finished,
        CancellationToken cancellationToken
    )
    {
        var lines = watch.LinesAfter(after);
        return lines is [var first, ..] && first.Sequence == after + 1 || (after >= watch.LastSequence && !finished)
            ? lines
            : await ReadAsync(id, after, cancellationToken);
    }

    private async Task<IReadOnlyList<LogLine>> ReadAsync(Guid id, long after, CancellationToken cancellationToken)
    {
        try
        {
            return await deployments.ReadLogAsync(id, new LogQuery(after, Page), cancellationToken);
        }
        catch (AccessDeniedException e)
        {
            throw new HubException(e.Message);
        }
    }

    private async Task CheckRoleAsync(CancellationToken cancellationToken)
    {
        try
        {
            await access.RequireAsync(Role.Viewer, cancellationToken);
        }
        catch (AccessDeniedException e)
        {
            throw new HubException(e.Message);
        }
    }
}
