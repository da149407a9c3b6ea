using System.Buffers.Binary;
using System.Numerics;
using System.Text;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Etcd;

public sealed class EtcdWalTests : IDisposable
{
    private const int Entry = 2,
        State = 3;
    private readonly string _file = Path.GetTempFileName();
    private readonly MemoryStream _log = new();
    private uint _crc = 0x12345678;

    public void Dispose()
    {
        File.Delete(_file);
        _log.Dispose();
    }

    // From etcd 3.7 on, usual entries have no type.
    [Theory]
    [InlineData("awk", true)]
    [InlineData("awk", false)]
    [InlineData("busybox awk", true)]
    [InlineData("busybox awk", false)]
    public async Task CommitAll_EntriesAfterTheCommitIndex_AreCommittedByARecordThatEtcdAccepts(string awk, bool hasTypes)
    {
        byte[] type = hasTypes ? [8, 0] : [];
        Append(4, []);
        Append(1, "metadata"u8.ToArray());
        for (ulong index = 298; index <= 301; index++)
        {
            // Entries of every length, because of the padding. The last state covers all but the last entry.
            Append(Entry, [.. type, 16, 3, 24, .. Varint(index), 34, .. Varint(200 + index), .. new byte[200 + index]]);
            Append(State, [8, 3, 16, .. Varint(0xfedcba9876543210), 24, .. Varint(index - 1)]);
        }

        var before = _log.ToArray();
        Append(State, [8, 3, 16, .. Varint(0xfedcba9876543210), 24, .. Varint(301)]);

        Assert.Equal(_log.ToArray(), await CommitAllAsync(before, awk));
        Assert.Equal(_log.ToArray(), await CommitAllAsync(_log.ToArray(), awk));
    }

    [Fact]
    public async Task CommitAll_FileOfAnotherFormat_IsNotChanged()
    {
        var text = Encoding.ASCII.GetBytes(string.Concat(Enumerable.Repeat("{\"i\":7,\"o\":\"put\"}\n", 52)));

        Assert.Equal(text, await CommitAllAsync(text, "awk"));
    }

    private static byte[] Varint(ulong value)
    {
        var bytes = new List<byte>();
        for (; value >= 128; value >>= 7)
        {
            bytes.Add((byte)(value | 128));
        }

        return [.. bytes, (byte)value];
    }

    // Like etcd's encoder: the checksum continues from record to record.
    private void Append(byte type, byte[] data)
    {
        _crc = ~data.Aggregate(~_crc, BitOperations.Crc32C);
        byte[] record =
        [
            8,
            type,
            16,
            .. Varint(_crc),
            .. data.Length == 0 ? Array.Empty<byte>() : [26, .. Varint((ulong)data.Length), .. data],
        ];
        var padding = (8 - record.Length % 8) % 8;
        var length = new byte[8];
        BinaryPrimitives.WriteInt64LittleEndian(length, record.Length);
        length[7] = (byte)(padding == 0 ? 0 : 128 | padding);
        _log.Write([.. length, .. record, .. new byte[padding]]);
    }

    // The file has the size that etcd allocates, and is empty after the last record.
    private async Task<byte[]> CommitAllAsync(byte[] log, string awk)
    {
        Tool.Require(awk.Split(' ')[0]);
        await File.WriteAllBytesAsync(_file, [.. log, .. new byte[4096]], TestContext.Current.CancellationToken);
        var result = await Tool.RunAsync(
            "sh",
            ["-eu"],
            Encoding.UTF8.GetBytes($"awk() {{ command {awk} \"$@\"; }}\n{ShellScript.Text("commit-all-function")}\ncommit_all '{_file}'\n")
        );
        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        var bytes = await File.ReadAllBytesAsync(_file, TestContext.Current.CancellationToken);
        return bytes[..(Array.FindLastIndex(bytes, b => b != 0) / 8 * 8 + 8)];
    }
}
