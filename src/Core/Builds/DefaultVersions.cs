using System.Globalization;

namespace ClusterPanel.Core.Builds;

/// <summary>The table <c>default-versions.tsv</c>. The panel never asks upstream for newer versions, so the table has a date.</summary>
public static class DefaultVersions
{
    private const int MaxAgeDays = 90;

    private static readonly string[][] Lines = ReadLines();

    /// <summary>The day on which upstream had no newer patch of any part.</summary>
    public static DateOnly Date { get; } = DateOnly.Parse(Lines[0][1], CultureInfo.InvariantCulture);

    /// <summary>The version of each part for a minor version of Kubernetes. One that is too old for a build gets the first rows.</summary>
    public static Dictionary<string, string> For(int minor)
    {
        var kubernetes = new Version(1, Math.Max(minor, BuildOrder.OldestMinor));
        var versions = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var row in Lines.Skip(1).Where(row => Version.Parse(row[1]) <= kubernetes))
        {
            versions[row[0]] = row[2];
        }

        return versions;
    }

    /// <summary>What a build says if the table is old. Null otherwise.</summary>
    public static Message? WarningAt(DateTimeOffset time) =>
        DateOnly.FromDateTime(time.UtcDateTime) > Date.AddDays(MaxAgeDays) ? BuildMessages.VersionsOld(Date) : null;

    private static string[][] ReadLines()
    {
        using var reader = new StreamReader(typeof(DefaultVersions).Assembly.GetManifestResourceStream("default-versions.tsv")!);
        var lines = reader.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return [.. lines.Where(line => !line.StartsWith('#')).Select(line => line.Split('\t'))];
    }
}
