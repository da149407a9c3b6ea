namespace ClusterPanel.Core.Steps;

/// <summary>When hosts are restarted.</summary>
/// <param name="OnlyIfNeeded">True to restart only hosts that need it, for example because they have a newer kernel.</param>
public sealed record RestartOptions(bool OnlyIfNeeded);
