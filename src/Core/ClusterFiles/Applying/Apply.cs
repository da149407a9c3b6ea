using ClusterPanel.Core.Access;
using ClusterPanel.Core.Notifications;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>The approved changes that lead a cluster to a file. They belong to the database, and run one after the other.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="ClusterName">Name of the cluster.</param>
/// <param name="By">Who has approved it. Its deployments start in this user's name.</param>
/// <param name="Changes">The changes, in order.</param>
public sealed record Apply(Guid Id, Guid ClusterId, string ClusterName, Actor By, IReadOnlyList<ApprovedChange> Changes)
{
    /// <summary>When it was approved.</summary>
    public DateTimeOffset CreatedAt { get; init; }

    /// <summary>Whether it continues.</summary>
    public ApplyStatus Status { get; init; }

    /// <summary>How many changes are complete.</summary>
    public int Done { get; init; }

    /// <summary>Why it does not continue, or null.</summary>
    public Message? Reason { get; init; }

    /// <summary>Since when the next change is refused for a reason that may pass, or null.</summary>
    public DateTimeOffset? RefusedSince { get; init; }

    /// <summary>For optimistic concurrency. Every update increments it.</summary>
    public int Version { get; init; }

    /// <summary>True if changes can still follow.</summary>
    public bool IsOpen => Status is not (ApplyStatus.Succeeded or ApplyStatus.Canceled);

    /// <summary>Tells people that it waits for them. Its user may have left long ago.</summary>
    public Notification AskForApproval(DateTimeOffset now) =>
        new(EventTypes.AwaitingApproval, now, ApplyMessages.Awaits(ClusterName), [Reason!])
        {
            ClusterId = ClusterId,
            Cluster = ClusterName,
        };
}
