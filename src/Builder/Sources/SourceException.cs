using ClusterPanel.Core;

namespace ClusterPanel.Builder.Sources;

/// <summary>Why a package could not be downloaded, as a sentence for the operator.</summary>
/// <param name="message">What failed, and what to do next.</param>
/// <param name="passes">True if the fault may be temporary. The panel then retries.</param>
public sealed class SourceException(Message message, bool passes, Exception? inner = null) : Exception(message.English, inner), IExplained
{
    public Message Reason => message;

    public bool Passes => passes;

    /// <summary>True if the source responds, but lacks the file.</summary>
    public bool IsMissing { get; init; }

    /// <summary>True if the panel must not connect to the address.</summary>
    public bool IsBlocked { get; init; }

    /// <summary>How long the server wants to be left alone, or null.</summary>
    public TimeSpan? RetryAfter { get; init; }
}
