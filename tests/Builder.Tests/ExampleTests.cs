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
        var built = Shape(Path.GetFileName(await BuildAsync()));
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
        Assert.All(examples, e => Assert.Equal(built, Shape(e.name.Value)));
    }

    private static string Shape(string name) => Regex.Replace(Regex.Replace(name, "amd64|arm64", "ARCH"), @"\d+\.\d+\.\d+", "VERSION");

    private static string Root([CallerFilePath] string here = "") => Path.GetFullPath(Path.Combine(here, "../../.."));
}
