namespace ClusterPanel.Core.Builds;

/// <summary>A row of <c>part-lines.tsv</c>: the minor version of a part that fits some versions of Kubernetes.</summary>
/// <param name="Part">The part's name, such as <c>runc</c>.</param>
/// <param name="FirstMinor">The first minor version of Kubernetes that gets it.</param>
/// <param name="Oldest">The oldest acceptable patch, which also names the line.</param>
/// <param name="Project">The part's repository on GitHub.</param>
public sealed record PartLine(string Part, int FirstMinor, Version Oldest, string Project)
{
    public static IReadOnlyList<PartLine> All { get; } = ReadTable();

    /// <summary>The line of each part for a minor version of Kubernetes. One that is too old for a build gets the first rows.</summary>
    public static Dictionary<string, PartLine> For(int minor) =>
        All.Where(line => line.FirstMinor <= Math.Max(minor, BuildOrder.OldestMinor))
            .GroupBy(line => line.Part)
            .ToDictionary(same => same.Key, same => same.Last(), StringComparer.Ordinal);

    /// <summary>True for an acceptable patch of this line.</summary>
    public bool Has(Version version) => (version.Major, version.Minor) == (Oldest.Major, Oldest.Minor) && version >= Oldest;

    private static List<PartLine> ReadTable()
    {
        using var reader = new StreamReader(typeof(PartLine).Assembly.GetManifestResourceStream("part-lines.tsv")!);
        return
        [
            .. from line in reader.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries)
            where !line.StartsWith('#')
            let row = line.Split('\t')
            select new PartLine(row[0], Version.Parse(row[1]).Minor, Version.Parse(row[2]), row[3]),
        ];
    }
}
