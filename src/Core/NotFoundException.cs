namespace ClusterPanel.Core;

/// <summary>What a request names does not exist.</summary>
public sealed class NotFoundException(Message reason, Exception? inner = null) : KeyNotFoundException(reason.English, inner), IExplained
{
    /// <inheritdoc/>
    public Message Reason => reason;
}
