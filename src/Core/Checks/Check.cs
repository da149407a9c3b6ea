namespace ClusterPanel.Core.Checks;

/// <summary>A condition that a host or a cluster must meet before a deployment.</summary>
/// <param name="Key">What API clients and hosts know it by, such as <c>etcd-members</c>. It never changes.</param>
/// <param name="Title">Its title for users.</param>
/// <param name="Why">Why it matters, as a sentence.</param>
public record Check(string Key, Message Title, Message Why)
{
    /// <summary>A finding that passes.</summary>
    public Finding Found(Message measured, Message? limit = null) => new(this, measured) { Limit = limit };

    /// <summary>The finding if the check does not apply, could not run, or only runs later.</summary>
    public Finding Skipped(Message reason) => new(this, reason) { IsChecked = false };
}
