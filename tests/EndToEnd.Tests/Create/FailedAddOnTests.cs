using ClusterPanel.Core.Clusters;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A creation succeeds only if its owner has what was asked for.</summary>
[Slow]
public sealed class FailedAddOnTests
{
    private const string Manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: prices\n  namespace: shop\n";

    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Init_AddOnLacksItsNamespace_FailsWithAUsableClusterAndResumes()
    {
        await using var scenario = await Scenario.BeginAsync(1);
        using var api = await scenario.ApiAsync();
        var user = new Doctor(scenario, api, Guid.Empty);
        string[] login = ["--pk", await LabPackage.MakeAsync("hosts", "key"), "--accept-new-host-keys", "--yes"];
        string[] init = ["init", "--master", scenario.Lab.Hosts[0].Address, "--pkg-url", await BuildAsync(scenario), "--add-on", "shop"];

        var (code, output) = await user.RunAsync([.. init, .. login]);

        Assert.True(code == 1, output);
        Assert.Contains("namespaces \"shop\" not found", output, StringComparison.Ordinal);
        Assert.Equal(ClusterStatus.Ready, Assert.Single(await scenario.Backend.Clusters.ListAsync(None)).Status);

        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create namespace shop");
        await user.SucceedsAsync("resume", "--yes");
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} -n shop get configmap prices");
        await user.SucceedsAsync("doctor");
    }

    private static async Task<string> BuildAsync(Scenario scenario)
    {
        await using var upstream = await LabUpstream.UpAsync(await RealPackage.OfAsync("1.34"));
        var folder = upstream.Folder;
        await File.WriteAllTextAsync($"{folder}/shop.yaml", Manifest, None);
        string[] build = ["package", "build", $"--add-on={folder}/shop.yaml", $"--cache={folder}/c", $"--output={folder}"];
        var package = Path.Combine(scenario.DataDirectory, "kube-with-shop.tar.gz");
        File.Move((await PanelProcess.RunCommandAsync([.. build, .. upstream.Options])).Trim(), package);
        return package;
    }
}
