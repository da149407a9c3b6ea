using System.Net;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>Rules for the fields of a host.</summary>
public static partial class HostRules
{
    /// <summary>The invalid fields of a host.</summary>
    public static IReadOnlyList<FieldError> Check(NewHost host)
    {
        var errors = new List<FieldError>();
        if (!NamePattern().IsMatch(host.Name))
        {
            errors.Add(new("name", HostsMessages.HostNameInvalid(host.Name)));
        }

        if (!IsAddress(host.Address))
        {
            errors.Add(new("address", HostsMessages.HostAddressInvalid(host.Address)));
        }

        if (host.Port is < 1 or > 65535)
        {
            errors.Add(new("port", HostsMessages.HostPortInvalid));
        }

        if (host.User is not null && !IsUser(host.User))
        {
            errors.Add(new("user", HostsMessages.HostUserInvalid(host.User)));
        }

        return errors;
    }

    /// <summary>True for a user name that Linux accepts: useradd(8), and also dots and capitals, which directory services use.</summary>
    public static bool IsUser(string user) => UserPattern().IsMatch(user);

    /// <summary>True for an IP address in its usual form, and for a DNS name (RFC 1123).</summary>
    public static bool IsAddress(string address) =>
        IPAddress.TryParse(address, out var ip)
            ? address.Contains(':')
                ? ip.AddressFamily == System.Net.Sockets.AddressFamily.InterNetworkV6 && !address.AsSpan().ContainsAny("%[]")
                : ip.ToString() == address
            : address.Length <= 253 && !NumericPattern().IsMatch(address) && DnsPattern().IsMatch(address);

    [GeneratedRegex(@"^[A-Za-z0-9](?:[A-Za-z0-9.-]{0,61}[A-Za-z0-9])?\z", RegexOptions.CultureInvariant)]
    private static partial Regex NamePattern();

    [GeneratedRegex(@"^[A-Za-z_][A-Za-z0-9._-]{0,31}\z", RegexOptions.CultureInvariant)]
    private static partial Regex UserPattern();

    [GeneratedRegex(@"^[0-9.]+\z", RegexOptions.CultureInvariant)]
    private static partial Regex NumericPattern();

    [GeneratedRegex(
        @"^(?:[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?\.)*[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex DnsPattern();
}
