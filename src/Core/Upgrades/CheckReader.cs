using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Upgrades;

/// <summary>Runs one of the commands of <see cref="HostChecks"/> or <see cref="ClusterChecks"/> on the host in question.</summary>
/// <param name="key">Key of the command.</param>
/// <param name="cancellationToken">Cancels the call.</param>
internal delegate Task<CommandResult> CheckReader(string key, CancellationToken cancellationToken);
