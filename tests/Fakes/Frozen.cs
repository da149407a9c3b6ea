using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace ClusterPanel.Tests.Fakes;

/// <summary>
/// Files named <c>RELEASE.SUFFIX</c> with what releases offered or stored. Unlike golden files, they are never written again.
/// </summary>
/// <param name="folder">Their folder, below <c>tests</c>.</param>
public sealed class Frozen(string folder, string suffix)
{
    public IEnumerable<string> Releases =>
        Directory.GetFiles(Folder, $"*.{suffix}").Select(f => Path.GetFileName(f)[..^(suffix.Length + 1)]).Order(StringComparer.Ordinal);

    private string Folder => Path.Combine(Root(), "tests", folder);

    // Between releases, the first heading has no date.
    private static bool IsRelease =>
        Regex.IsMatch(
            File.ReadLines(Path.Combine(Root(), "CHANGELOG.md")).First(l => l.StartsWith("## ", StringComparison.Ordinal)),
            @" - \d{4}-\d\d-\d\d"
        );

    public string Read(string release) => File.ReadAllText(PathOf(release));

    /// <summary>In a release, fails unless one file has all items of the current text. <c>build/freeze</c> adds that file.</summary>
    /// <param name="items">Splits a text into what later versions must keep.</param>
    public void Require(string current, Func<string, IEnumerable<string>> items)
    {
        var needed = items(current).ToList();
        var missing = Releases.Select(r => needed.Except(items(Read(r))).ToList()).MinBy(m => m.Count) ?? needed;
        if (missing.Count == 0)
        {
            return;
        }

        if (Environment.GetEnvironmentVariable("CLUSTERPANEL_FREEZE") is { Length: > 0 } release)
        {
            Assert.False(File.Exists(PathOf(release)), $"{PathOf(release)} is frozen. Raise Version in Directory.Build.props.");
            File.WriteAllText(PathOf(release), current);
            return;
        }

        Assert.False(
            IsRelease,
            $"tests/{folder}/*.{suffix} lacks what follows. For a release, run build/freeze. "
                + $"Otherwise, begin CHANGELOG.md with a heading without a date.\n{string.Join('\n', missing.Take(20))}"
        );
    }

    private string PathOf(string release) => Path.Combine(Folder, $"{release}.{suffix}");

    private static string Root([CallerFilePath] string file = "") => Path.GetFullPath(Path.Combine(file, "..", "..", ".."));
}
