using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// The panel's copy of a host's record. A host could manipulate it, and it is later unpacked on the host as root. Therefore it only grows,
/// and contains only what <see cref="HostSnapshot"/> lists.
/// </summary>
internal sealed class SnapshotArchive
{
    private const string Record = "before",
        Files = Record + "/files",
        Installed = "installed";

    // Lists that steps extend while a host becomes a node.
    private static readonly string[] GrowingLists = ["made", "masked-swap", "guards", "sums"];

    private readonly SortedDictionary<string, Item> _items = new(StringComparer.Ordinal);

    private SnapshotArchive() { }

    /// <summary>Reads the output of <see cref="HostSnapshot.PlanSave"/>. Ignores everything that is not listed.</summary>
    /// <exception cref="InvalidDataException">
    /// The data is not an archive, or too large. The message has no subject and no full stop.
    /// </exception>
    public static SnapshotArchive Read(ReadOnlyMemory<byte> packed)
    {
        var archive = new SnapshotArchive();
        foreach (var (entry, data) in HostArchive.Read(HostArchive.Unpack(packed)))
        {
            var name = entry.Name.TrimEnd('/');
            Item? item = entry.EntryType switch
            {
                TarEntryType.Directory or TarEntryType.SymbolicLink => new(
                    entry.EntryType,
                    entry.LinkName,
                    entry.Mode,
                    entry.ModificationTime,
                    data
                ),
                TarEntryType.RegularFile or TarEntryType.V7RegularFile => new(
                    TarEntryType.RegularFile,
                    "",
                    entry.Mode,
                    entry.ModificationTime,
                    data
                ),
                // A hard link is another name of an existing file.
                TarEntryType.HardLink => archive._items.GetValueOrDefault(entry.LinkName),
                _ => null,
            };
            if (item is not null && IsListed(name, item) && archive.ParentsAreFolders(name))
            {
                archive._items[name] = item;
            }
        }

        foreach (var (list, isOurs) in HostSnapshot.Lists)
        {
            archive.SetLines(list, archive.Lines(list).Where(isOurs));
        }

        return archive;
    }

    /// <summary>
    /// Adds the new entries of a later record. Existing entries stay, because only the first record of a file contains its original state.
    /// </summary>
    public void Add(SnapshotArchive later)
    {
        var existing = Lines("kept").ToHashSet();
        var kept = later.Lines("kept").Where(f => !existing.Contains(f)).ToHashSet();
        SetLines("copied", Lines("copied").Concat(later.Lines("copied").Where(kept.Contains)));
        SetLines("kept", existing.Concat(kept));
        foreach (var list in GrowingLists)
        {
            SetLines(list, Lines(list).Union(later.Lines(list)));
        }

        foreach (var (name, item) in later._items)
        {
            if (
                item.Type == TarEntryType.Directory
                || !name.StartsWith(Files + "/", StringComparison.Ordinal)
                || kept.Contains(name[Files.Length..])
            )
            {
                _items.TryAdd(name, item);
            }
        }
    }

    /// <summary>The archive that <see cref="HostSnapshot.Restore"/> expects.</summary>
    public byte[] Pack()
    {
        using var stream = new MemoryStream();
        using (var writer = new TarWriter(new GZipStream(stream, CompressionLevel.Optimal), TarEntryFormat.Pax))
        {
            foreach (var (name, item) in _items)
            {
                var entry = new PaxTarEntry(item.Type, name) { Mode = item.Mode, ModificationTime = item.Time };
                if (item.Type == TarEntryType.SymbolicLink)
                {
                    entry.LinkName = item.Link;
                }
                else if (item.Type == TarEntryType.RegularFile)
                {
                    entry.DataStream = new MemoryStream(item.Data);
                }

                writer.WriteEntry(entry);
            }
        }

        return stream.ToArray();
    }

    private static bool IsListed(string name, Item item)
    {
        // The record's lists are lines and cannot name such files, and the panel could not read its own archive of them.
        if ((name + item.Link).AsSpan().ContainsAny('\0', '\n'))
        {
            return false;
        }

        if (name.StartsWith(Files + "/", StringComparison.Ordinal))
        {
            var path = name[Files.Length..];
            return item.Type switch
            {
                TarEntryType.Directory => HostSnapshot.IsKept(path) || HostSnapshot.HoldsKept(path),
                TarEntryType.SymbolicLink => item.Link.Length > 0
                    && HostSnapshot.IsKept(path)
                    && HostSnapshot.MayLeadTo(Path.GetFullPath(item.Link, Path.GetDirectoryName(path)!)),
                _ => HostSnapshot.IsKept(path),
            };
        }

        return name is Record or Files or Installed
            ? item.Type == TarEntryType.Directory
            : item.Type == TarEntryType.RegularFile
                && name.Count(c => c == '/') == 1
                && (name.StartsWith(Record + "/", StringComparison.Ordinal) || name.StartsWith(Installed + "/", StringComparison.Ordinal));
    }

    private bool ParentsAreFolders(string name)
    {
        for (var end = name.LastIndexOf('/'); end > 0; end = name.LastIndexOf('/', end - 1))
        {
            if (_items.TryGetValue(name[..end], out var parent) && parent.Type != TarEntryType.Directory)
            {
                return false;
            }
        }

        return true;
    }

    // Paths are bytes on the host and may not be valid UTF-8.
    private string[] Lines(string list) =>
        _items.TryGetValue($"{Record}/{list}", out var item)
            ? Encoding.Latin1.GetString(item.Data).Split('\n', StringSplitOptions.RemoveEmptyEntries)
            : [];

    private void SetLines(string list, IEnumerable<string> lines)
    {
        var text = Encoding.Latin1.GetBytes(string.Concat(lines.Select(l => l + "\n")));
        var name = $"{Record}/{list}";
        if (_items.TryGetValue(name, out var item))
        {
            _items[name] = item with { Data = text };
        }
        else if (text.Length > 0)
        {
            _items[name] = new Item(
                TarEntryType.RegularFile,
                "",
                UnixFileMode.UserRead | UnixFileMode.UserWrite,
                DateTimeOffset.UnixEpoch,
                text
            );
        }
    }

    private sealed record Item(TarEntryType Type, string Link, UnixFileMode Mode, DateTimeOffset Time, byte[] Data);
}
