using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Packages;

/// <summary>Which images kubeadm needs, and which of them a package contains.</summary>
public static class PackageImages
{
    private const string OldRegistry = "k8s.gcr.io";
    private const string NewRegistry = "registry.k8s.io";
    private static readonly string[] ControlPlane = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"];

    // Of later versions only the names are checked, because patch releases can still change the tags. Deployments ask kubeadm.
    private const int LastMinorWithFixedTags = 23;

    /// <summary>Repository of the control plane's images: kubeadm's default if the package has it, otherwise the package's own.</summary>
    public static string Repository(PackageManifest package) => Repository(package.Version, Full(package.Images));

    /// <summary>
    /// The pause image for the container runtime. It is the one that kubeadm needs, because kubelet's image garbage collection keeps it.
    /// The package can also contain the runtime's default.
    /// </summary>
    public static string Pause(PackageManifest package)
    {
        var images = Full(package.Images);
        var repository = Repository(package.Version, images) + "/pause:";
        var needed = KubernetesReleases.IsKnown(package.Version) ? repository + Newest(package.Version).Pause : null;
        return images.FirstOrDefault(i => i == needed)
            ?? images
                .Where(i => i.StartsWith(repository, StringComparison.Ordinal))
                .OrderByDescending(i => Version.TryParse(i[repository.Length..], out var v) ? v : new Version(0, 0))
                .FirstOrDefault()
            ?? images.FirstOrDefault(i => i.Contains("/pause:", StringComparison.Ordinal))
            ?? needed
            ?? repository + "3.2";
    }

    /// <summary>The images that a node gets. Workers get all but those of the static pods.</summary>
    public static IReadOnlyList<string> For(PackageManifest package, NodeRole role)
    {
        if (role == NodeRole.ControlPlane)
        {
            return package.Images;
        }

        var repository = Repository(package);
        var ofMasters = ControlPlane.Except(["kube-proxy"]).Append("etcd").Select(name => $"{repository}/{name}:").ToList();
        return [.. package.Images.Where(i => !ofMasters.Any(m => ImageName.Full(i).StartsWith(m, StringComparison.Ordinal)))];
    }

    /// <summary>Images that kubeadm needs but the package lacks. Names without a tag stand for any tag.</summary>
    /// <param name="version">The Kubernetes version.</param>
    /// <param name="images">The images of the package.</param>
    /// <param name="anyTag">True for a simulator, whose images can have any tag.</param>
    public static IReadOnlyList<string> Missing(KubernetesVersion version, IEnumerable<string> images, bool anyTag = false) =>
        Missing(version, images, version, anyTag ? null : Tags(version));

    /// <summary>
    /// The version whose kubeadm needs exactly the etcd, CoreDNS and pause images of the package, or null. A custom build of kubeadm needs
    /// the images of its source code, even if it reports another version.
    /// </summary>
    /// <param name="version">The Kubernetes version.</param>
    /// <param name="images">The images of the package.</param>
    public static KubernetesVersion? MadeFor(KubernetesVersion version, IEnumerable<string> images) =>
        KubernetesReleases
            .All.Where(r => r.Minor <= LastMinorWithFixedTags)
            .SelectMany(r => r.Images.Select(i => new KubernetesVersion(1, r.Minor, i.Patch)))
            .LastOrDefault(k => Missing(version, images, k, Tags(k)).Count == 0);

    /// <summary>
    /// The tag of the package's etcd and the minor version that kubeadm needs, if they differ. Null if they agree, and for versions whose
    /// exact tag <see cref="Missing(KubernetesVersion, IEnumerable{string}, bool)"/> checks.
    /// </summary>
    /// <param name="version">The Kubernetes version.</param>
    /// <param name="images">The images of the package.</param>
    public static (string Found, string Needed)? OtherEtcd(KubernetesVersion version, IEnumerable<string> images)
    {
        if (!KubernetesReleases.IsKnown(version) || Tags(version) is not null)
        {
            return null;
        }

        var available = Full(images);
        var repository = Repository(version, available) + "/etcd:";
        var found = available.Where(i => i.StartsWith(repository, StringComparison.Ordinal)).Select(i => i[repository.Length..]).ToList();
        var needed = string.Join('.', Newest(version).Etcd.Split('.')[..2]);
        return found.Count == 0 || found.Any(t => t.StartsWith(needed + ".", StringComparison.Ordinal)) ? null : (found[0], needed);
    }

    private static List<string> Missing(
        KubernetesVersion version,
        IEnumerable<string> images,
        KubernetesVersion source,
        ReleaseImages? tags
    )
    {
        var available = Full(images);
        var repository = Repository(version, available);
        return
        [
            .. ControlPlane.Select(c => $"{repository}/{c}:{version}").Where(i => !available.Contains(i)),
            .. Missing(["etcd"], tags?.Etcd),
            .. Missing(CoreDns(source, repository), tags?.CoreDns),
            .. Missing(["pause"], tags?.Pause),
        ];

        IEnumerable<string> Missing(string[] names, string? tag) =>
            names.Any(n =>
                available.Any(i =>
                    tag is null ? i.StartsWith($"{repository}/{n}:", StringComparison.Ordinal) : i == $"{repository}/{n}:{tag}"
                )
            )
                ? []
                : [$"{repository}/{names[0]}" + (tag is null ? "" : ":" + tag)];
    }

    private static string Repository(KubernetesVersion version, HashSet<string> images)
    {
        // k8s.gcr.io was frozen in April 2023, and kubeadm 1.25 changed its default.
        var preferred = version.IsAtLeast(1, 25) ? NewRegistry : OldRegistry;
        var suffix = $"/kube-apiserver:{version}";
        var repositories = images.Where(i => i.EndsWith(suffix, StringComparison.Ordinal)).Select(i => i[..^suffix.Length]).ToList();
        return repositories.Contains(preferred) || repositories.Count == 0 ? preferred : repositories[0];
    }

    // Since 1.21, CoreDNS has a folder of its own in kubeadm's default repository, and only there. Late patch releases of 1.22 to 1.24 have
    // the new default.
    private static string[] CoreDns(KubernetesVersion version, string repository) =>
        repository switch
        {
            OldRegistry when version.IsAtLeast(1, 21) => ["coredns/coredns"],
            NewRegistry when version.IsAtLeast(1, 25) => ["coredns/coredns"],
            NewRegistry when version.IsAtLeast(1, 21) => ["coredns/coredns", "coredns"],
            _ => ["coredns"],
        };

    // Null if patch releases can have changed them.
    private static ReleaseImages? Tags(KubernetesVersion version) =>
        version.Release.Minor <= LastMinorWithFixedTags ? Newest(version) : null;

    private static ReleaseImages Newest(KubernetesVersion version) => version.Release.Images.Last(i => i.Patch <= version.Patch);

    private static HashSet<string> Full(IEnumerable<string> images) => [.. images.Select(ImageName.Full)];
}
