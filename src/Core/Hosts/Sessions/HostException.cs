namespace ClusterPanel.Core.Hosts;

/// <summary>A failure of a host or of the connection to it. The message says what users can do.</summary>
/// <param name="hostName">Name of the host in the inventory, or its address.</param>
/// <param name="message">A sentence that names the cause and what to do.</param>
/// <param name="inner">The cause, or null.</param>
public abstract class HostException(string hostName, Message message, Exception? inner = null)
    : Exception(message.English, inner),
        IExplained
{
    /// <inheritdoc/>
    public Message Reason => message;

    /// <summary>Name of the host in the inventory, or its address.</summary>
    public string HostName { get; } = hostName;

    /// <summary>The kind of failure, which decides whether the panel retries.</summary>
    public abstract FailureKind Kind { get; }

    /// <summary>True if nothing responded at the host's address, so that the host may be off.</summary>
    public virtual bool MayBeOff => false;
}
