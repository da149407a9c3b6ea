using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A build whose panel fails. Needs no lab hosts.</summary>
[Slow]
public sealed class BuildFaultsTests
{
    private const string Password = "a long enough password";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Build_PanelKilledAndThenDiskFull_ContinuesAndSaysWhatToDo()
    {
        Assert.SkipWhen((Browser.Missing ?? LabHosts.Missing) is not null, Browser.Missing ?? LabHosts.Missing ?? "");
        var data = Directory.CreateTempSubdirectory("clusterpanel-e2e-");
        var disk = data.CreateSubdirectory("packages").FullName;
        await RunAsync("mount", "-t", "tmpfs", "-o", "size=1g", "tmpfs", disk);
        try
        {
            await using var server = new FakeUpstream().WithValidPrograms();
            server.StallKubelet(after: 10);
            await server.StartAsync();
            await using var panel = new PanelProcess(data.FullName, null);
            await OrderAsync(panel, server);
            await Poll.UntilAsync(() => Task.FromResult(Downloads() == 1), "kubelet's download", TimeSpan.FromMinutes(1));

            await panel.KillAsync();
            server.StallKubelet(after: 20);
            await panel.StartAsync(LabUpstream.Setting);

            await using var browser = await Browser.OpenAsync(panel.Address);
            await browser.SignInAsync(Password);
            await browser.Page.GotoAsync("/packages");
            await Assertions.Expect(browser.Page.GetByRole(AriaRole.Row, new() { Name = "20 B of 80 B 0 B/s" })).ToBeVisibleAsync();
            await browser.ShootAsync("package-building");
            Assert.Empty(await browser.FaultsForReadersAsync());
            Assert.Equal(2, Downloads());

            await RunAsync("sh", "-c", $"mount -o remount,size=8m {disk}; cat /dev/zero > {disk}/filler || :");
            await Assertions.Expect(browser.Page.Locator(".notice[role=alert]")).ToContainTextAsync("Free disk space");
            await browser.ShootAsync("package-build-failed");
            await RunAsync("mount", "-o", "remount,size=1g", disk);
            await browser.Button("Retry").ClickAsync();

            await Assertions.Expect(browser.Link("Create a cluster")).ToBeVisibleAsync();
            var download = await browser.Page.RunAndWaitForDownloadAsync(() => browser.Link("Download").ClickAsync());
            Assert.Equal("kube1.34.3-arm64.tar.gz", download.SuggestedFilename);
            browser.AssertClean();

            int Downloads() => server.Requests.Count(r => r.Path == FakeUpstream.Kubelet);
        }
        finally
        {
            await RunAsync("umount", "-l", disk);
            data.Delete(recursive: true);
        }
    }

    private static async Task OrderAsync(PanelProcess panel, FakeUpstream server)
    {
        await panel.StartAsync(LabUpstream.Setting);
        using var api = new HttpClient { BaseAddress = new($"{panel.Address}/api/v1/packages/") };
        await panel.SetUpAsync(api, Password);
        string[] mirrors = [$"files={server.Url}", $"images={server.Url}"];
        (await api.PutAsJsonAsync("sources", new { mirrors }, Stop)).EnsureSuccessStatusCode();
        (await api.PostAsJsonAsync("builds", new { version = "1.34", architecture = "arm64" }, Stop)).EnsureSuccessStatusCode();
    }

    private static Task<string> RunAsync(string program, params string[] arguments) =>
        Shell.RunAsync(program, arguments, TimeSpan.FromMinutes(1));
}
