using System.Formats.Tar;
using System.IO.Compression;
using System.Text;

namespace ClusterPanel.Tests.Fakes;

/// <summary>The files of an archive in their order. A test can change them before they are packed.</summary>
public sealed class TarFiles
{
    private readonly List<(string Name, Func<TarEntry> Make)> _entries = [];

    public TarFiles With(string name, byte[] content) =>
        With(name, () => new GnuTarEntry(TarEntryType.RegularFile, name) { DataStream = new MemoryStream(content) });

    public TarFiles With(string name, string content) => With(name, Encoding.UTF8.GetBytes(content));

    public TarFiles WithLink(string name, string target, TarEntryType type = TarEntryType.SymbolicLink) =>
        With(name, () => new GnuTarEntry(type, name) { LinkName = target });

    public TarFiles WithFolder(string name) => With(name, () => new GnuTarEntry(TarEntryType.Directory, name));

    /// <summary>Adds an entry, or replaces one with the same name.</summary>
    public TarFiles With(string name, Func<TarEntry> make)
    {
        var at = _entries.FindIndex(e => e.Name == name);
        if (at < 0)
        {
            _entries.Add((name, make));
        }
        else
        {
            _entries[at] = (name, make);
        }

        return this;
    }

    public TarFiles Without(Func<string, bool> which)
    {
        Assert.NotEqual(0, _entries.RemoveAll(e => which(e.Name)));
        return this;
    }

    public TarFiles Without(string name) => Without(n => n == name);

    /// <summary>The same with other names.</summary>
    public TarFiles Renamed(Func<string, string> rename)
    {
        var result = new TarFiles();
        foreach (var (name, make) in _entries)
        {
            result.With(rename(name), () =>
            {
                var entry = make();
                entry.Name = rename(name);
                return entry;
            });
        }

        return result;
    }

    public TarFiles Reversed()
    {
        _entries.Reverse();
        return this;
    }

    public string Find(Func<string, bool> which) => _entries.First(e => which(e.Name)).Name;

    public byte[] Tar()
    {
        var result = new MemoryStream();
        using (var tar = new TarWriter(result, leaveOpen: true))
        {
            foreach (var (_, make) in _entries)
            {
                var entry = make();
                entry.ModificationTime = DateTimeOffset.UnixEpoch;
                tar.WriteEntry(entry);
            }
        }

        return result.ToArray();
    }

    public byte[] TarGz() => Gzip(Tar());

    public static byte[] Gzip(byte[] content, CompressionLevel level = CompressionLevel.Fastest)
    {
        var result = new MemoryStream();
        using (var gzip = new GZipStream(result, level, leaveOpen: true))
        {
            gzip.Write(content);
        }

        return result.ToArray();
    }
}
