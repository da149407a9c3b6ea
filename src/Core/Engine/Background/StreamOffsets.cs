namespace ClusterPanel.Core.Engine;

/// <summary>The offsets up to which a background command's output was read. They are stored in the same transaction as the lines.</summary>
/// <param name="Unit">Name of the unit on the host.</param>
/// <param name="Output">Number of bytes of standard output in the log.</param>
/// <param name="Error">Number of bytes of standard error in the log.</param>
public sealed record StreamOffsets(string Unit, long Output, long Error);
