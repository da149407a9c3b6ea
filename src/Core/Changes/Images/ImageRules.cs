using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Changes;

/// <summary>Checks the owner's images against a cluster.</summary>
internal static partial class ImageRules
{
    /// <summary>The names that no upload has.</summary>
    public static IEnumerable<Message> Unknown(IEnumerable<string> names, IReadOnlyList<OwnImage> uploaded) =>
        names.Where(n => uploaded.All(i => i.Name != ImageName.Full(n))).Select(n => ImageMessages.NotUploaded(InputText.Shown(n)));

    /// <summary>The cluster with the newest upload of each name.</summary>
    /// <param name="input">The cluster, with its package.</param>
    /// <param name="uploaded">All uploaded images.</param>
    /// <param name="field">The field of the names.</param>
    /// <param name="ofPodNetwork">The images of the running pod network that the package lacks.</param>
    /// <exception cref="InvalidInputException">An image is unknown, or does not suit the cluster.</exception>
    public static ClusterSpec Add(
        PlanInput input,
        IReadOnlyList<string> names,
        IReadOnlyList<OwnImage> uploaded,
        string field,
        IEnumerable<string> ofPodNetwork
    )
    {
        var spec = input.Spec;
        var package = input.Package.Manifest;
        var present = input.Spec.Images ?? [];
        var chosen = uploaded
            .OrderByDescending(i => i.UploadedAt)
            .ThenBy(i => i.Architecture != package.Architecture)
            .IntersectBy(names.Select(ImageName.Full), i => i.Name)
            .ToList();
        var needed = ofPodNetwork.Select(ImageName.Full).ToHashSet();

        // Nodes import an archive as a whole.
        var arriving = uploaded.Where(i => chosen.Exists(c => (c.Piece, c.Architecture) == (i.Piece, i.Architecture))).ToList();
        IEnumerable<Message> errors =
        [
            .. Unknown(names, uploaded),
            .. chosen
                .Where(i => i.Architecture != package.Architecture)
                .Select(i => ImageMessages.OtherArchitecture(i.Name, i.Architecture, package.Architecture)),
            .. arriving
                .Where(i => needed.Contains(i.Name) || IsOfSystem(i.Name, spec, package))
                .Select(i => ImageMessages.OfSystem(i.Name)),
        ];
        InvalidInputException.ThrowIfAny([.. errors.Select(e => new FieldError(field, e))]);
        var replacing = arriving.Where(i => present.Any(p => p.Name == i.Name && p.UploadedAt < i.UploadedAt));
        return With(spec, chosen.Concat(replacing).UnionBy(present, i => i.Name));
    }

    /// <summary>True for an image of Kubernetes, of the cluster's package or of its add-ons.</summary>
    /// <remarks>busybox does not count, because local-path brings it into every package, and many charts use it too.</remarks>
    /// <param name="name">The image's full name.</param>
    /// <param name="package">Null if the panel lacks the cluster's package.</param>
    public static bool IsOfSystem(string name, ClusterSpec spec, PackageManifest? package) =>
        IsOfKubeadm(name, package)
        || (
            !name.StartsWith("docker.io/library/busybox:", StringComparison.Ordinal)
            && (package?.Images ?? []).Concat(spec.AddOns?.SelectMany(a => a.Images) ?? []).Select(ImageName.Full).Contains(name)
        );

    public static ClusterSpec With(ClusterSpec spec, IEnumerable<OwnImage> images)
    {
        var sorted = images
            .OrderBy(i => i.UploadedAt)
            .ThenBy(i => i.Piece, StringComparer.Ordinal)
            .ThenBy(i => i.Name, StringComparer.Ordinal)
            .ToList();
        return spec with { Images = sorted.Count > 0 ? sorted : null };
    }

    // Every tag counts, because an upgrade can need it. etcd, pause and CoreDNS from other repositories can be the owner's.
    private static bool IsOfKubeadm(string name, PackageManifest? package)
    {
        var match = KubeadmImage().Match(name);
        if (!match.Success)
        {
            return false;
        }

        var repository = name[..match.Index];
        return match.Groups["kube"].Success
            || repository is "registry.k8s.io" or "k8s.gcr.io"
            || (package is not null && repository == PackageImages.Repository(package));
    }

    [GeneratedRegex("/(?:(?<kube>kube-(?:apiserver|controller-manager|scheduler|proxy))|etcd|pause|coredns(?:/coredns)?)[:@]")]
    private static partial Regex KubeadmImage();
}
