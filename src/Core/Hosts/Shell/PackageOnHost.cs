using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Hosts;

internal static class PackageOnHost
{
    /// <summary>A shell condition: the host has unpacked the whole package.</summary>
    public static string IsUnpacked(OfflinePackage package) =>
        ShellScript.Text("is-unpacked", ("FOLDER", HostDirectories.Folder(package)), ("SHA256", package.Sha256));
}
