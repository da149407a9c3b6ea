using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Builds;

namespace ClusterPanel.Builder.Tests;

public sealed class ExampleTests : BuildBench
{
    // The packages of earlier versions are those of Sealos, and have its names.
    [Fact]
    public async Task Examples_PackageOfAVersionThatIsBuilt_HasTheNameThatABuildWrites()
    {
        var first = await BuildAsync();
        var next = await BuildAsync(Request with { Earlier = PartsOf(first) });
        string[] built = [Shape(Path.GetFileName(first)), Shape(Path.GetFileName(next))];
        string[] files =
        [
            .. Directory.GetFiles(Root(), "README*.md"),
            .. Directory.GetFiles($"{Root()}/docs", "*.md"),
            .. Directory.GetFiles($"{Root()}/src/Web/Commands", "*.cs", SearchOption.AllDirectories),
        ];

        var examples = files
            .SelectMany(f => Regex.Matches(File.ReadAllText(f), @"kube(1\.\d+)[\w.-]*\.tar\.gz"), (file, name) => (file, name))
            .Where(e => Version.Parse(e.name.Groups[1].Value).Minor >= BuildOrder.OldestMinor)
            .ToList();

        Assert.NotEmpty(examples);
        Assert.All(examples, e => Assert.Contains(Shape(e.name.Value), built));
    }

    private static string Shape(string name) => Regex.Replace(name, @"amd64|arm64|\d+\.\d+\.\d+|\d{8}-[0-9a-f]{6}", "*");

    private static string Root([CallerFilePath] string here = "") => Path.GetFullPath(Path.Combine(here, "../../.."));
}
