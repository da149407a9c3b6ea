using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Upgrades;

/// <summary>Runs one of the commands of <see cref="HostGates"/> or <see cref="ClusterGates"/> on the host in question.</summary>
/// <param name="key">Key of the command.</param>
/// <param name="cancellationToken">Cancels the call.</param>
internal delegate Task<CommandResult> GateReader(string key, CancellationToken cancellationToken);
