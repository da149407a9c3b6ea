namespace ClusterPanel.Builder.Sources;

/// <summary>A file in the format of <c>sha256sum</c>: lines with a checksum, two spaces and a file name.</summary>
public static class ChecksumFile
{
    private const int MaxLength = 64 * 1024;
    private const int Digits = 64;

    /// <summary>The SHA-256 of a file, or null if it is not listed.</summary>
    public static async Task<string?> ReadAsync(HttpContent content, string fileName, CancellationToken cancellationToken)
    {
        var buffer = new byte[MaxLength];
        await using var stream = await content.ReadAsStreamAsync(cancellationToken);
        var length = await stream.ReadAtLeastAsync(buffer, MaxLength, throwOnEndOfStream: false, cancellationToken);
        return Find(System.Text.Encoding.UTF8.GetString(buffer, 0, length), fileName);
    }

    public static string? Find(string text, string fileName)
    {
        var sums = text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Where(l => l.Length >= Digits && l[..Digits].All(char.IsAsciiHexDigit) && (l.Length == Digits || char.IsWhiteSpace(l[Digits])))
            .ToList();
        var line = sums.Count == 1 ? sums[0] : sums.FirstOrDefault(l => l[Digits..].TrimStart(' ', '*', '\t') == fileName);
        return line?[..Digits].ToLowerInvariant();
    }
}
