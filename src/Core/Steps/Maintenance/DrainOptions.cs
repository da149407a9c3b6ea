namespace ClusterPanel.Core.Steps;

/// <summary>How a node is drained before it leaves.</summary>
/// <param name="Minutes">How long the drain waits for PodDisruptionBudgets and slow pods.</param>
/// <param name="Force">True to ignore PodDisruptionBudgets, and to delete pods without a controller that would replace them.</param>
public sealed record DrainOptions(int Minutes = 5, bool Force = false);
