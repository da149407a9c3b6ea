namespace ClusterPanel.Core;

/// <summary>The panel refuses a request. The message gives the reason and is safe to show to the caller.</summary>
public abstract class RefusedException(Message message, Exception? inner = null) : Exception(message.English, inner), IExplained
{
    /// <inheritdoc/>
    public Message Reason => message;
}
