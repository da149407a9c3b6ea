namespace ClusterPanel.Core;

/// <summary>The request conflicts with the current state. The message names the conflict and is safe to show to the user.</summary>
public sealed class ConflictException(Message message, Exception? inner = null) : RefusedException(message, inner)
{
    /// <summary>What the user can accept to continue. Empty if that does not help.</summary>
    public IReadOnlyList<Risk> Risks { get; init; } = [];
}
