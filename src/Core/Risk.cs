namespace ClusterPanel.Core;

/// <summary>Something that stops a change until a user accepts it.</summary>
/// <param name="Name">What users accept it by, such as <c>budget:default/db</c>. It stays the same while its cause does.</param>
/// <param name="What">What was found.</param>
public sealed record Risk(string Name, Message What);
