namespace ClusterPanel.Core.Engine;

/// <summary>A finding of health that a remedy has not ended.</summary>
/// <param name="Key">Stays the same while the cause lasts.</param>
/// <param name="Text">What is wrong, and the next remedy.</param>
public sealed record RemainingFinding(string Key, Message Text);
