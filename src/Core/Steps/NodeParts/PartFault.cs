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

    /// <summary>The field of kubelet's configuration that causes it, or null. An edit of that field never becomes a setting.</summary>
    public string? KubeletField { get; init; }

    /// <summary>True if no later stage of a repair can remove it, so that their remedies would only disturb the node.</summary>
    public bool EndsRepair { get; init; }

    /// <summary>Name of the node on which a part of the whole cluster fails, or null.</summary>
    public string? OnNode { get; init; }

    /// <summary>True if the remedy of its part can remove it.</summary>
    public bool IsForRepair => !NeedsOwner && !NeedsRebuild && KubeletField is null;

    /// <summary>The address whose holder is at fault, if the test cannot tell that from the tested node. Otherwise null.</summary>
    public SharedIp? OfHolder { get; init; }
}
