namespace ClusterPanel.Core.Engine;

/// <summary>Another process has claimed the cluster. This process must stop at once and write nothing more.</summary>
/// <param name="lease">The lost lease.</param>
public sealed class LeaseLostException(Lease lease) : Exception(EngineMessages.LeaseTakenOver(lease).English);
