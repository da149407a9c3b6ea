using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Components.Pages.Hosts;

/// <summary>The result of the dialog that adds hosts.</summary>
/// <param name="Hosts">The new hosts.</param>
/// <param name="Rest">The lines that were refused, each with its reason, or an empty text.</param>
/// <param name="Cluster">Roles and CIDRs of the list, also for hosts that the inventory already had.</param>
internal sealed record AddedHosts(IReadOnlyList<Host> Hosts, string Rest, ListedCluster Cluster);
