using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Networking;

/// <summary>DNS names as Kubernetes accepts them: in lowercase (RFC 1123).</summary>
public static partial class DnsName
{
    private const int MaxLength = 253;

    /// <summary>True for the name of a server. One whose last label has only digits would be parsed as an address.</summary>
    public static bool IsServer(string name) => IsDomain(name) && !name[(name.LastIndexOf('.') + 1)..].All(char.IsAsciiDigit);

    /// <summary>True for a domain that contains names of servers.</summary>
    public static bool IsDomain(string name) => name.Length <= MaxLength && Pattern().IsMatch(name);

    /// <summary>True if a certificate for one name is valid for the other. A wildcard replaces one label (RFC 6125 §6.4.3).</summary>
    /// <param name="certified">The name in the certificate, such as <c>*.example.org</c>.</param>
    /// <param name="name">The other name.</param>
    public static bool Covers(string certified, string name) =>
        certified.StartsWith("*.", StringComparison.Ordinal)
            ? name.IndexOf('.', StringComparison.Ordinal) is > 0 and var dot && name[dot..] == certified[1..]
            : name == certified;

    [GeneratedRegex(@"^[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?(?:\.[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?)*\z", RegexOptions.CultureInvariant)]
    private static partial Regex Pattern();
}
