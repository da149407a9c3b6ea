using System.Text;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Builder.Parts;

/// <summary>Finds the parts for a request. It downloads only the few texts that name them.</summary>
internal sealed class PartFinder(Mirrors mirrors, Downloader downloader, NewestPatches patches, PartFetcher fetcher, Cache cache)
{
    /// <summary>Reads a request, so that all mistakes in it show before the first download.</summary>
    public static Choices Check(BuildRequest request)
    {
        var architecture = Architecture(request.Architecture);
        var (minor, patch) = Version(request.Version.Trim());
        var versions = Upstream.Fixed(minor, request.Versions);
        var own = request
            .Programs.Select(Program)
            .Concat(OwnNetwork(request.PodNetwork, request.OwnNetworkName))
            .Concat(request.AddOns.SelectMany(OwnAddOn))
            .ToList();
        var more = request.Images.Select(i => Image(i, "image") with { Chosen = true }).ToList();
        foreach (var manifest in own.Where(p => p.IsManifest))
        {
            ImagesOf(manifest, manifest.Source);
        }

        return new(architecture, minor, patch, versions, own, more);
    }

    public async Task<PartList> FindAsync(BuildRequest request, CancellationToken cancellationToken)
    {
        var (architecture, minor, patch, versions, own, more) = Check(request);
        var version = patch ?? await NewestPatchAsync(minor, cancellationToken);
        var wanted = KubeadmImages.Of(version, await TagsAsync(version, versions, cancellationToken));
        List<Part> parts =
        [
            .. await FilesAsync(version, architecture, request, versions, cancellationToken),
            .. own,
            .. wanted.Select(i => Image(i, "version")),
        ];
        List<Message> leftOut = [];
        foreach (var addOn in parts.FindAll(p => p.Kind == PartKind.AddOn && request.DefaultAddOns.Contains(p.Name)))
        {
            if (await patches.WhyUnavailableAsync(addOn, cancellationToken) is { } why)
            {
                parts.Remove(addOn);
                leftOut.Add(BuilderMessages.DefaultLeftOut(addOn.Name, why));
            }
        }

        foreach (var (index, manifest) in parts.Index().Where(p => p.Item.IsManifest).ToList())
        {
            parts[index] = await fetcher.FetchAsync(manifest, architecture, cancellationToken);
            parts.AddRange(ImagesOf(manifest, cache.PathOf(parts[index].Sha256!)));
        }

        var kept = request.Earlier is { } earlier ? EarlierPackage.KeptImages(earlier, [.. parts, .. more]) : [];
        var all = parts.Concat(more).Concat(kept).GroupBy(p => (p.Name, FieldOf(p))).Select(One);
        return new(version, architecture, [.. all]) { LeftOut = leftOut };
    }

    // Each with the version that the owner has fixed, or else with the newest patch of its line.
    private async Task<List<Part>> FilesAsync(
        KubernetesVersion kubernetes,
        string architecture,
        BuildRequest request,
        Dictionary<string, string> fixedVersions,
        CancellationToken cancellationToken
    )
    {
        var table = PartLine.For(kubernetes.Minor);
        var lines = Upstream
            .NamesIn(request)
            .Except(fixedVersions.Keys)
            .Select(name => EarlierPackage.Continue(table[name], request.Earlier, kubernetes));
        var found = await Task.WhenAll(
            lines.Select(async l => (l.Line, l.IsChosen, Newest: await patches.FindAsync(l.Line, architecture, cancellationToken)))
        );
        var byName = found.ToDictionary(f => f.Line.Part, StringComparer.Ordinal);
        var versions = found
            .ToDictionary(f => f.Line.Part, f => (f.Newest ?? f.Line.Oldest).ToString())
            .Concat(fixedVersions)
            .ToDictionary();
        return [.. Upstream.Files(kubernetes, architecture, request, versions).Select(WithOrigin)];

        Part WithOrigin(Part part) =>
            byName.TryGetValue(part.Name, out var line)
                ? part with
                {
                    Patch = line.Newest is null ? PatchOrigin.Unchecked : PatchOrigin.Newest,
                    Chosen = line.IsChosen,
                }
                : part with
                {
                    Chosen = fixedVersions.ContainsKey(part.Name),
                };
    }

    private async Task<KubernetesVersion> NewestPatchAsync(int minor, CancellationToken cancellationToken)
    {
        var (name, address) = ($"Kubernetes 1.{minor}", mirrors.AddressOf(Upstream.NewestPatch(minor)));
        var text = Encoding.UTF8.GetString(await downloader.ReadAsync(name, address, cancellationToken));
        return KubernetesVersion.TryParse(text.Trim(), out var newest) && newest.Minor == minor
            ? newest
            : throw new SourceException(BuilderMessages.VersionNotDescribed(address, name), passes: false);
    }

    // With all tags from the owner, the file is not needed. A later Kubernetes may not have it.
    private async Task<Dictionary<string, string>> TagsAsync(
        KubernetesVersion version,
        Dictionary<string, string> chosen,
        CancellationToken cancellationToken
    )
    {
        if (KubeadmImages.AskForTags(chosen, version) is not { } withoutFile)
        {
            return chosen;
        }

        var address = mirrors.AddressOf(Upstream.Constants(version));
        try
        {
            var text = Encoding.UTF8.GetString(await downloader.ReadAsync($"Kubernetes {version}", address, cancellationToken));
            var tags = chosen.UnionBy(KubeadmImages.ReadTags(text, version), t => t.Key).ToDictionary(StringComparer.Ordinal);
            return KubeadmImages.AskForTags(tags, version) is { } advice
                ? throw new SourceException(BuilderMessages.TagsUnreadable(address, advice), passes: false)
                : tags;
        }
        catch (SourceException e) when (e.IsMissing)
        {
            throw new SourceException(BuilderMessages.TagsNotFound(address, withoutFile), passes: false, e);
        }
    }

    private static List<Part> ImagesOf(Part manifest, string path)
    {
        try
        {
            return [.. PackedManifest.Of(manifest, File.ReadAllText(path)).Images.Select(i => Image(i, FieldOf(manifest)))];
        }
        catch (FormatException e)
        {
            throw new InvalidInputException(FieldOf(manifest), BuilderMessages.ManifestInvalid(manifest.Source, e.Reason));
        }
    }

    public static string Architecture(string name) =>
        name switch
        {
            "amd64" or "x86_64" => "amd64",
            "arm64" or "aarch64" => "arm64",
            _ => throw new InvalidInputException("arch", BuilderMessages.ArchitectureUnknown(InputText.Shown(name))),
        };

    private static (int Minor, KubernetesVersion? Patch) Version(string text)
    {
        var isMinor = text.Count(c => c == '.') == 1;

        // Before 1.24.9, kubeadm has another default registry, and so wants another name for the image of CoreDNS.
        if (KubernetesVersion.TryParse(text, out var patch) && patch is { Major: 1, Minor: 24, Patch: < 9 })
        {
            throw new InvalidInputException("version", BuilderMessages.PatchTooOld(patch.ToString()));
        }

        return
            Ascii.IsValid(text)
            && KubernetesVersion.TryParse(isMinor ? $"{text}.0" : text, out var version)
            && version is { Major: 1, Minor: >= BuildOrder.OldestMinor }
            ? (version.Minor, isMinor ? null : version)
            : throw new InvalidInputException("version", BuilderMessages.VersionInvalid(InputText.Shown(text), BuildOrder.OldestMinor));
    }

    private static Part Program(string path) =>
        File.Exists(path) && PartList.IsFileName(Path.GetFileName(path))
            ? new(PartKind.Program, Path.GetFileName(path), "", Path.GetFullPath(path))
            : throw new InvalidInputException("include", BuilderMessages.IncludedFileInvalid(path));

    private static Part[] OwnNetwork(string network, string name) =>
        network is BuildRequest.Calico or BuildRequest.Flannel or BuildRequest.NoNetwork ? []
        : File.Exists(network) ? [new(PartKind.PodNetwork, name, "", Path.GetFullPath(network))]
        : throw new InvalidInputException("pod-network", BuilderMessages.PodNetworkUnknown(network));

    private static Part[] OwnAddOn(string addOn) =>
        Path.GetFileNameWithoutExtension(addOn) switch
        {
            _ when BuildRequest.KnownAddOns.Contains(addOn) => [],
            _ when !File.Exists(addOn) => throw new InvalidInputException("add-on", BuilderMessages.AddOnUnknown(addOn)),
            var name when PartList.IsFileName(name) => [new(PartKind.AddOn, name, "", Path.GetFullPath(addOn))],
            var name => throw new InvalidInputException("add-on", BuilderMessages.AddOnNameInvalid(name)),
        };

    private static string FieldOf(Part part) =>
        part.Kind switch
        {
            PartKind.Image => "image",
            PartKind.PodNetwork => "pod-network",
            PartKind.AddOn => "add-on",
            _ => "include",
        };

    private static Part Image(string name, string field) =>
        ImageReference.Parse(name) ?? throw new InvalidInputException(field, BuilderMessages.ImageNameInvalid(InputText.Shown(name)));

    // Of several parts with one name.
    private static Part One(IEnumerable<Part> parts) =>
        parts.Where(p => p.Kind != PartKind.Image || p.Sha256 is not null).DistinctBy(p => p.Sha256 ?? p.Source).ToList() switch
        {
            [] => parts.First(),
            [var only] => only,
            [var one, var other, ..] => throw new InvalidInputException(
                FieldOf(one),
                BuilderMessages.PartChosenTwice(one.Name, one.Source, other.Source)
            ),
        };

    internal sealed record Choices(
        string Architecture,
        int Minor,
        KubernetesVersion? Patch,
        Dictionary<string, string> Versions,
        List<Part> OwnFiles,
        List<Part> MoreImages
    );
}
