using static ClusterPanel.Web.Tests.SourceTree;

namespace ClusterPanel.Web.Tests.Architecture;

public sealed class SizeTests
{
    private const int MaxLines = 400;
    private const int MaxColumns = 140;
    private const int MaxFiles = 30;

    private static readonly string[] Extensions = [".cs", ".razor", ".sh", ".css", ".js"];

    // The compiler and Entity Framework generate these.
    private static readonly string[] GeneratedFolders = ["bin", "obj", "Migrations"];

    [Fact]
    public void Source_EveryFile_IsShortEnoughToRead()
    {
        var root = Root();
        var files = Directory
            .EnumerateFiles(Path.Combine(root, "src"), "*", SearchOption.AllDirectories)
            .Select(f => Path.GetRelativePath(root, f))
            .Where(f => Extensions.Contains(Path.GetExtension(f)))
            .Where(f => !f.Split(Path.DirectorySeparatorChar).Intersect(GeneratedFolders).Any())
            .Order(StringComparer.Ordinal)
            .ToList();
        Assert.NotEmpty(files);

        var tooLong = files.SelectMany(f => TooLong(f, File.ReadAllLines(Path.Combine(root, f)))).ToList();

        Assert.True(
            tooLong.Count == 0,
            $"Files have at most {MaxLines} lines, and lines at most {MaxColumns} columns:\n{string.Join('\n', tooLong)}"
        );
    }

    [Theory]
    [InlineData("src")]
    [InlineData("tests")]
    public void Folders_OfCode_AreSmallEnoughToSurvey(string top)
    {
        var crowded = Directory
            .EnumerateFiles(Path.Combine(Root(), top), "*", SearchOption.AllDirectories)
            .CountBy(f => Path.GetRelativePath(Root(), Path.GetDirectoryName(f)!))
            .Where(d => d.Value > MaxFiles && !d.Key.Split(Path.DirectorySeparatorChar).Intersect(GeneratedFolders).Any())
            .ToList();

        Assert.True(crowded.Count == 0, $"Folders have at most {MaxFiles} files. Divide these by feature: {string.Join(", ", crowded)}");
    }

    private static IEnumerable<string> TooLong(string file, string[] lines)
    {
        if (lines.Length > MaxLines)
        {
            yield return $"{file}: {lines.Length} lines";
        }

        foreach (var (number, line) in lines.Index().Where(l => l.Item.Length > MaxColumns))
        {
            yield return $"{file}:{number + 1}: {line.Length} columns";
        }
    }
}
