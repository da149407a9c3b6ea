using System.Globalization;
using System.Net;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Hosts;

/// <summary>Ranges of IPv4 addresses such as <c>10.0.0.11-10.0.0.15</c> or <c>10.0.0.11-15</c>, as Sealos accepts them.</summary>
internal static class AddressRange
{
    /// <summary>Parses a range.</summary>
    /// <returns>Its addresses in order, or null if the text is not a range.</returns>
    /// <exception cref="FormatException">
    /// The range ends before it starts, or has more than <see cref="HostList.MaxHosts"/> addresses.
    /// </exception>
    public static IReadOnlyList<string>? Parse(string text)
    {
        var dash = text.IndexOf('-', StringComparison.Ordinal);
        if (dash < 0 || !Ipv4Networks.IsIPv4(text[..dash]))
        {
            return null;
        }

        var (from, end) = (text[..dash], text[(dash + 1)..]);
        if (byte.TryParse(end, NumberStyles.None, CultureInfo.InvariantCulture, out var last))
        {
            end = string.Create(CultureInfo.InvariantCulture, $"{from[..from.LastIndexOf('.')]}.{last}");
        }

        if (!Ipv4Networks.IsIPv4(end))
        {
            throw new MalformedException(HostsMessages.RangeEndInvalid(text));
        }

        var (first, count) = (Number(from), (long)Number(end) - Number(from) + 1);
        return count is > 0 and <= HostList.MaxHosts
            ? [.. Enumerable.Range(0, (int)count).Select(i => Text(first + (uint)i))]
            : throw new MalformedException(
                count <= 0 ? HostsMessages.RangeReversed(text) : HostsMessages.RangeTooLong(text, count, HostList.MaxHosts)
            );
    }

    private static uint Number(string address) =>
        System.Buffers.Binary.BinaryPrimitives.ReadUInt32BigEndian(IPAddress.Parse(address).GetAddressBytes());

    private static string Text(uint number)
    {
        var bytes = new byte[4];
        System.Buffers.Binary.BinaryPrimitives.WriteUInt32BigEndian(bytes, number);
        return new IPAddress(bytes).ToString();
    }
}
