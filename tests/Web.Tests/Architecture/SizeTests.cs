using static ClusterPanel.Web.Tests.SourceTree;

namespace ClusterPanel.Web.Tests.Architecture;

public sealed class SizeTests
{
    private const int MostLines = 400;
    private const int MostColumns = 140;
    private const int MostFiles = 30;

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
            $"Files have at most {MostLines} lines, and lines at most {MostColumns} columns:\n{string.Join('\n', tooLong)}"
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
            .Where(d => d.Value > MostFiles && !d.Key.Split(Path.DirectorySeparatorChar).Intersect(GeneratedFolders).Any())
            .ToList();

        Assert.True(crowded.Count == 0, $"Folders have at most {MostFiles} files. Divide these by feature: {string.Join(", ", crowded)}");
    }

    private static IEnumerable<string> TooLong(string file, string[] lines)
    {
        if (lines.Length > MostLines)
        {
            yield return $"{file}: {lines.Length} lines";
        }

        foreach (var (number, line) in lines.Index().Where(l => l.Item.Length > MostColumns))
        {
            yield return $"{file}:{number + 1}: {line.Length} columns";
        }
    }
}
