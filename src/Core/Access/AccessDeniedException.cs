namespace ClusterPanel.Core.Access;

/// <summary>The caller lacks the right for a request.</summary>
/// <param name="known">True if the caller is known but lacks the role. False if nobody is signed in.</param>
/// <param name="message">A message for the caller.</param>
public sealed class AccessDeniedException(bool known, Message message) : RefusedException(message)
{
    /// <summary>True if the caller is known but lacks the role. False if nobody is signed in.</summary>
    public bool Known => known;
}
