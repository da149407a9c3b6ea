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

        var first = Ipv4Networks.Number(IPAddress.Parse(from));
        var count = (long)Ipv4Networks.Number(IPAddress.Parse(end)) - first + 1;
        return count switch
        {
            <= 0 => throw new MalformedException(HostsMessages.RangeReversed(text)),
            > HostList.MaxHosts => throw new MalformedException(HostsMessages.RangeTooLong(text, count, HostList.MaxHosts)),
            _ => [.. Enumerable.Range(0, (int)count).Select(i => Ipv4Networks.Address(first + (uint)i).ToString())],
        };
    }
}
