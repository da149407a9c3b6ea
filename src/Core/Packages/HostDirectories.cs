namespace ClusterPanel.Core.Packages;

/// <summary>The panel's directories on hosts.</summary>
public static class HostDirectories
{
    /// <summary>The parent of all others.</summary>
    public const string Root = "/var/lib/clusterpanel";

    /// <summary>
    /// Manifests of the API server, controller manager and scheduler of a master that leaves. kubelet stops static pods whose manifests
    /// were moved.
    /// </summary>
    public const string PutAside = Root + "/put-aside";

    /// <summary>The list of images that the container runtime had before the first import.</summary>
    public const string ImagesBefore = Root + "/before/images";

    /// <summary>The list of images that the panel imported.</summary>
    public const string ImportedImages = Root + "/before/imported";

    /// <summary>The archive of a package on a host.</summary>
    public static string Archive(OfflinePackage package) => $"{Folder(package)}.tar.gz";

    /// <summary>The pod network's manifest with the panel's changes. Missing if the package's own is applied unchanged.</summary>
    public static string PodNetwork(OfflinePackage package) => $"{Folder(package)}/pod-network.yaml";

    /// <summary>The unpacked package, which contains <c>bin</c>, <c>conf</c>, <c>images</c> and so on.</summary>
    public static string Unpacked(OfflinePackage package) => $"{Folder(package)}/kube";

    /// <summary>The archives with a package's images.</summary>
    public static string Images(OfflinePackage package) => $"{Unpacked(package)}/images";

    /// <summary>The folder with all that is unpacked or derived from a package.</summary>
    public static string Folder(OfflinePackage package) => $"{Root}/package/{package.Sha256[..16]}";
}
