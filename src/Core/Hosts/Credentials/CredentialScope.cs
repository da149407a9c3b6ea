using System.Globalization;
using System.Net;

namespace ClusterPanel.Core.Hosts;

/// <summary>
/// The hosts that may use a credential. Without this limit, users could obtain a stored password by adding a host of their own. A scope
/// contains addresses, networks (<c>10.0.0.0/24</c>) and DNS names (<c>web1.example.org</c>, <c>*.example.org</c>). Every user of a host
/// can listen on ports from 1024, so the scope must name such a port: <c>10.0.0.0/24:2222</c>, <c>[fd00::/64]:2222</c>.
/// </summary>
public sealed record CredentialScope
{
    private const int MaxTextLength = 64 * 1024;
    private const int FirstUnprivilegedPort = 1024;
    private const string Separator = ", ";

    private CredentialScope(string text) => Text = text;

    /// <summary>The empty scope. New hosts then need an administrator or the secret.</summary>
    public static CredentialScope None { get; } = new("");

    /// <summary>The scope as users write it, separated by commas.</summary>
    public string Text { get; }

    /// <summary>The addresses, networks and names of the scope.</summary>
    public IReadOnlyList<string> Places => Text.Split(Separator, StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Parses typed text, separated by commas, semicolons, blanks or line breaks.</summary>
    /// <exception cref="InvalidInputException">Field "scope" is invalid.</exception>
    public static CredentialScope Parse(string text)
    {
        if (text.Length > MaxTextLength)
        {
            throw new InvalidInputException("scope", HostsMessages.ScopeTooLong(MaxTextLength));
        }

        var places = text.Split([',', ';', ' ', '\t', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
        return places.FirstOrDefault(p => Place.Read(p) is null) is { } wrong
            ? throw new InvalidInputException("scope", HostsMessages.ScopePlaceInvalid(wrong))
            : Of(places);
    }

    /// <summary>Restores a scope from its stored <see cref="Text"/>.</summary>
    public static CredentialScope Stored(string text) => new(text);

    /// <summary>This scope, extended by single hosts that it does not cover. Their networks can contain machines of other owners.</summary>
    public CredentialScope With(IEnumerable<(string Address, int Port)> hosts) =>
        Of([.. Places, .. hosts.Where(h => !Covers(h.Address, h.Port)).Select(h => Write(h.Address, h.Port))]);

    /// <summary>True if a host with this address and port may use the credential.</summary>
    public bool Covers(string address, int port) =>
        Places
            .Select(Place.Read)
            .Any(p => p is not null && (p.Port == port || (p.Port is null && port < FirstUnprivilegedPort)) && p.Matches(address));

    private static CredentialScope Of(IEnumerable<string> places) =>
        new(string.Join(Separator, places.Distinct(StringComparer.OrdinalIgnoreCase)));

    private static string Write(string address, int port) =>
        port < FirstUnprivilegedPort
            ? address
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{(address.Contains(':', StringComparison.Ordinal) ? $"[{address}]" : address)}:{port}"
            );

    private sealed record Place(string? Name, IPNetwork Network, int? Port)
    {
        public static Place? Read(string text)
        {
            var (where, port) = (text, (string?)null);
            if (text is ['[', ..] && text.LastIndexOf("]:", StringComparison.Ordinal) is > 0 and var close)
            {
                (where, port) = (text[1..close], text[(close + 2)..]);
            }
            else if (text.AsSpan().Count(':') == 1)
            {
                (where, port) = (
                    text[..text.IndexOf(':', StringComparison.Ordinal)],
                    text[(text.IndexOf(':', StringComparison.Ordinal) + 1)..]
                );
            }

            var number = 0;
            if (
                port is not null
                && (!int.TryParse(port, NumberStyles.None, CultureInfo.InvariantCulture, out number) || number is < 1 or > 65535)
            )
            {
                return null;
            }

            return ReadWhere(where) is { } place ? place with { Port = port is null ? null : number } : null;
        }

        public static IPNetwork NetworkOf(IPAddress ip, int prefix)
        {
            var bytes = ip.GetAddressBytes();
            for (var i = 0; i < bytes.Length; i++)
            {
                bytes[i] &= (byte)(0xff00 >> Math.Clamp(prefix - (i * 8), 0, 8));
            }

            return new IPNetwork(new IPAddress(bytes), prefix);
        }

        public bool Matches(string address) =>
            Name is null ? IPAddress.TryParse(address, out var ip) && Network.Contains(ip)
            : Name is ['*', .. var end] ? address.Length > end.Length && address.EndsWith(end, StringComparison.OrdinalIgnoreCase)
            : address.Equals(Name, StringComparison.OrdinalIgnoreCase);

        private static Place? ReadWhere(string where)
        {
            var slash = where.IndexOf('/', StringComparison.Ordinal);
            var address = slash < 0 ? where : where[..slash];
            if (!HostRules.IsAddress(address.StartsWith("*.", StringComparison.Ordinal) && slash < 0 ? address[2..] : address))
            {
                return null;
            }

            if (!IPAddress.TryParse(address, out var ip))
            {
                return slash < 0 ? new Place(address, default, null) : null;
            }

            var addressBits = ip.GetAddressBytes().Length * 8;
            return slash < 0 ? new Place(null, new IPNetwork(ip, addressBits), null)
                : int.TryParse(where[(slash + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var prefix)
                && prefix <= addressBits
                    ? new Place(null, NetworkOf(ip, prefix), null)
                : null;
        }
    }
}
