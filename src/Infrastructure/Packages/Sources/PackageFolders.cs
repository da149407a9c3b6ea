using ClusterPanel.Core;
using ClusterPanel.Core.Packages;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Packages.Sources;

/// <inheritdoc/>
internal sealed class PackageFolders(IOptions<PanelOptions> options) : IPackageFolders
{
    // A folder with more files is not one for packages.
    private const int MaxFiles = 100;

    public IReadOnlyList<string> FindAt(string path)
    {
        if (!Directory.Exists(path))
        {
            return [path];
        }

        try
        {
            var found = Directory
                .EnumerateFiles(path, "kube*")
                .Where(f => f.EndsWith(".gz", StringComparison.Ordinal) || f.EndsWith(".tgz", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
                .Take(MaxFiles)
                .ToList();
            return found.Count > 0
                ? found
                : throw new InvalidInputException("path", PackageFileMessages.DirectoryEmpty(path, HiddenDirectories.Hint(path)));
        }
        catch (Exception e) when (e is UnauthorizedAccessException or IOException)
        {
            throw new InvalidInputException("path", PackageFileMessages.DirectoryForbidden(path, HiddenDirectories.Hint(path)));
        }
    }

    public bool DeleteOwn(string path)
    {
        // Each received package has a folder of its own in the package directory.
        var folder = Path.GetDirectoryName(path);
        if (
            Path.GetDirectoryName(folder) != options.Value.EffectivePackageDirectory
            || !Guid.TryParseExact(Path.GetFileName(folder), "N", out _)
            || !Directory.Exists(folder)
        )
        {
            return false;
        }

        Directory.Delete(folder, recursive: true);
        return true;
    }
}
