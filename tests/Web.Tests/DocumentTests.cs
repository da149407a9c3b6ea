using System.Text.RegularExpressions;
using static ClusterPanel.Web.Tests.SourceTree;

namespace ClusterPanel.Web.Tests;

/// <summary>What the documentation names exists, and its lists are complete.</summary>
public sealed partial class DocumentTests
{
    private static readonly string[] Projects = ["Core", "Infrastructure", "Web"];

    [Fact]
    public void Documents_TestsThatTheyName_Exist()
    {
        var files = Directory
            .EnumerateFiles(Path.Combine(Root(), "tests"), "*Tests.cs", SearchOption.AllDirectories)
            .Select(Path.GetFileNameWithoutExtension)
            .ToHashSet();
        var named = Directory
            .EnumerateFiles(Path.Combine(Root(), "docs"), "*.md")
            .SelectMany(f => TestPattern().Matches(File.ReadAllText(f)))
            .Select(m => m.Groups[1].Value)
            .ToHashSet();

        Assert.Contains("CanaryTests", named);
        Assert.Empty(named.Except(files));
    }

    [Fact]
    public void Documents_SecurityPage_ListsEverySettingsFileOnHosts()
    {
        var page = File.ReadAllText(Path.Combine(Root(), "docs", "security.md"));
        var written = Directory
            .EnumerateFiles(Path.Combine(Root(), "src"), "*.sh", SearchOption.AllDirectories)
            .SelectMany(f => SettingsFilePattern().Matches(File.ReadAllText(f)))
            .Select(m => m.Groups[1].Value)
            .ToHashSet();

        Assert.Contains("/etc/modules-load.d/clusterpanel.conf", written);
        Assert.All(written, f => Assert.Contains($"`{f}`", page, StringComparison.Ordinal));
    }

    [Fact]
    public void Documents_CrashMatrix_NamesEveryStage()
    {
        var page = File.ReadAllText(Path.Combine(Root(), "docs", "crash-matrix.md"));
        var points = File.ReadAllText(Path.Combine(Root(), "tests", "EndToEnd.Tests", "Fixtures", "Failures", "CrashPoint.cs"));
        var stages = CrashStagePattern().Matches(points).Select(m => m.Groups[1].Value).ToHashSet();

        Assert.Contains("kubeadm-init", stages);
        Assert.All(stages, s => Assert.Contains(s, page, StringComparison.Ordinal));
    }

    [Fact]
    public void Documents_WalkOfTheVirtualIp_LeadsFromTypeToType()
    {
        var hops = HopPattern()
            .Matches(File.ReadAllText(Path.Combine(Root(), "docs", "architecture.md")))
            .Select(m => (Type: m.Groups["type"].Value, Method: m.Groups["method"].Value))
            .ToList();
        var sources = Projects.SelectMany(Sources).ToLookup(f => Path.GetFileName(f).Split('.')[0], File.ReadAllText);

        Assert.InRange(hops.Count, 2, 12);
        Assert.All(hops, h => Assert.Contains(sources[h.Type], s => s.Contains(h.Method, StringComparison.Ordinal)));
        Assert.All(hops.Zip(hops.Skip(1)), pair =>
            Assert.Contains(sources[pair.First.Type], s => Regex.IsMatch(s, $@"\b{pair.Second.Type}\b"))
        );
    }

    [Fact]
    public void Documents_FilesOfAKindOfChange_AreAllThatNameIt()
    {
        var source = Path.Combine(Root(), "src");
        var listed = SourceFilePattern()
            .Matches(File.ReadAllText(Path.Combine(Root(), "docs", "architecture.md")))
            .Select(m => m.Groups[1].Value);
        var naming = Projects
            .SelectMany(Sources)
            .Where(f => File.ReadAllText(f).Contains("FreeEtcdSpace", StringComparison.Ordinal))
            .Select(f => Path.GetRelativePath(source, f));

        Assert.Equal(naming.Order(StringComparer.Ordinal), listed.Order(StringComparer.Ordinal));
    }

    [GeneratedRegex("`((?:Core|Web)/[A-Za-z/]+\\.(?:cs|razor))`", RegexOptions.CultureInvariant)]
    private static partial Regex SourceFilePattern();

    [GeneratedRegex(@"^\| [0-9]+ \| `(?<type>\w+)(?:\.(?<method>\w+))?` \|", RegexOptions.CultureInvariant | RegexOptions.Multiline)]
    private static partial Regex HopPattern();

    // Files that scripts write for other programs, such as "> /etc/sysctl.d/zz-clusterpanel.conf".
    [GeneratedRegex("> (/etc/[a-z./-]+/[a-z0-9-]*clusterpanel[a-z-]*\\.(?:conf|cfg))", RegexOptions.CultureInvariant)]
    private static partial Regex SettingsFilePattern();

    [GeneratedRegex("""^ +\("([a-z-]+)", "h""", RegexOptions.CultureInvariant | RegexOptions.Multiline)]
    private static partial Regex CrashStagePattern();

    [GeneratedRegex("`([A-Za-z0-9]+Tests)`", RegexOptions.CultureInvariant)]
    private static partial Regex TestPattern();
}
