using System.Security.Cryptography;
using System.Text;

namespace ClusterPanel.Core.Backups;

/// <summary>The passphrase of backups: 160 random bits, in a form that survives paper and a telephone.</summary>
public static class RecoveryKey
{
    // Crockford's Base32, which has no letters that look like digits.
    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private const int Length = 32;

    /// <summary>Tells keys apart, and reveals nothing about them.</summary>
    public static string Fingerprint(string key) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key)), 0, 4);

    /// <summary>A new key.</summary>
    public static string Create() => Grouped(RandomNumberGenerator.GetString(Alphabet, Length));

    /// <summary>The key as it was created, whatever case, blanks and dashes somebody has typed. Null if it is none.</summary>
    public static string? Read(string? text)
    {
        var characters = (text ?? "").ToUpperInvariant().Where(char.IsLetterOrDigit).Select(Meant).ToList();
        return characters.Count == Length && characters.All(Alphabet.Contains) ? Grouped(characters) : null;
    }

    private static char Meant(char typed) =>
        typed switch
        {
            'O' => '0',
            'I' or 'L' => '1',
            _ => typed,
        };

    private static string Grouped(IEnumerable<char> characters) => string.Join('-', characters.Chunk(4).Select(g => new string(g)));
}
