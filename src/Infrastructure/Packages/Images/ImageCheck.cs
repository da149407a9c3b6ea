using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Follows the images of an archive to their layers, as the container runtime of one architecture does on import.</summary>
internal sealed class ImageCheck(ImageArchive archive, string architecture)
{
    private readonly string _platform = "linux/" + architecture;
    private readonly HashSet<string> _others = new(StringComparer.Ordinal);
    private int _matching;

    /// <summary>Irregularities that do not prevent the use of the package.</summary>
    public List<Message> Notes { get; } = [];

    /// <summary>The other architectures that images have stated to <see cref="Names"/>.</summary>
    public IReadOnlySet<string> OtherArchitectures => _others;

    /// <summary>Full names of all images, sorted.</summary>
    /// <exception cref="PackageProblemException">An image cannot be imported. The message names it and what is missing.</exception>
    public IReadOnlyList<string> Names()
    {
        // Programs prefer an index to manifest.json: its names are complete, and it lists platforms.
        var named = archive.FromIndex.Where(i => i.Name is not null).ToList();
        var names = (named.Count > 0 ? named.Select(FromIndex) : archive.FromDocker.SelectMany(FromDocker))
            .Distinct()
            .Order(StringComparer.Ordinal)
            .ToList();
        if (names.Count == 0)
        {
            throw new PackageProblemException(PackageFileMessages.NoImages(archive.Title));
        }

        if (_matching == 0 && _others.Count > 0)
        {
            throw new PackageProblemException(PackageFileMessages.ImagesOfOtherArchitecture(architecture, Others()));
        }

        if (_others.Count > 0)
        {
            Notes.Add(PackageFileMessages.SomeImagesOfOtherArchitecture(Others()));
        }

        return names;
    }

    private Message Others() => ListMessages.And(_others.Order(StringComparer.Ordinal));

    private IEnumerable<string> FromDocker((IReadOnlyList<string> Names, IReadOnlyList<ImageReference> Parts) image)
    {
        CheckParts(image.Names.Count > 0 ? image.Names[0] : PackageFileMessages.UnnamedImage, image.Parts);
        return image.Names.Select(ImageName.Full);
    }

    private string FromIndex(ImageReference image)
    {
        Follow(image.Name!, image, 0);
        return ImageName.Full(image.Name!);
    }

    private void Follow(string name, ImageReference reference, int depth)
    {
        Require(name, reference, PackageFileMessages.ImageManifest);
        var document = archive.Document(reference.File);
        if (document is null || depth > ArchiveLimits.NestedLists)
        {
            throw new PackageProblemException(PackageFileMessages.ImageManifestInvalid(reference.File, archive.Title, name));
        }

        if (document.Children.Count == 0)
        {
            CheckParts(name, document.Parts);
            return;
        }

        // Lists name many platforms, but archives contain only some of them. The panel's must be there.
        var present = document.Children.Where(c => archive.Length(c.File) is not null).ToList();
        if (present.Find(c => c.Platform == _platform || c.Platform is null) is not { } match)
        {
            var found =
                present.Count > 0
                    ? PackageFileMessages.ForPlatforms(present.Select(c => c.Platform).Distinct())
                    : PackageFileMessages.OnlyPlatformList;
            throw new PackageProblemException(PackageFileMessages.ImageLacksPlatform(name, archive.Title, found, _platform));
        }

        _matching += match.Platform == _platform ? 1 : 0;
        Follow(name, match, depth + 1);
    }

    private void CheckParts(Message name, IReadOnlyList<ImageReference> parts)
    {
        foreach (var (part, i) in parts.Select((p, i) => (p, i)))
        {
            Require(name, part, i == 0 ? PackageFileMessages.ImageConfiguration : PackageFileMessages.ImageLayer);
        }

        var stated = parts.Count > 0 ? archive.Document(parts[0].File)?.Architecture : null;
        if (stated == architecture)
        {
            _matching++;
        }
        else if (!string.IsNullOrEmpty(stated))
        {
            _others.Add(stated);
        }
    }

    private void Require(Message image, ImageReference part, Message what)
    {
        var length = archive.Length(part.File);
        if (length is null || (part.Size is { } size && size != length))
        {
            throw new PackageProblemException(
                PackageFileMessages.ImageIncomplete(length is null, archive.Title, part.File, what, image, _platform)
            );
        }
    }
}
