namespace ClusterPanel.Core.Access;

/// <summary>An attempt to enter a password or code.</summary>
public interface ISignInAttempt
{
    /// <summary>Reports that the attempt succeeded, so that it does not count.</summary>
    void WasRight();
}
