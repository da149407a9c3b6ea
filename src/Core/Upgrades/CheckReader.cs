using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Upgrades;

/// <summary>Runs one of the commands of <see cref="HostChecks"/> or <see cref="ClusterChecks"/> on the host in question.</summary>
internal delegate Task<CommandResult> CheckReader(ReadCommand command);
