using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Records of hosts, as hosts print them.</summary>
internal static class MachineSnapshot
{
    /// <summary>A record with nothing but the machine's ID.</summary>
    public static byte[] Of(string machine) => With(("before/machine", machine + "\n"));

    /// <summary>A record with these files.</summary>
    public static byte[] With(params (string Name, string Text)[] files) =>
        Pack([
            .. files.Select(f => new GnuTarEntry(TarEntryType.RegularFile, f.Name)
            {
                ModificationTime = Samples.Now,
                DataStream = new MemoryStream(Encoding.UTF8.GetBytes(f.Text)),
            }),
        ]);

    public static byte[] Pack(params TarEntry[] entries)
    {
        using var stream = new MemoryStream();
        using (var writer = new TarWriter(new GZipStream(stream, CompressionLevel.Fastest)))
        {
            foreach (var entry in entries)
            {
                writer.WriteEntry(entry);
            }
        }

        return stream.ToArray();
    }

    /// <summary>Compresses an archive that TarWriter would not write.</summary>
    public static byte[] Zip(byte[] tar)
    {
        using var stream = new MemoryStream();
        using (var zip = new GZipStream(stream, CompressionLevel.Fastest))
        {
            zip.Write(tar);
        }

        return stream.ToArray();
    }

    /// <summary>A record of a megabyte or less that unpacks to 600.</summary>
    public static byte[] Bomb { get; } = MakeBomb();

    /// <summary>The output of a host.</summary>
    public static CommandResult Printed(byte[] record) => new(0, "", "") { RawOutput = record };

    /// <summary>Its files with their texts, and links with their targets.</summary>
    public static IReadOnlyDictionary<string, string> Read(byte[] record)
    {
        using var reader = new TarReader(new GZipStream(new MemoryStream(record), CompressionMode.Decompress));
        var found = new Dictionary<string, string>();
        while (reader.GetNextEntry() is { } entry)
        {
            if (entry.EntryType != TarEntryType.Directory)
            {
                found[entry.Name] = entry.DataStream is { } data ? new StreamReader(data).ReadToEnd() : entry.LinkName;
            }
        }

        return found;
    }

    private static byte[] MakeBomb()
    {
        using var stream = new MemoryStream();
        using (var zip = new GZipStream(stream, CompressionLevel.Fastest))
        {
            var zeros = new byte[1024 * 1024];
            for (var i = 0; i < 600; i++)
            {
                zip.Write(zeros);
            }
        }

        return stream.ToArray();
    }
}
