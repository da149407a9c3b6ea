namespace ClusterPanel.Core.Hosts;

/// <summary>How <c>delete-functions.sh</c> refuses a folder with a mount in it.</summary>
internal static class StillMounted
{
    public const int ExitCode = 83;

    private const string Prefix = "still mounted: ";

    /// <summary>The mount that the last lines of a script name.</summary>
    public static string PathIn(IEnumerable<string> lines) =>
        lines.LastOrDefault(l => l.StartsWith(Prefix, StringComparison.Ordinal))?[Prefix.Length..] ?? "?";
}
