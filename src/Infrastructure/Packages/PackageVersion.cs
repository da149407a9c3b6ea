using System.Text.RegularExpressions;
using ClusterPanel.Core;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>
/// Determines a package's Kubernetes version from the tag of kube-apiserver, because that is the version that runs. File names and
/// descriptions are often wrong. They only lead to notes.
/// </summary>
internal static partial class PackageVersion
{
    private const string ApiServer = "/kube-apiserver:";

    /// <summary>Returns the version, and adds a note for every other source that differs.</summary>
    /// <exception cref="PackageProblemException">No image has a version, or kubelet has another one.</exception>
    public static KubernetesVersion Find(IReadOnlyList<string> images, PackageLayout layout, string fileName, List<Message> notes)
    {
        var tags = images
            .Where(i => i.Contains(ApiServer, StringComparison.Ordinal))
            .Select(i => KubernetesVersion.TryParse(i[(i.LastIndexOf(':') + 1)..], out var v) ? v : null)
            .OfType<KubernetesVersion>()
            .Distinct()
            .OrderDescending()
            .ToList();
        if (tags.Count == 0)
        {
            throw new PackageProblemException(PackageFileMessages.NoApiServerImage(ImageArchive.Name));
        }

        (Message Source, KubernetesVersion? Version)[] others =
        [
            ("kube/Metadata", Parse(PackageMetadata.Read(layout.Text("Metadata") ?? "{}")?.KubernetesVersion)),
            ("kube/conf/kubeadm.yaml", Parse(Setting().Match(layout.Text("conf/kubeadm.yaml") ?? "").Groups[1].Value)),
            (PackageFileMessages.FileName, Parse(InName().Match(fileName).Value)),
        ];

        // A package made from several versions has several tags. Kubelet has one of them.
        var kubelet = layout.Programs.GetValueOrDefault("bin/kubelet");
        var version = tags.Find(t => kubelet?.Names(t) == true) ?? tags.Find(t => others.Any(o => o.Version == t)) ?? tags[0];
        if (kubelet?.Versions.Count > 0 && !kubelet.Names(version))
        {
            throw new PackageProblemException(PackageFileMessages.KubeletOfOtherVersion(version));
        }

        notes.AddRange(
            others
                .Where(o => o.Version is not null && o.Version != version)
                .Select(o => PackageFileMessages.VersionsDiffer(o.Source, o.Version, version))
        );
        return version;
    }

    private static KubernetesVersion? Parse(string? text) => KubernetesVersion.TryParse(text, out var version) ? version : null;

    [GeneratedRegex(@"^\s*kubernetesVersion:\s*[""']?(v?[\d.]+(?:-[a-z\d.]+)?)", RegexOptions.Multiline | RegexOptions.CultureInvariant)]
    private static partial Regex Setting();

    [GeneratedRegex(@"(?<![\d.])1\.\d{1,3}\.\d{1,3}(?!\d)(?:-(?:alpha|beta|rc)\.\d+)?", RegexOptions.CultureInvariant)]
    private static partial Regex InName();
}
