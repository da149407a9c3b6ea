using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Checks whether hosts can become nodes with a package.</summary>
internal static class PackageCheck
{
    private const string Metadata = "Metadata";

    // Every node needs these. Other tools may be missing, or be for another architecture.
    private static readonly string[] Main = ["bin/kubelet", "bin/kubeadm", "bin/kubectl"];
    private static readonly string[] Required = [.. Main, "images/images.tar"];

    /// <exception cref="PackageProblemException">The package cannot be used. The message says why and what to do.</exception>
    public static PackageManifest Judge(PackageLayout layout, string fileName)
    {
        CheckFiles(layout);
        var notes = new List<string>();
        var metadata = PackageMetadata.Read(layout.Text(Metadata) ?? "{}");
        if (metadata is null || (layout.Files.ContainsKey(Metadata) && layout.Text(Metadata) is null))
        {
            notes.Add("kube/Metadata is not valid JSON; nothing in it is required.");
        }

        var architecture = FindArchitecture(layout, metadata, fileName, notes);
        var check = new ImageCheck(layout.ImageArchive!, architecture);
        var images = check.Names();
        notes.AddRange(check.Notes);
        var version = PackageVersion.Find(images, layout, fileName, notes);
        if (OfflinePackage.Unsupported(version) is { } reason)
        {
            throw new PackageProblemException($"it {reason}");
        }

        CheckImages(version, images, metadata?.IsSimulator == true, notes);
        notes.AddRange(layout.AddOns.Notes(images));
        notes.AddRange(OldFlags(layout, version));

        var cni = layout.CniManifests;
        if (cni.Count == 0)
        {
            notes.Add("It contains no pod network (kube/conf/net/*.yaml): install your own in clusters created from it.");
        }

        var texts = cni.Where(c => layout.Text(c) is not null).ToDictionary(c => c, c => layout.Text(c)!, StringComparer.Ordinal);
        var manifest = new PackageManifest
        {
            Version = version,
            Architecture = architecture,
            CniName = string.IsNullOrWhiteSpace(metadata?.CniName) ? Networks(texts.Values) : metadata.CniName,
            IsSimulator = metadata?.IsSimulator == true,
            CniManifests = cni,
            CniTexts = texts,
            AddOns = layout.AddOns.In(images),
            Binaries = [.. layout.Files.Keys.Where(f => f.StartsWith("bin/", StringComparison.Ordinal)).Select(f => f["bin/".Length..])],
            Images = images,
            Files = layout.Files.ToDictionary(StringComparer.Ordinal),
            Notes = notes,
            PartsJson = layout.Text("manifest.json"),
        };
        return manifest with { ContainerdVersion = layout.Programs.GetValueOrDefault(manifest.RuntimeArchive)?.ArchiveVersion };
    }

    private static void CheckFiles(PackageLayout layout)
    {
        if (layout.Files.Count == 0)
        {
            throw new PackageProblemException(
                layout.Foreign.Count > 0
                    ? $"it has no folder kube/ as an offline package has; it begins with {layout.Foreign.Min}. "
                        + "If that is a package's folder, name it kube and pack it again: tar -czf NAME.tar.gz kube"
                    : "it is an empty archive. Copy or download it again"
            );
        }

        if (!layout.Files.Keys.Any(PackageLayout.IsRuntime))
        {
            throw new PackageProblemException(
                "it contains no container runtime (kube/docker/docker.tgz or kube/containerd/cri-containerd-cni-linux*.tar.gz): "
                    + "packages made before October 2019 expected Docker on the hosts. Take one of Kubernetes 1.16 or later"
            );
        }

        var missing = Required.Where(r => !layout.Has(r)).Select(r => $"{PackageLayout.Root}/{r}").ToList();
        if (missing.Count > 0)
        {
            throw new PackageProblemException(
                $"it lacks {string.Join(", ", missing)}, or has nothing in {(missing.Count == 1 ? "it" : "them")}. "
                    + "Copy it again from where it came from, or pack the whole folder kube/ again"
            );
        }

        if (layout.ImageArchive is null)
        {
            throw new PackageProblemException($"{ImageArchive.Name} is a link. Put the file itself there and pack the folder again");
        }
    }

    private static string FindArchitecture(PackageLayout layout, PackageMetadata? metadata, string fileName, List<string> notes)
    {
        var known = layout.Programs.Where(p => p.Value.Architecture is not null).ToDictionary(p => p.Key, p => p.Value.Architecture!);
        var main = Main.Concat(known.Keys.Where(PackageLayout.IsRuntime)).Where(known.ContainsKey).ToList();
        var architecture = main.Count > 0 ? known[main[0]] : null;
        if (main.Find(p => known[p] != architecture) is { } other)
        {
            throw new PackageProblemException(
                $"kube/{main[0]} is for {architecture}, but kube/{other} for {known[other]}. Pack programs of one architecture"
            );
        }

        var stated = string.IsNullOrWhiteSpace(metadata?.Architecture) ? null : metadata.Architecture;
        if (architecture is null)
        {
            // Scripts run on every architecture, so the metadata must name it.
            return stated
                ?? throw new PackageProblemException(
                    "its programs are scripts, and kube/Metadata names no architecture (\"arch\"). Add it there and pack the folder again"
                );
        }

        notes.AddRange(
            known
                .Where(p => p.Value != architecture && !main.Contains(p.Key))
                .Select(p => $"kube/{p.Key} is for {p.Value} and will not run.")
        );
        if (stated is not null && stated != architecture)
        {
            notes.Add($"kube/Metadata says {stated}; its programs are for {architecture}.");
        }

        if (architecture != "arm64" && fileName.Contains("arm64", StringComparison.OrdinalIgnoreCase))
        {
            notes.Add($"The file's name says arm64; its programs are for {architecture}.");
        }

        return architecture;
    }

    private static void CheckImages(KubernetesVersion version, IReadOnlyList<string> images, bool isSimulator, List<string> notes)
    {
        if (PackageImages.Missing(version, images, anyTag: isSimulator) is { Count: > 0 } missing)
        {
            if (PackageImages.MadeFor(version, images) is { } source)
            {
                notes.Add(
                    $"Its etcd, CoreDNS and pause are those of Kubernetes {source}. "
                        + "That is right for a kubeadm built from that version; "
                        + $"the published {version} requires {string.Join(", ", missing)}."
                );
                return;
            }

            throw new PackageProblemException(
                $"{ImageArchive.Name} lacks {string.Join(", ", missing)}, which kubeadm {version} requires. "
                    + $"Pull {(missing.Count == 1 ? "it" : "them")}, save all images again into that file, and pack the folder again"
            );
        }

        if (!isSimulator && PackageImages.OtherEtcd(version, images) is { } etcd)
        {
            notes.Add(
                $"It contains etcd {etcd.Found}, and the published kubeadm {version} requires etcd {etcd.Needed}. "
                    + "Run \"kubeadm config images list\" with the package's own kubeadm, and compare."
            );
        }
    }

    // Most packages have no metadata.
    private static string Networks(IEnumerable<string> manifests) =>
        string.Join(", ", manifests.Select(m => new PodNetworkManifest(m).Network).OfType<string>().Distinct());

    // Hosts get the panel's own unit. These flags and feature gates affect only users who install kubelet from the package by hand.
    private static IEnumerable<string> OldFlags(PackageLayout layout, KubernetesVersion version) =>
        from unit in layout.KubeletUnits
        let flags = KubeletFlags.Unknown(unit.Value, version)
        where flags.Count > 0
        select $"kube/{unit.Key} starts kubelet with {string.Join(", ", flags)}, which kubelet {version} no longer supports. "
            + "Hosts get a unit without them.";
}
