namespace ClusterPanel.Core.Engine;

/// <summary>A condition that a step waits for. The panel shows it to users in the meantime.</summary>
/// <param name="What">The condition, for example "h2 to be Ready".</param>
/// <param name="Limit">The time limit.</param>
/// <param name="LikelyCause">The usual cause of a long wait.</param>
public sealed record Wait(Message What, TimeSpan Limit, Message LikelyCause);
