namespace ClusterPanel.Core.Steps;

/// <summary>What a test has shown on a node.</summary>
public enum TestOutcome
{
    /// <summary>The test has not ended.</summary>
    Pending,

    /// <summary>The tested function works.</summary>
    Passed,

    /// <summary>The tested function does not work.</summary>
    Failed,

    /// <summary>The test cannot tell.</summary>
    NotTested,
}
