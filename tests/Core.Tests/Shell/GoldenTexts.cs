using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.LoadBalancing;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Shell;

/// <summary>What hosts receive from Core, sorted into golden files. Each passage is in the first file that has it.</summary>
internal static class GoldenTexts
{
    // These files are complete, because benchmarks/balancer installs them.
    private const string Complete = "Balancer/";

    // The fixes for leftovers repeat much of cleaning a host, which stays in the file of its step.
    public static IReadOnlyList<(string File, string Name, string Text)> All { get; } =
    [.. Collect().OrderBy(t => t.File == "Scripts/leftovers")];

    /// <summary>The contents of each file.</summary>
    public static IReadOnlyDictionary<string, string> Files { get; } = Abridge();

    /// <summary>The unabridged scripts of all projects.</summary>
    public static IReadOnlyList<string> Scripts { get; } =
    [.. All.Select(t => t.Text), .. Golden.Names("Infrastructure").Select(Golden.Read)];

    private static IEnumerable<(string File, string, string)> Collect()
    {
        yield return (Complete + "load-balancer.unit", "load-balancer.unit", ApiLoadBalancer.UnitText);
        // Names with a slash are commands of steps.
        foreach (var (name, text) in ShellTexts.All.Where(t => !t.Key.Contains('/', StringComparison.Ordinal)))
        {
            yield return (
                name.StartsWith("load-balancer", StringComparison.Ordinal) ? Complete + name : $"Scripts/{name.Split('-')[0]}",
                name,
                text
            );
        }

        yield return ("Scripts/hosts", "hosts-keeper.units", HostsFile.UnitText + HostsFile.PathUnitText);
        foreach (var (name, stage, host) in PlannedTexts.Files())
        {
            yield return ($"Steps/{FolderOf(stage.Step)}/{stage.Step}", name, PlannedTexts.Show(stage, host));
        }

        foreach (var (version, text) in VersionTexts.Differences())
        {
            yield return ("Steps/versions", version, text);
        }
    }

    private static Dictionary<string, string> Abridge()
    {
        var (abridger, files) = (new Abridger(), new Dictionary<string, string>());
        foreach (var file in All.GroupBy(t => t.File, t => (t.Name, t.Text)))
        {
            var abridged = abridger.Show(file);
            files[file.Key] = file.Key.StartsWith(Complete, StringComparison.Ordinal) ? file.Single().Text : abridged;
        }

        return files;
    }

    // The same as in src.
    private static string FolderOf(string step) =>
        new DirectoryInfo(Path.Combine(Golden.Folder, "../../../src/Core"))
            .GetFiles($"{AllSteps.Catalog.Find(step).GetType().Name}.cs", SearchOption.AllDirectories)
            .Single()
            .Directory!.Name;
}
