using System.Formats.Tar;
using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Adds up the names and attributes of an archive's entries. Tar limits neither.</summary>
/// <param name="archive">The archive, as the subject of a sentence.</param>
internal sealed class NameBudget(Message archive)
{
    private long _characters;

    /// <exception cref="PackageProblemException">The entries so far exceed <see cref="ArchiveLimits.NamesMiB"/>.</exception>
    public void Count(TarEntry entry)
    {
        var attributes = (entry as PaxTarEntry)?.ExtendedAttributes.Sum(a => (long)a.Key.Length + a.Value.Length) ?? 0;
        _characters += entry.Name.Length + entry.LinkName.Length + attributes;
        if (_characters > ArchiveLimits.NamesMiB << 20)
        {
            throw new PackageProblemException(PackageFileMessages.NamesTooLong(archive, ArchiveLimits.NamesMiB));
        }
    }
}
