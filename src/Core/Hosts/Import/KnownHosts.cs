using System.IO.Enumeration;
using System.Security.Cryptography;
using System.Text;

namespace ClusterPanel.Core.Hosts;

/// <summary>The host keys of a <c>known_hosts</c> file of OpenSSH, or of the output of <c>ssh-keyscan</c> (sshd(8)).</summary>
public sealed class KnownHosts
{
    private const int MaxLength = 1024 * 1024;

    // In this order, because hosts usually have one key of each type.
    private static readonly string[] Algorithms =
    [
        "ssh-ed25519",
        "ecdsa-sha2-nistp256",
        "ecdsa-sha2-nistp384",
        "ecdsa-sha2-nistp521",
        "ssh-rsa",
    ];

    private static readonly char[] Blanks = [' ', '\t'];

    private readonly List<(string[] Names, HostKey Key)> _lines = [];
    private readonly HashSet<HostKey> _revoked = [];

    private KnownHosts() { }

    /// <summary>Parses a text. Like OpenSSH, ignores lines that it does not understand.</summary>
    /// <exception cref="InvalidInputException">Field "knownHosts" has no host key, or is too long.</exception>
    public static KnownHosts Parse(string text)
    {
        if (text.Length > MaxLength)
        {
            throw new InvalidInputException("knownHosts", HostsMessages.KnownHostsTooLong(MaxLength));
        }

        var known = new KnownHosts();
        foreach (var line in text.TrimStart('\uFEFF').ReplaceLineEndings("\n").Split('\n'))
        {
            known.Add(line.Split(Blanks, StringSplitOptions.RemoveEmptyEntries));
        }

        return known._lines.Count > 0 ? known : throw new InvalidInputException("knownHosts", HostsMessages.KnownHostsEmpty);
    }

    /// <summary>
    /// The keys of a host that the panel supports, the preferred one first. The panel's address of the host decides, and its name in the
    /// inventory only if no line has that address.
    /// </summary>
    public IReadOnlyList<HostKey> KeysOf(Host host) =>
        KeysOf(host.Address, host.Port) is { Count: > 0 } keys ? keys : KeysOf(host.Name, host.Port);

    /// <summary>True if the file marks the key as revoked.</summary>
    public bool IsRevoked(HostKey key) => _revoked.Contains(key);

    private List<HostKey> KeysOf(string name, int port)
    {
        var wanted = port == 22 ? name.ToLowerInvariant() : $"[{name.ToLowerInvariant()}]:{port}";
        return
        [
            .. _lines
                .Where(l => Algorithms.Contains(l.Key.Algorithm) && !IsRevoked(l.Key) && Matches(l.Names, wanted))
                .Select(l => l.Key)
                .Distinct()
                .OrderBy(k => Array.IndexOf(Algorithms, k.Algorithm)),
        ];
    }

    private void Add(string[] words)
    {
        var marker = words is [['@', ..], ..] ? words[0] : null;
        if (
            words[(marker is null ? 0 : 1)..] is not [var names, var type, var key, ..]
            || names.StartsWith('#')
            || Read(type, key) is not { } read
        )
        {
            return;
        }

        if (marker == "@revoked")
        {
            _revoked.Add(read);
        }
        else if (marker is null)
        {
            _lines.Add((names.Split(','), read));
        }
    }

    private static HostKey? Read(string type, string key)
    {
        var blob = new byte[key.Length];
        return
            Convert.TryFromBase64String(key, blob, out var length)
            && length > sizeof(uint)
            && HostKey.Read(blob[..length]) is { } read
            && read.Algorithm == type
            ? read
            : null;
    }

    private static bool Matches(string[] names, string wanted) =>
        names.Any(n => n is not ['!', ..] && IsName(n, wanted)) && !names.Any(n => n is ['!', .. var excluded] && IsName(excluded, wanted));

    private static bool IsName(string pattern, string wanted) =>
        pattern.StartsWith("|1|", StringComparison.Ordinal)
            ? IsHash(pattern.Split('|'), wanted)
            : FileSystemName.MatchesSimpleExpression(pattern, wanted, ignoreCase: true);

    // HashKnownHosts: |1|base64 of the salt|base64 of the HMAC.
    private static bool IsHash(string[] parts, string wanted)
    {
        var (salt, expected) = (new byte[64], new byte[64]);
        if (
            parts.Length != 4
            || !Convert.TryFromBase64String(parts[2], salt, out var saltLength)
            || !Convert.TryFromBase64String(parts[3], expected, out var length)
        )
        {
            return false;
        }

#pragma warning disable CA5350 // OpenSSH hides names with nothing else.
        var hash = HMACSHA1.HashData(salt.AsSpan(0, saltLength), Encoding.UTF8.GetBytes(wanted));
#pragma warning restore CA5350
        return hash.AsSpan().SequenceEqual(expected.AsSpan(0, length));
    }
}
