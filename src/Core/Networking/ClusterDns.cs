using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace ClusterPanel.Core.Networking;

/// <summary>Queries a DNS server over TCP (RFC 1035 §4.2.2, RFC 7766), because SSH forwarding transports no UDP.</summary>
public static class ClusterDns
{
    /// <summary>The IPv4 addresses of a name, as the server on a loopback port returns them. Empty if there are none.</summary>
    /// <exception cref="IOException">The server does not respond, or its response is invalid.</exception>
    public static async Task<IReadOnlyList<string>> LookUpAsync(int localPort, string name, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(TimeSpan.FromSeconds(5));
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(IPAddress.Loopback, localPort, timeout.Token);
            await using var stream = client.GetStream();
            await stream.WriteAsync(Question(name), timeout.Token);
            var length = new byte[2];
            await stream.ReadExactlyAsync(length, timeout.Token);
            var answer = new byte[BinaryPrimitives.ReadUInt16BigEndian(length)];
            await stream.ReadExactlyAsync(answer, timeout.Token);
            return Addresses(answer);
        }
        catch (Exception e)
            when (e is SocketException or IOException or ArgumentOutOfRangeException or IndexOutOfRangeException
                || (e is OperationCanceledException && !cancellationToken.IsCancellationRequested)
            )
        {
            throw new IOException(NetworkingMessages.ClusterDnsDown.English, e);
        }
    }

    /// <summary>The IPv4 addresses in a response, which begins after its length.</summary>
    /// <exception cref="IOException">The response is invalid.</exception>
    public static IReadOnlyList<string> Read(ReadOnlyMemory<byte> response)
    {
        try
        {
            return Addresses(response.ToArray());
        }
        catch (Exception e) when (e is ArgumentOutOfRangeException or IndexOutOfRangeException)
        {
            throw new IOException(NetworkingMessages.ClusterDnsDown.English, e);
        }
    }

    internal static byte[] Question(string name)
    {
        var body = new List<byte> { 0x12, 0x34, 0x01, 0x00, 0, 1, 0, 0, 0, 0, 0, 0 };
        foreach (var label in name.TrimEnd('.').Split('.'))
        {
            body.Add((byte)label.Length);
            body.AddRange(Encoding.ASCII.GetBytes(label));
        }

        body.AddRange([0, 0, 1, 0, 1]);
        return [(byte)(body.Count >> 8), (byte)body.Count, .. body];
    }

    internal static IReadOnlyList<string> Addresses(byte[] answer)
    {
        var addresses = new List<string>();
        var answers = BinaryPrimitives.ReadUInt16BigEndian(answer.AsSpan(6));
        var offset = SkipName(answer, 12) + 4;
        for (var i = 0; i < answers; i++)
        {
            offset = SkipName(answer, offset);
            var type = BinaryPrimitives.ReadUInt16BigEndian(answer.AsSpan(offset));
            var length = BinaryPrimitives.ReadUInt16BigEndian(answer.AsSpan(offset + 8));
            if (type == 1 && length == 4)
            {
                addresses.Add(new IPAddress(answer.AsSpan(offset + 10, 4)).ToString());
            }

            offset += 10 + length;
        }

        return addresses;
    }

    // A name ends with a zero label or with a pointer, two bytes that begin with 11 (RFC 1035 §4.1.4).
    private static int SkipName(byte[] message, int offset)
    {
        while (message[offset] != 0)
        {
            if (message[offset] >= 0xC0)
            {
                return offset + 2;
            }

            offset += message[offset] + 1;
        }

        return offset + 1;
    }
}
