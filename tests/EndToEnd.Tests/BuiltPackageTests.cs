using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary><c>clusterpanel package build</c> with the real servers of <c>lab/upstream</c>.</summary>
public sealed class BuiltPackageTests
{
    private const string ReadWithSkopeo = """
        cd "$1"
        tar -xzf kube*.tar.gz kube/images
        skopeo copy -q docker-archive:kube/images/images.tar:lab.local/hostgw:1.0 dir:copy
        """;

    [Fact]
    public async Task Build_FromNginxAndARegistry_MakesAClusterWhosePodsRun()
    {
        Assert.SkipWhen(Scenario.NotFull is not null, Scenario.NotFull ?? "");
        var parts = await RealPackage.OfAsync("1.34", "--containerd-2");
        var folder = Directory.CreateTempSubdirectory("clusterpanel-upstream-").FullName;
        try
        {
            var options = (await LabPackage.MakeAsync("upstream", "up", folder, parts)).Split('\n');
            var package = await PanelProcess.RunCommandAsync([
                "package",
                "build",
                .. options,
                $"--cache={folder}/cache",
                $"--output={folder}",
            ]);
            await Shell.RunAsync("sh", ["-ec", ReadWithSkopeo, "-", folder], TimeSpan.FromMinutes(5));
            await using var scenario = await Scenario.BeginAsync(2);

            await Life.BeginAsync(scenario, "h2", package.Trim(), TimeSpan.FromMinutes(15));

            await ClusterUse.PodsRunAsync(scenario, "h1", ["h1", "h2"], real: true);
        }
        finally
        {
            await LabPackage.MakeAsync("upstream", "down", folder);
            Directory.Delete(folder, recursive: true);
        }
    }
}
