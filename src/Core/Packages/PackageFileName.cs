namespace ClusterPanel.Core.Packages;

/// <summary>Makes file names from users and servers safe.</summary>
public static class PackageFileName
{
    private const int MaxLength = 120;

    /// <summary>
    /// The last part of a path as a name that is valid on every disk, in shells and in logs. Null if no character is left.
    /// </summary>
    public static string? Of(string path)
    {
        var last = path[(path.LastIndexOfAny(['/', '\\']) + 1)..];
        var safe = string.Concat(last.Select(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '+' or '-' ? c : '-'))
            .TrimStart('.', '-');
        return safe.Length == 0 ? null
            : safe.Length <= MaxLength ? safe
            : safe[^MaxLength..].TrimStart('.', '-');
    }
}
