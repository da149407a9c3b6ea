namespace ClusterPanel.Infrastructure.Clusters;

internal static class ApiText
{
    private const int Longest = 400;

    /// <summary>A message of the cluster as a short line of plain characters.</summary>
    public static string Line(string? message)
    {
        var line = string.Concat((message ?? "").Take(Longest + 1).Select(c => c is >= ' ' and <= '~' ? c : ' '));

        // Ends with a whole word, because redaction would not know the first half of a secret.
        return (line.Length > Longest ? line[..(line.LastIndexOf(' ') + 1)] : line).Trim();
    }
}
