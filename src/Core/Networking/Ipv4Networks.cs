using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace ClusterPanel.Core.Networking;

/// <summary>Methods for a cluster's IPv4 networks that <see cref="IPNetwork"/> lacks.</summary>
public static class Ipv4Networks
{
    // "This network", loopback, multicast and everything above.
    private static readonly IReadOnlyList<IPNetwork> Reserved = [Parse("0.0.0.0/8"), Parse("127.0.0.0/8"), Parse("224.0.0.0/3")];

    // RFC 1918.
    private static readonly IReadOnlyList<IPNetwork> Private = [Parse("10.0.0.0/8"), Parse("172.16.0.0/12"), Parse("192.168.0.0/16")];

    /// <summary>Parses <c>a.b.c.d/n</c> and no other form. Clears the host bits, as kubeadm does.</summary>
    /// <returns>False if the text is not an IPv4 network.</returns>
    public static bool TryParse(string? text, out IPNetwork network) =>
        IPNetwork.TryParse(text, out network)
        && text?.Split('/') is [var address, var prefix]
        && IsIPv4(address)
        && prefix == network.PrefixLength.ToString(CultureInfo.InvariantCulture);

    /// <summary>Parses text that was checked before.</summary>
    /// <exception cref="FormatException">The text is not an IPv4 network.</exception>
    public static IPNetwork Parse(string text) =>
        TryParse(text, out var network) ? network : throw new MalformedException(NetworkingMessages.NetworkInvalid(text));

    /// <summary>True for an IPv4 address in its usual four-part form.</summary>
    public static bool IsIPv4(string text) =>
        IPAddress.TryParse(text, out var ip) && ip.AddressFamily == AddressFamily.InterNetwork && ip.ToString() == text;

    /// <summary>True for an IPv4 address that no host can have.</summary>
    public static bool IsReserved(string address) => Reserved.Any(r => r.Contains(address));

    /// <summary>True if the network contains an address that no host can have.</summary>
    public static bool HasReserved(this IPNetwork network) => Reserved.Any(r => r.Overlaps(network));

    /// <summary>True if the whole network is for private use, so that nobody else has its addresses on the Internet.</summary>
    public static bool IsPrivate(this IPNetwork network) =>
        Private.Any(p => p.PrefixLength <= network.PrefixLength && p.Contains(network.BaseAddress));

    /// <summary>True if the text is an IPv4 address in the network.</summary>
    public static bool Contains(this IPNetwork network, string address) => IsIPv4(address) && network.Contains(IPAddress.Parse(address));

    /// <summary>True if the networks have an address in common.</summary>
    public static bool Overlaps(this IPNetwork network, IPNetwork other) =>
        network.Contains(other.BaseAddress) || other.Contains(network.BaseAddress);

    /// <summary>
    /// The address at an offset from the network address. 1 is the Service <c>kubernetes</c>, 10 is cluster DNS (kubeadm's GetDNSIP).
    /// </summary>
    public static string AddressAt(this IPNetwork network, int index) => Address(Number(network.BaseAddress) + (uint)index).ToString();

    internal static uint Number(IPAddress address) => BinaryPrimitives.ReadUInt32BigEndian(address.GetAddressBytes());

    internal static IPAddress Address(uint number)
    {
        var bytes = new byte[4];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, number);
        return new(bytes);
    }
}
