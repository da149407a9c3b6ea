using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace ClusterPanel.Builder.Sources;

/// <summary>
/// Blocks downloads from the panel's own server, its link-local network and the metadata services of clouds. Otherwise a package's URL
/// could read what only the panel's server can reach. Private networks are allowed, because package servers are there.
/// </summary>
internal sealed class AddressGuard(IEnumerable<string> allowedServers)
{
    // Metadata services outside the blocked link-local range: Alibaba, Azure and Oracle; Amazon and Google over IPv6.
    private static readonly IPAddress[] Metadata =
    [
        .. new[] { "100.100.100.200", "168.63.129.16", "192.0.0.192", "fd00:ec2::254", "fd20:ce::254" }.Select(IPAddress.Parse),
    ];

    private readonly HashSet<string> _allowed = new(allowedServers, StringComparer.OrdinalIgnoreCase);

    /// <summary>True if the settings allow this server, whatever its address is.</summary>
    public bool IsAllowed(string host, int port) => _allowed.Contains(host) || _allowed.Contains($"{host}:{port}");

    /// <summary>True for an address that the panel must not connect to.</summary>
    public static bool IsClosed(IPAddress address)
    {
        var a = Inner(address);
        return IPAddress.IsLoopback(a)
            || IsOwn(a)
            || a.IsIPv6LinkLocal
            || a.IsIPv6Multicast
            || a.Equals(IPAddress.IPv6Any)
            || Metadata.Contains(a)
            || (a.AddressFamily == AddressFamily.InterNetwork && a.GetAddressBytes() is [0 or 127 or >= 224, ..] or [169, 254, ..]);
    }

    private static bool IsOwn(IPAddress address) =>
        NetworkInterface.GetAllNetworkInterfaces().Any(n => n.GetIPProperties().UnicastAddresses.Any(u => u.Address.Equals(address)));

    public static SourceException Refusal(string host, int port) =>
        new(BuilderMessages.AddressLocal(host, port), passes: false) { IsBlocked = true };

    // IPv6 can contain an IPv4 address: mapped, compatible, translated (RFC 6052) or 6to4.
    private static IPAddress Inner(IPAddress address)
    {
        if (address.AddressFamily != AddressFamily.InterNetworkV6)
        {
            return address;
        }

        var bytes = address.GetAddressBytes();
        return address.IsIPv4MappedToIPv6 ? address.MapToIPv4()
            : bytes is [0, 0x64, 0xff, 0x9b, 0, 0, 0, 0, 0, 0, 0, 0, ..]
            || (bytes.AsSpan(0, 12).IndexOfAnyExcept((byte)0) < 0 && bytes[12] != 0)
                ? new IPAddress(bytes.AsSpan(12))
            : bytes is [0x20, 0x02, ..] ? new IPAddress(bytes.AsSpan(2, 4))
            : address;
    }
}
