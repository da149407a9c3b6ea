using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Follows the lists and manifests of an archive's images, within <see cref="ArchiveLimits"/>.</summary>
/// <param name="archive">The archive, as the subject of a sentence.</param>
/// <param name="read">Returns a file's document, or null. Archives lack most platforms of a list.</param>
internal sealed class ImageWalk(Message archive, Func<string, ImageDocument?> read, CancellationToken cancellationToken)
{
    private readonly Dictionary<string, ImageDocument?> _documents = [];
    private long _references;

    /// <summary>A list or manifest, and all files that it leads to.</summary>
    /// <exception cref="PackageProblemException">The images so far exceed a limit.</exception>
    public List<(string Name, bool IsConfiguration)> FilesOf(string root)
    {
        List<(string Name, bool IsConfiguration)> files = [];
        HashSet<string> visited = [];
        Follow(root, depth: 0);
        return files;

        void Follow(string file, int depth)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (!visited.Add(file) || Document(file) is not { } document)
            {
                return;
            }

            if (depth > ArchiveLimits.NestedLists)
            {
                throw new PackageProblemException(PackageFileMessages.ListsTooDeep(archive, ArchiveLimits.NestedLists));
            }

            _references += document.Children.Count + document.Parts.Count;
            if (_references > ArchiveLimits.References)
            {
                throw new PackageProblemException(PackageFileMessages.TooManyReferences(archive, ArchiveLimits.References));
            }

            files.Add((file, false));
            foreach (var child in document.Children)
            {
                Follow(child.File, depth + 1);
            }

            files.AddRange(document.Parts.Select((part, i) => (part.File, i == 0)));
        }
    }

    private ImageDocument? Document(string file)
    {
        if (!_documents.TryGetValue(file, out var document))
        {
            document = _documents[file] = read(file);
        }

        return document;
    }
}
