namespace ClusterPanel.Core.Notifications;

/// <summary>A notification on its way to one channel.</summary>
/// <param name="Notification">What is sent.</param>
/// <param name="CreatedAt">When it was queued.</param>
public sealed record Delivery(Guid ChannelId, Notification Notification, DateTimeOffset CreatedAt)
{
    /// <summary>The ID stays the same in every attempt, so that a receiver can recognize a repetition.</summary>
    public Guid Id { get; init; } = Guid.NewGuid();

    /// <summary>Given by the store. A channel gets its deliveries in this order.</summary>
    public long Number { get; init; }

    /// <summary>Whether it has arrived.</summary>
    public DeliveryStatus Status { get; init; }

    /// <summary>How many attempts have ended.</summary>
    public int Attempts { get; init; }

    /// <summary>When the last one ended, or null.</summary>
    public DateTimeOffset? AttemptedAt { get; init; }

    /// <summary>What went wrong in it, or null.</summary>
    public Message? Problem { get; init; }

    /// <summary>True after so many attempts that other messages and recipients should no longer wait for it.</summary>
    public bool IsStuck => Attempts >= 3;

    /// <summary>This delivery after another attempt.</summary>
    public Delivery After(SendResult result, DateTimeOffset now) =>
        this with
        {
            Status = result.Status,
            Problem = result.Problem,
            Attempts = Attempts + 1,
            AttemptedAt = now,
        };
}

/// <summary>The state of a delivery. Databases contain these names.</summary>
public enum DeliveryStatus
{
    /// <summary>The notification will be sent, or sent again.</summary>
    Pending,

    /// <summary>The receiver has accepted it.</summary>
    Delivered,

    /// <summary>The panel has given up.</summary>
    Failed,
}
