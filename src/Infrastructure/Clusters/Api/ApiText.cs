namespace ClusterPanel.Infrastructure.Clusters;

internal static class ApiText
{
    private const int Longest = 400;

    /// <summary>A message of the cluster as a short line of plain characters.</summary>
    public static string Line(string? message) =>
        string.Concat((message ?? "").Take(Longest).Select(c => c is >= ' ' and <= '~' ? c : ' ')).Trim();
}
