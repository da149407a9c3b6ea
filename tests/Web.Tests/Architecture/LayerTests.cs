using ArchUnitNET.Loader;
using ArchUnitNET.xUnitV3;
using static ArchUnitNET.Fluent.ArchRuleDefinition;
using static ClusterPanel.Web.Tests.SourceTree;

namespace ClusterPanel.Web.Tests.Architecture;

public sealed class LayerTests
{
    // A folder may use those before it, and none after it.
    private static readonly Dictionary<string, string[]> Layers = new()
    {
        ["Core"] =
        [
            "Access",
            "Networking",
            "Kubernetes",
            "Packages",
            "Hosts",
            "Checks",
            "Builds",
            "Clusters",
            "Pki",
            "Runtime",
            "Etcd",
            "Kubeadm",
            "LoadBalancing",
            "PodNetworks",
            "Backups",
            "Engine",
            "Edits",
            "Upgrades",
            "Programs",
            "Steps",
            "Plans",
            "Compatibility",
            "Preflight",
            "Monitoring",
            "Notifications",
            "Changes",
            "ClusterFiles",
        ],
        ["Infrastructure"] =
        [
            "Secrets",
            "Packages",
            "Builds",
            "Persistence",
            "Identity",
            "Auditing",
            "Notifications",
            "Deployments",
            "Ssh",
            "Clusters",
            "Backups",
        ],
        ["Web"] = ["Languages", "Accounts", "Feeds", "Api", "Endpoints", "Hubs", "Components", "Hosting", "Commands"],
        ["Builder"] = ["Sources", "Parts", "Archives"],
    };

    public static TheoryData<string> Projects => [.. Layers.Keys];

    [Theory]
    [MemberData(nameof(Projects))]
    public void Project_EachLayer_UsesOnlyThoseBelow(string project)
    {
        var layers = Layers[project];
        var code = new ArchLoader().LoadAssembly(System.Reflection.Assembly.Load($"ClusterPanel.{project}")).Build();

        Assert.All(layers[..^1], (layer, index) =>
            Types()
                .That()
                .ResideInNamespaceMatching(Namespaces(layer))
                .Should()
                .NotDependOnAny(Types().That().ResideInNamespaceMatching(Namespaces(layers[(index + 1)..])))
                .Check(code)
        );

        string Namespaces(params string[] names) => $@"^ClusterPanel\.{project}\.({string.Join('|', names)})(\.|$)";
    }

    // The rule above knows no folders, and sees neither constants nor the bodies of asynchronous iterators.
    [Theory]
    [MemberData(nameof(Projects))]
    public void Project_EachFolder_IsALayerAndImportsNoneAbove(string project) =>
        Assert.All(Sources(project).Where(f => Path.GetExtension(f) == ".cs"), file =>
        {
            // Files next to the folders connect them, or are for all of them.
            if (Path.GetRelativePath(Path.Combine(Root(), "src", project), file).Split('/') is [var folder, _, ..])
            {
                var text = File.ReadAllText(file);
                Assert.Contains(folder, Layers[project]);
                Assert.Contains($"namespace ClusterPanel.{project}.{folder}", text, StringComparison.Ordinal);
                Assert.All(Layers[project].SkipWhile(l => l != folder).Skip(1), above =>
                    Assert.DoesNotContain($"using ClusterPanel.{project}.{above}", text, StringComparison.Ordinal)
                );
            }
        });

    [Fact]
    public void Core_References_NoDatabaseNoWebNoSsh()
    {
        var forbidden = typeof(Core.Clusters.Cluster)
            .Assembly.GetReferencedAssemblies()
            .Select(a => a.Name!)
            .Where(n =>
                n.StartsWith("Microsoft.EntityFrameworkCore", StringComparison.Ordinal)
                || n.StartsWith("Microsoft.AspNetCore", StringComparison.Ordinal)
                || n.StartsWith("Renci", StringComparison.Ordinal)
                || n.StartsWith("MudBlazor", StringComparison.Ordinal)
                || n.StartsWith("ClusterPanel", StringComparison.Ordinal)
            );

        Assert.Empty(forbidden);
    }

    [Fact]
    public void Web_OnlyProgram_NamesInfrastructure()
    {
        var naming = Sources("Web")
            .Where(f => File.ReadAllText(f).Contains("ClusterPanel.Infrastructure", StringComparison.Ordinal))
            .Select(Path.GetFileName);

        Assert.Equal(["Program.cs"], naming);
    }
}
