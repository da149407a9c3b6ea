namespace ClusterPanel.Core.Steps;

/// <summary>Why a part fails its test.</summary>
/// <param name="Text">A sentence that names the part.</param>
internal sealed record PartFault(Message Text)
{
    /// <summary>What the remedy works on, such as a file.</summary>
    public string Subject { get; init; } = "";

    /// <summary>True if the node's later parts fail because of it.</summary>
    public bool ExplainsLaterParts { get; init; }

    /// <summary>True if it also appears for a while when another node fails, so that it must last longer to count.</summary>
    public bool CanFollowFromOtherNodes { get; init; }

    /// <summary>True if the panel has no remedy for it.</summary>
    public bool NeedsOwner { get; init; }

    /// <summary>True if a repair cannot help, but a rebuild can.</summary>
    public bool NeedsRebuild { get; init; }

    /// <summary>The address whose holder is at fault, if the test cannot tell that from the tested node. Otherwise null.</summary>
    public SharedIp? OfHolder { get; init; }
}
