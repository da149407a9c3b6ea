using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Two commands bring a cluster the patches that upstream has published since its package was built.</summary>
[Slow]
public sealed class MonthlyRoutineTests
{
    [Fact]
    public async Task Commands_UpstreamPublishesAPatch_UpdateTheCluster()
    {
        await using var upstream = await LabUpstream.UpAsync(await RealPackage.OfAsync("1.34"));
        await using var scenario = await Scenario.BeginAsync(1);
        using var api = await scenario.ApiAsync();
        var user = new Doctor(scenario, api, Guid.Empty);
        string[] build = ["package", "build", $"--cache={upstream.Folder}/c", $"--output={upstream.Folder}"];
        var first = (await PanelProcess.RunCommandAsync([.. build, .. upstream.Options])).Trim();
        string[] login = ["--pk", await LabPackage.MakeAsync("hosts", "key"), "--accept-new-host-keys", "--yes"];
        await user.SucceedsAsync(["init", "--master", scenario.Lab.Hosts[0].Address, "--pkg-url", first, "--allow-cgroup-v1", .. login]);
        await scenario.Lab.RunAsync("h1", "runc --version | grep -F 1.1.5");

        await LabPackage.MakeAsync("upstream", "patch", upstream.Folder);
        var sources = upstream.Options.Where(option => option.Split('=')[0] is "--mirror" or "--ca" or "--auth-file");
        var second = (await user.SucceedsAsync([.. build, "--like", first, .. sources])).Split('\n')[0];
        await user.SucceedsAsync("upgrade", "--pkg-url", second, "--yes");

        Assert.NotEqual(Path.GetFileName(first), Path.GetFileName(second));
        Assert.Equal("runc version 1.1.6", (await scenario.Lab.RunAsync("h1", "runc --version")).Trim());
        Assert.Contains("already up to date", await user.SucceedsAsync("upgrade", "--pkg-url", second, "--yes"), StringComparison.Ordinal);
        Assert.Contains("package build --like", await user.SucceedsAsync("get", "parts"), StringComparison.Ordinal);
        await user.SucceedsAsync("doctor");
        await LookUpAsync(scenario, upstream, api);
    }

    private static async Task LookUpAsync(Scenario scenario, LabUpstream upstream, HttpClient api)
    {
        await scenario.Panel.KillAsync();
        await scenario.Panel.StartAsync(LabUpstream.Setting);
        await upstream.UseAsSourcesAsync(api);
        var cluster = Assert.Single(await scenario.Backend.Clusters.ListAsync(CancellationToken.None));
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await browser.Page.GotoAsync($"/clusters/{cluster.Id}/upgrade");
        var runc = browser.Page.GetByRole(AriaRole.Row, new() { Name = "runc" });
        await Assertions.Expect(runc).ToContainTextAsync("not looked up");

        var tags = $"{upstream.Folder}/files/github.com/opencontainers/runc.git/info/refs";
        await File.AppendAllTextAsync(tags, $"refs/tags/v{FakeUpstream.RuncVersion}\n", CancellationToken.None);
        await browser.Button("Look up the newest patches").ClickAsync();

        await Assertions.Expect(runc).ToContainTextAsync("seen 20");
        await Assertions.Expect(browser.Page.GetByRole(AriaRole.Row, new() { Name = "containerd" })).ToContainTextAsync("not looked up");
        await browser.ShootAsync("parts-looked-up", whole: true);
        await browser.Page.GotoAsync("/packages/build");
        await browser.Page.GetByText("Looked up on").WaitForAsync();
        await browser.ShootAsync("build-looked-up");
    }
}
