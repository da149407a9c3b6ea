using System.Formats.Tar;
using System.Text.RegularExpressions;
using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Reads the container runtime's own archive inside a package, which hosts unpack as root.</summary>
internal static partial class RuntimeArchive
{
    private const int MaxEntries = ArchiveLimits.RuntimeEntries;

    // Docker's archive also contains containerd.
    private static readonly string[] Daemons = ["usr/local/bin/containerd", "docker/dockerd"];

    // Of containerd's releases. Docker's have none.
    private const string VersionFile = "opt/containerd/cluster/version";

    /// <summary>Reads the runtime's daemon. Error messages call the archive <paramref name="name"/>.</summary>
    /// <exception cref="PackageProblemException">The archive cannot be used. The message says why.</exception>
    public static ProgramFile ReadDaemon(Stream stream, string name, CancellationToken cancellationToken)
    {
        using var content = new GzipContent(stream, name, cancellationToken);
        using var tar = new TarReader(content, leaveOpen: true);
        ProgramFile? daemon = null;
        string? version = null;
        for (var entries = 1; tar.GetNextEntry() is { } entry; entries++)
        {
            if (entries > MaxEntries)
            {
                throw new PackageProblemException(PackageFileMessages.TooManyRuntimeFiles(name, MaxEntries));
            }

            if (entry.EntryType == TarEntryType.GlobalExtendedAttributes)
            {
                continue;
            }

            var file = EntryName.Clean(entry.Name, name);
            if (entry.EntryType is TarEntryType.SymbolicLink or TarEntryType.HardLink)
            {
                EntryName.Follow(file, entry.LinkName, entry.EntryType == TarEntryType.HardLink, name);
            }
            else if (entry.DataStream is { } data && Daemons.Contains(file))
            {
                daemon = ProgramFile.Read(data, withVersions: false);
            }
            else if (entry.DataStream is { } text && file == VersionFile)
            {
                version = Version().Match(EntryText.Read(text, entry.Length) ?? "") is { Success: true } stated
                    ? stated.Groups[1].Value
                    : null;
            }

            // TarReader would also skip the rest, but in small steps.
            entry.DataStream?.CopyTo(Stream.Null, GzipContent.BufferSize);
        }

        content.Finish();
        return daemon is null
            ? throw new PackageProblemException(PackageFileMessages.RuntimeArchiveEmpty(name, ListMessages.Or(Daemons)))
            : daemon with
            {
                ArchiveVersion = version,
            };
    }

    [GeneratedRegex(@"CONTAINERD_VERSION:\s*['""]?v?(\d+\.\d+\.\d+)", RegexOptions.CultureInvariant)]
    private static partial Regex Version();
}
