namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

/// <summary>A version that was chosen in place of a package. Its build starts when the hosts, and so the architecture, are known.</summary>
internal sealed record PackageToBuild(string Version, Guid? BuildId = null);
