using ClusterPanel.Core.Access;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Notifications;

/// <summary>Mutes the notifications of a cluster. A mute always ends, so that nobody can forget it.</summary>
public sealed class MuteService(IAccess access, IMuteStore store, IClusterStore clusters, TimeProvider time)
{
    private const int MaxDays = 30;
    private const int MaxMinutes = MaxDays * 24 * 60;

    /// <summary>When the mute ends, or null if there is none.</summary>
    public async Task<DateTimeOffset?> FindAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.FindAsync(clusterId, cancellationToken);
    }

    /// <summary>Mutes a cluster from now on, and returns the end.</summary>
    /// <exception cref="InvalidInputException">The time is out of range.</exception>
    /// <exception cref="NotFoundException">The cluster does not exist.</exception>
    public async Task<DateTimeOffset> MuteAsync(Guid clusterId, int minutes, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (minutes is < 1 or > MaxMinutes)
        {
            throw new InvalidInputException("minutes", NotificationMessages.MinutesInvalid(MaxMinutes, MaxDays));
        }

        var until = time.GetUtcNow().AddMinutes(minutes);
        var entry = actor.Did("cluster.mute", await NameAsync(clusterId, cancellationToken), null, NotificationMessages.Until(until));
        await store.SetAsync(clusterId, until, entry, cancellationToken);
        return until;
    }

    /// <summary>Ends a mute now.</summary>
    /// <exception cref="NotFoundException">The cluster does not exist.</exception>
    public async Task UnmuteAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var entry = actor.Did("cluster.unmute", await NameAsync(clusterId, cancellationToken));
        await store.SetAsync(clusterId, null, entry, cancellationToken);
    }

    private async Task<Message> NameAsync(Guid id, CancellationToken cancellationToken) =>
        await clusters.FindAsync(id, cancellationToken) is { } cluster
            ? NotificationMessages.AuditedCluster(cluster.Name)
            : throw new NotFoundException(NotificationMessages.ClusterMissing(id));
}
