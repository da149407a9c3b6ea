namespace ClusterPanel.Builder.Parts;

/// <summary>How a build has found the patch of a part.</summary>
public enum PatchOrigin
{
    /// <summary>It was the newest published one of its line.</summary>
    Newest,

    /// <summary>The source could not list the project's tags, so it is the oldest acceptable one.</summary>
    Unchecked,
}
