using System.IO.Compression;
using System.Text;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Small archives that would take much memory or time. Making them takes neither.</summary>
public static class Bombs
{
    /// <summary>The header of a tar entry that claims a length. The type L is a long name.</summary>
    public static byte[] Header(string name, long length, char type = '0')
    {
        var header = new byte[512];
        Encoding.ASCII.GetBytes(name).CopyTo(header, 0);
        "0000644\00000000\00000000\0"u8.CopyTo(header.AsSpan(100));
        Encoding.ASCII.GetBytes(Convert.ToString(length, 8).PadLeft(12, '0') + "00000000000").CopyTo(header, 124);
        header[156] = (byte)type;
        "ustar  \0"u8.CopyTo(header.AsSpan(257));
        SetChecksum(header);
        return header;
    }

    /// <summary>Completes a header, because TarReader refuses one with a wrong checksum.</summary>
    public static void SetChecksum(byte[] header)
    {
        header.AsSpan(148, 8).Fill((byte)' ');
        Encoding.ASCII.GetBytes($"{Convert.ToString(header.Sum(b => b), 8).PadLeft(6, '0')}\0 ").CopyTo(header, 148);
    }

    /// <summary>A file and its header.</summary>
    public static byte[] Entry(string name, string text, char type = '0') =>
        [.. Header(name, text.Length, type), .. Encoding.ASCII.GetBytes(text), .. new byte[(512 - (text.Length % 512)) % 512]];

    /// <summary>So many empty files.</summary>
    public static IEnumerable<byte[]> Entries(int count) => Enumerable.Range(0, count).Select(i => Header($"kube/{i}", 0));

    /// <summary>So many empty files whose names have half a MiB.</summary>
    public static IEnumerable<byte[]> LongNames(int count) =>
        Enumerable.Range(0, count).SelectMany(i => new[] { Entry("././@LongLink", i + new string('x', 1 << 19), 'L'), Header("x", 0) });

    /// <summary>An entry of zeros.</summary>
    public static IEnumerable<byte[]> Zeros(string name, int mib, char type = '0') =>
        Enumerable.Repeat(new byte[1 << 20], mib).Prepend(Header(name, (long)mib << 20, type));

    public static byte[] Gzip(IEnumerable<byte[]> blocks)
    {
        using var result = new MemoryStream();
        using (var gzip = new GZipStream(result, new ZLibCompressionOptions { CompressionLevel = 2 }, leaveOpen: true))
        {
            foreach (var block in blocks.Append(new byte[1024]))
            {
                gzip.Write(block);
            }
        }

        return result.ToArray();
    }
}
