using System.Runtime.CompilerServices;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Compares a text with <c>Core.Tests/Golden/NAME.golden</c>; <c>UPDATE_GOLDEN=1</c> writes the file again.</summary>
public static class Golden
{
    private const int ShownLines = 60;

    public static string Folder { get; } = FindFolder();

    public static bool IsUpdating => Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1";

    public static void Match(string name, string actual)
    {
        var path = Path.Combine(Folder, name + ".golden");
        actual = actual.TrimEnd('\n') + "\n";
        if (IsUpdating)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, actual);
            return;
        }

        Assert.True(File.Exists(path), $"{path} is missing. Write it with UPDATE_GOLDEN=1 and read it before you commit it.");
        var expected = File.ReadAllText(path);
        if (expected != actual)
        {
            Assert.Fail($"{name}.golden differs (UPDATE_GOLDEN=1 rewrites it):\n{Difference(expected.Split('\n'), actual.Split('\n'))}");
        }
    }

    /// <summary>Names of the files in and below a folder.</summary>
    public static IEnumerable<string> Names(string folder) =>
        Directory
            .GetFiles(Path.Combine(Folder, folder), "*.golden", SearchOption.AllDirectories)
            .Select(f => Path.ChangeExtension(Path.GetRelativePath(Folder, f), null));

    /// <summary>The text of a golden file.</summary>
    public static string Read(string name) => File.ReadAllText(Path.Combine(Folder, name + ".golden"));

    // Lines of both texts. Common lines appear only next to a difference. Uses the longest common subsequence.
    private static string Difference(string[] expected, string[] actual)
    {
        var common = new int[expected.Length + 1, actual.Length + 1];
        for (var x = expected.Length - 1; x >= 0; x--)
        {
            for (var y = actual.Length - 1; y >= 0; y--)
            {
                common[x, y] = expected[x] == actual[y] ? common[x + 1, y + 1] + 1 : Math.Max(common[x + 1, y], common[x, y + 1]);
            }
        }

        var lines = new List<string>();
        var (i, j) = (0, 0);
        while (i < expected.Length || j < actual.Length)
        {
            var same = i < expected.Length && j < actual.Length && expected[i] == actual[j];
            var removed = !same && i < expected.Length && (j == actual.Length || common[i + 1, j] >= common[i, j + 1]);
            lines.Add(
                same ? "  " + expected[i]
                : removed ? "- " + expected[i]
                : "+ " + actual[j]
            );
            i += same || removed ? 1 : 0;
            j += same || !removed ? 1 : 0;
        }

        bool Differs(int line) => line >= 0 && line < lines.Count && lines[line][0] != ' ';
        return string.Join('\n', lines.Where((_, line) => Differs(line - 1) || Differs(line) || Differs(line + 1)).Take(ShownLines));
    }

    private static string FindFolder([CallerFilePath] string file = "") =>
        Path.GetFullPath(Path.Combine(file, "..", "..", "Core.Tests", "Golden"));
}
