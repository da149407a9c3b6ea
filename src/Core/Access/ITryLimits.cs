namespace ClusterPanel.Core.Access;

/// <summary>Slows down guessing: after some wrong passwords or codes the next attempt must wait, longer each time.</summary>
public interface ITryLimits
{
    /// <summary>Starts an attempt. It counts as failed until <see cref="ISignInAttempt.WasRight"/> is called.</summary>
    /// <param name="who">
    /// Keys by which attempts are counted, for example an account and an address. If one of them must wait, the attempt is refused.
    /// </param>
    /// <returns>The attempt.</returns>
    /// <exception cref="TooManyTriesException">Too many recent attempts failed.</exception>
    ISignInAttempt Begin(params IReadOnlyList<string> who);
}
