using ClusterPanel.Core;
using ClusterPanel.Core.Checks;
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
        var notes = new List<Message>();
        var metadata = PackageMetadata.Read(layout.Text(Metadata) ?? "{}");
        if (metadata is null || (layout.Files.ContainsKey(Metadata) && layout.Text(Metadata) is null))
        {
            notes.Add(PackageFileMessages.MetadataInvalid);
        }

        var architecture = FindArchitecture(layout, metadata, fileName, notes);
        var check = new ImageCheck(layout.ImageArchive!, architecture);
        var images = check.Names();
        notes.AddRange(check.Notes);
        var version = PackageVersion.Find(images, layout, fileName, notes);
        if (OfflinePackage.Unsupported(version) is { } reason)
        {
            throw new PackageProblemException(PackageFileMessages.VersionUnsupported(reason));
        }

        CheckImages(version, images, metadata?.IsSimulator == true, notes);
        notes.AddRange(layout.AddOns.Notes(images));
        notes.AddRange(OldFlags(layout, version));

        var cni = layout.CniManifests;
        if (cni.Count == 0)
        {
            notes.Add(PackageFileMessages.NoPodNetwork);
        }

        var texts = cni.Where(c => layout.Text(c) is not null).ToDictionary(c => c, c => layout.Text(c)!, StringComparer.Ordinal);
        foreach (var (file, text) in texts)
        {
            var chart = new RenderedChart();
            Array.ForEach(text.Split('\n'), chart.Read);
            notes.AddRange(chart.Notes(file));
        }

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
                layout.Foreign.Count > 0 ? PackageFileMessages.NoKubeFolder(layout.Foreign.Min) : PackageFileMessages.ArchiveEmpty
            );
        }

        if (!layout.Files.Keys.Any(PackageLayout.IsRuntime))
        {
            throw new PackageProblemException(PackageFileMessages.NoRuntime);
        }

        var missing = Required.Where(r => !layout.Has(r)).Select(r => $"{PackageLayout.Root}/{r}").ToList();
        if (missing.Count > 0)
        {
            throw new PackageProblemException(PackageFileMessages.FilesMissing(missing));
        }

        if (layout.ImageArchive is null)
        {
            throw new PackageProblemException(PackageFileMessages.ImagesAreLink(ImageArchive.Name));
        }
    }

    private static string FindArchitecture(PackageLayout layout, PackageMetadata? metadata, string fileName, List<Message> notes)
    {
        var known = layout.Programs.Where(p => p.Value.Architecture is not null).ToDictionary(p => p.Key, p => p.Value.Architecture!);
        var main = Main.Concat(known.Keys.Where(PackageLayout.IsRuntime)).Where(known.ContainsKey).ToList();
        var architecture = main.Count > 0 ? known[main[0]] : null;
        if (main.Find(p => known[p] != architecture) is { } other)
        {
            throw new PackageProblemException(PackageFileMessages.ArchitecturesDiffer(main[0], architecture, other, known[other]));
        }

        var stated = string.IsNullOrWhiteSpace(metadata?.Architecture) ? null : metadata.Architecture;
        if (architecture is null)
        {
            // Scripts run on every architecture, so the metadata must name it.
            return stated ?? throw new PackageProblemException(PackageFileMessages.ArchitectureUnknown);
        }

        notes.AddRange(
            known
                .Where(p => p.Value != architecture && !main.Contains(p.Key))
                .Select(p => PackageFileMessages.ProgramOfOtherArchitecture(p.Key, p.Value))
        );
        if (stated is not null && stated != architecture)
        {
            notes.Add(PackageFileMessages.MetadataArchitectureDiffers(stated, architecture));
        }

        if (architecture != "arm64" && fileName.Contains("arm64", StringComparison.OrdinalIgnoreCase))
        {
            notes.Add(PackageFileMessages.NameArchitectureDiffers(architecture));
        }

        return architecture;
    }

    private static void CheckImages(KubernetesVersion version, IReadOnlyList<string> images, bool isSimulator, List<Message> notes)
    {
        if (PackageImages.Missing(version, images, anyTag: isSimulator) is { Count: > 0 } missing)
        {
            if (PackageImages.MadeFor(version, images) is { } source)
            {
                notes.Add(PackageFileMessages.ImagesOfOtherVersion(source, version, missing));
                return;
            }

            throw new PackageProblemException(PackageFileMessages.ImagesMissing(ImageArchive.Name, missing, version));
        }

        if (!isSimulator && PackageImages.OtherEtcd(version, images) is { } etcd)
        {
            notes.Add(PackageFileMessages.OtherEtcd(etcd.Found, version, etcd.Needed));
        }
    }

    // Most packages have no metadata.
    private static string Networks(IEnumerable<string> manifests) =>
        string.Join(", ", manifests.Select(m => new PodNetworkManifest(m).Network).OfType<string>().Distinct());

    // Hosts get the panel's own unit. These flags and feature gates affect only users who install kubelet from the package by hand.
    private static IEnumerable<Message> OldFlags(PackageLayout layout, KubernetesVersion version) =>
        from unit in layout.KubeletUnits
        let flags = KubeletFlags.Removed(unit.Value, version)
        where flags.Count > 0
        select PackageFileMessages.KubeletFlagsRemoved(unit.Key, flags, version);
}
