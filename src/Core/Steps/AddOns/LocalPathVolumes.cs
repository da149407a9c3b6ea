using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Steps;

/// <summary>Where the add-on local-path keeps volumes. Cleaning leaves both folders alone.</summary>
internal static class LocalPathVolumes
{
    /// <summary>The folder in upstream's manifest.</summary>
    public const string UsualFolder = "/opt/local-path-provisioner";

    public static string FolderIn(ClusterSettings settings) =>
        settings.DataDirectory is { } data ? $"{data}/local-path-provisioner" : UsualFolder;
}
