namespace ClusterPanel.Core.Edits;

/// <summary>The edits by hand of a cluster.</summary>
/// <param name="All">The edits.</param>
/// <param name="Unread">What could not be compared, and why.</param>
/// <param name="ReadAt">When the reading began.</param>
public sealed record HandEdits(IReadOnlyList<HandEdit> All, IReadOnlyList<Message> Unread, DateTimeOffset ReadAt);
