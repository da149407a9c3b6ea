using System.Globalization;

namespace ClusterPanel.Core.Hosts;

/// <summary>A word that names hosts: a name, an address or a range, with or without a port.</summary>
/// <param name="Hosts">The names or addresses.</param>
/// <param name="Port">The port of all of them, or null.</param>
public sealed record HostRange(IReadOnlyList<string> Hosts, int? Port)
{
    /// <summary>Reads <c>web[1-3]</c>, <c>10.0.0.1:2222</c>, <c>10.0.0.1-3:2222</c> or <c>10.0.0.1:2222-10.0.0.3:2222</c>.</summary>
    /// <exception cref="FormatException">The range is invalid.</exception>
    public static HostRange Parse(string word)
    {
        int? port = int.TryParse(word[(word.LastIndexOf(':') + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
        var bare = word.Replace($":{port}-", "-", StringComparison.Ordinal).Split(':');

        // An IPv6 address has more colons.
        (var text, port) = port is not null && bare.Length == 2 ? (bare[0], port) : (word, null);
        return new(AddressRange.Parse(text) ?? NumberRange.Expand(text), port);
    }
}
