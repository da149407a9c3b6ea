namespace ClusterPanel.Core.Access;

/// <summary>Lets work in the background call services for the user who has approved it.</summary>
public sealed class Delegation
{
    /// <summary>The user who has approved the work. Null in the scope of a page or a request.</summary>
    public Actor? Actor { get; set; }
}
