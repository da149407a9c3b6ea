namespace ClusterPanel.Core.Checks;

/// <summary>The outcome of a check.</summary>
public enum Verdict
{
    /// <summary>The check passed.</summary>
    Ok,

    /// <summary>The deployment would succeed, but the user should know about it.</summary>
    Warning,

    /// <summary>The deployment would fail.</summary>
    Failed,
}
