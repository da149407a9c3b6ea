using System.Text.RegularExpressions;
using static ClusterPanel.Web.Tests.SourceTree;

namespace ClusterPanel.Web.Tests.Architecture;

public sealed partial class InlineScriptTests
{
    private const int MostScriptLines = 10;

    [Fact]
    public void Scripts_OverTenLines_AreFilesOfTheirOwn()
    {
        var inCode = Sources(".")
            .SelectMany(f => RawStringPattern().Matches(File.ReadAllText(f)).Select(m => (File: f, Text: m.Value)))
            // The lines with the quotes do not count.
            .Where(s => s.Text.Count(c => c == '\n') - 1 > MostScriptLines && !OtherTextPattern().IsMatch(s.Text))
            .Select(s => $"{Path.GetRelativePath(Root(), s.File)}: {s.Text.Split('\n')[1].Trim()}")
            .ToList();

        Assert.True(inCode.Count == 0, $"Put these scripts into .sh files (ShellScript):\n{string.Join('\n', inCode)}");
    }

    [Fact]
    public void Scripts_SearchPath_IsInOneFile()
    {
        var setting = Directory
            .EnumerateFiles(Path.Combine(Root(), "src"), "*", SearchOption.AllDirectories)
            .Where(f => Path.GetExtension(f) is ".cs" or ".sh")
            .Where(f => File.ReadAllText(f).Contains("PATH=/usr/", StringComparison.Ordinal))
            .Select(Path.GetFileName);

        Assert.Equal(["environment.sh"], setting);
    }

    [GeneratedRegex("""\$*"{3}[\s\S]*?"{3}""", RegexOptions.CultureInvariant)]
    private static partial Regex RawStringPattern();

    // The beginnings of systemd units, YAML and tables (also of fields).
    [GeneratedRegex("""^\$*"{3}\s+(?:\[Unit\]|apiVersion:|[0-9]+ |panel )""", RegexOptions.CultureInvariant)]
    private static partial Regex OtherTextPattern();
}
