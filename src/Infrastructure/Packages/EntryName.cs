using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Checks names inside an archive, which are untrusted.</summary>
internal static class EntryName
{
    /// <summary>Removes "./" and a trailing slash. The result for the root is "".</summary>
    /// <param name="name">The name in the archive.</param>
    /// <param name="archive">The archive, as the subject of a sentence.</param>
    /// <exception cref="PackageProblemException">The name points, or could point, outside the archive.</exception>
    public static string Clean(string name, Message archive)
    {
        if (name.StartsWith('/'))
        {
            throw new PackageProblemException(PackageFileMessages.AbsolutePath(archive, Shown(name)));
        }

        if (name.Any(char.IsControl) || name.Contains('\\'))
        {
            throw new PackageProblemException(PackageFileMessages.NameNotPlain(archive, Shown(name)));
        }

        var parts = Parts(name).ToArray();
        return parts.Contains("..")
            ? throw new PackageProblemException(PackageFileMessages.ParentPath(archive, Shown(name)))
            : string.Join('/', parts);
    }

    /// <summary>Resolves the target of a link, relative to the archive's root.</summary>
    /// <param name="name">Clean name of the link.</param>
    /// <param name="target">The target, relative to the link's folder, or to the root for a hard link.</param>
    /// <param name="hard">True for a hard link.</param>
    /// <param name="archive">The archive, as the subject of a sentence.</param>
    /// <param name="floor">The number of top-level folders that a symbolic link must not leave.</param>
    /// <exception cref="PackageProblemException">The link points outside the archive.</exception>
    public static string Follow(string name, string target, bool hard, Message archive, int floor = 0)
    {
        var path = hard ? [] : name.Split('/')[..^1].ToList();
        foreach (var part in Parts(target))
        {
            if (part != "..")
            {
                path.Add(part);
            }
            else if (path.Count > (hard ? 0 : floor))
            {
                path.RemoveAt(path.Count - 1);
            }
            else
            {
                throw Outside();
            }
        }

        return target.StartsWith('/') || target.Any(char.IsControl) ? throw Outside() : string.Join('/', path);

        PackageProblemException Outside() => new(PackageFileMessages.LinkLeadsOutside(archive, Shown(name), Shown(target)));
    }

    private static IEnumerable<string> Parts(string path) => path.Split('/', StringSplitOptions.RemoveEmptyEntries).Where(p => p != ".");

    private static string Shown(string text) => new([.. text.Select(c => char.IsControl(c) ? '?' : c).Take(120)]);
}
