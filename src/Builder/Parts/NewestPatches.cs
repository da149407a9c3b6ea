using System.Collections.Concurrent;
using System.Text;
using System.Text.RegularExpressions;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;

namespace ClusterPanel.Builder.Parts;

/// <summary>Finds the newest published patch of a part's line, among the tags of its project.</summary>
/// <param name="downloader">It should give up soon, because a build can do without the tags.</param>
internal sealed partial class NewestPatches(Mirrors mirrors, Downloader downloader)
{
    private readonly ConcurrentDictionary<string, Task<byte[]>> _tags = new(StringComparer.Ordinal);

    /// <summary>The patch, or null if the source cannot say.</summary>
    public async Task<Version?> FindAsync(PartLine line, string architecture, CancellationToken cancellationToken)
    {
        try
        {
            var address = mirrors.AddressOf(Upstream.Tags(line));
            var list = await _tags.GetOrAdd(line.Project, name => downloader.ReadAsync(name, address, cancellationToken));
            var released = ReadTags(Encoding.UTF8.GetString(list));
            foreach (var patch in released.Where(tag => line.Has(tag) && tag > line.Oldest).OrderDescending())
            {
                if (await IsPublishedAsync(line.Part, patch.ToString(), architecture, cancellationToken))
                {
                    return patch;
                }
            }

            // A list without this line is outdated, and says nothing about newer patches.
            return released.Exists(line.Has) ? line.Oldest : null;
        }
        catch (SourceException)
        {
            return null;
        }
    }

    /// <summary>Why the sources do not deliver a manifest or one of its images. Null if they do.</summary>
    public async Task<Message?> WhyUnavailableAsync(Part manifest, CancellationToken cancellationToken)
    {
        try
        {
            await RequireAsync(manifest, cancellationToken);
            return null;
        }
        catch (SourceException e)
        {
            return e.Reason;
        }
        catch (FormatException e)
        {
            return BuilderMessages.ManifestInvalid(manifest.Source, e.Reason);
        }
    }

    /// <summary>The tags of releases in git's list of references. It leaves out pre-releases.</summary>
    internal static List<Version> ReadTags(string references) =>
        [.. TagPattern().Matches(references).Select(match => Version.Parse(match.Groups[1].Value))];

    // A project tags a release hours before it has built its files and images.
    private async Task<bool> IsPublishedAsync(string name, string version, string architecture, CancellationToken cancellationToken)
    {
        try
        {
            if (name == BuildRequest.Traefik)
            {
                await RequireImagesAsync([Upstream.TraefikImage(version)], cancellationToken);
                return true;
            }

            var part = Upstream.File(name, version, architecture);
            var text = await RequireAsync(part, cancellationToken);
            return part.IsManifest || ChecksumFile.Find(text, Path.GetFileName(part.Source)) is not null;
        }
        catch (Exception e) when (e is SourceException { IsMissing: true } or FormatException)
        {
            return false;
        }
    }

    // Returns the manifest, or the checksums of another part.
    private async Task<string> RequireAsync(Part part, CancellationToken cancellationToken)
    {
        var address = mirrors.AddressOf(part.ChecksumUrl ?? part.Source);
        var text = Encoding.UTF8.GetString(await downloader.ReadAsync($"{part.Name} {part.Version}", address, cancellationToken));
        await RequireImagesAsync(part.IsManifest ? PackedManifest.Of(part, text).Images : [], cancellationToken);
        return text;
    }

    private async Task RequireImagesAsync(IEnumerable<string> images, CancellationToken cancellationToken)
    {
        foreach (var image in images.Select(ImageReference.Parse).OfType<Part>())
        {
            await downloader.ReadAsync(image.Name, new Repository(image.Name, mirrors).Manifest(image.Sha256), cancellationToken);
        }
    }

    [GeneratedRegex(@"refs/tags/v([0-9]{1,9}\.[0-9]{1,9}\.[0-9]{1,9})(?=[\n\0]|\z)", RegexOptions.CultureInvariant)]
    private static partial Regex TagPattern();
}
