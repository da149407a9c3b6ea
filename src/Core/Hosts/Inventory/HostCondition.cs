namespace ClusterPanel.Core.Hosts;

/// <summary>The most important fact about the state of a host.</summary>
public enum HostCondition
{
    /// <summary>The host was never reached, so there is no key to approve.</summary>
    KeyNotRead,

    /// <summary>The host's key was read and awaits approval.</summary>
    WaitsForApproval,

    /// <summary>The host presents another key than the approved one.</summary>
    KeyChanged,

    /// <summary>The last connection failed.</summary>
    Failing,

    /// <summary>Approved, but its facts were not read yet.</summary>
    NoFacts,

    /// <summary>The host's key is approved and its facts are known.</summary>
    Usable,
}
