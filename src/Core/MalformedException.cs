namespace ClusterPanel.Core;

/// <summary>A text cannot be parsed. The caller knows its source, and names it together with the reason.</summary>
public sealed class MalformedException(Message reason, Exception? inner = null) : FormatException(reason.English, inner), IExplained
{
    /// <inheritdoc/>
    public Message Reason => reason;
}
