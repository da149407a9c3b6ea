using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Upgrades;

/// <summary>
/// A patch of etcd that members get before kubeadm gives them the next minor version. No kubeadm installs it, so the package of the new
/// Kubernetes has it as a second image of etcd.
/// </summary>
/// <param name="Needed">Members with an earlier patch of this minor version get the image.</param>
public sealed record EtcdUpdate(string Image, Version Needed)
{
    /// <summary>
    /// Makes a member take a snapshot at once. etcd 3.7.0 to 3.7.3 panic at a request that each start of 3.5 has written to the log, unless
    /// a snapshot has followed it (etcd-io/etcd#22804). kubeadm drops the flag when it writes the manifest of 3.7.
    /// </summary>
    internal const string EarlySnapshot = "--snapshot-count=101";

    /// <summary>True if members also need <see cref="EarlySnapshot"/>, even those that have the patch.</summary>
    internal bool NeedsSnapshot => Needed is { Major: 3, Minor: 6 };

    /// <summary>The update for a package of this version, or null if it needs none.</summary>
    public static EtcdUpdate? For(KubernetesVersion version) =>
        version.Minor switch
        {
            34 => new("registry.k8s.io/etcd:3.5.32-0", EtcdChecks.CorrectsMembers),
            37 => new("registry.k8s.io/etcd:3.6.16-0", EtcdChecks.RecommendedBefore37),
            _ => null,
        };

    /// <summary>The update that a package has, with any sufficient patch from any registry. Null if it has none.</summary>
    internal static EtcdUpdate? In(PackageManifest package) =>
        For(package.Version) is { } update
        && package.Images.Where(i => TagOf(i) is { } tag && update.IsOfMinor(tag) && tag >= update.Needed).MaxBy(TagOf) is { } image
            ? update with
            {
                Image = ImageName.Full(image),
            }
            : null;

    internal bool IsOfMinor(Version version) => (version.Major, version.Minor) == (Needed.Major, Needed.Minor);

    private static Version? TagOf(string image) =>
        image.Split("/etcd:") is [_, var tag] && Version.TryParse(tag.TrimStart('v').Split('-')[0], out var version) ? version : null;
}
