using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Follows the manual's tasks on a real cluster, and takes their pictures for <c>build/pictures</c>.</summary>
internal sealed class ManualPictures(Scenario scenario, Browser browser, PageCamera camera)
{
    private const string Flag = """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: ClusterConfiguration
        apiServer:
          extraArgs:
            - name: event-ttl
              value: 12h
        """;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly LocatorAssertionsToBeVisibleOptions AfterAReading = new() { Timeout = 180_000 };

    private readonly IPage _page = browser.Page;

    public async Task BeforeTheClusterAsync()
    {
        await DialogAsync("accounts", "Add account");
        await DialogAsync("notifications", "Add channel");
        await DialogAsync("tokens", "Create the first token");
        await DialogAsync("packages", "Register package");
        await PageAsync("build-package", "/packages/build", browser.Button("Build package"));
    }

    /// <summary>Returns the ID of the backup that it has taken.</summary>
    public async Task<Guid> OfHealthyClusterAsync(string cluster)
    {
        await _page.GotoAsync($"{cluster}/backups");
        await browser.Button("Back up now").ClickAsync();
        await _page.WaitForURLAsync("**/deployments/*", new() { Timeout = AfterAReading.Timeout });
        await browser.FinishedAsync();
        var backup = (await scenario.Backend.Journal.ListAsync(null, 1, None))[0];
        await PageAsync("backups", $"{cluster}/backups", browser.Button("Back up now"));
        await PageAsync("restore", $"{cluster}/backups/{backup.Id}/restore", browser.Button("Restore cluster"));
        await PageAsync("certificates", $"{cluster}/certificates", _page.GetByText("h3").First);
        await PageAsync("free-etcd", $"{cluster}/etcd/free-space", browser.Button("Free space"));

        await _page.GotoAsync(cluster);
        await Expect(_page.Locator(".page-title")).ToContainTextAsync("Healthy");
        await camera.InBothLanguagesAsync(() => camera.PictureAsync("cluster"));
        await browser.Button("Download kubeconfig").ClickAsync();
        await ShowsAsync("kubeconfig", _page.GetByText("API server address").First);
        await _page.GotoAsync(cluster);
        await browser.Link("Cluster file").ClickAsync();
        await ShowsAsync("cluster-file", browser.Button("Compare"));
        return backup.Id;
    }

    /// <summary>The tasks that depend on the cluster's version.</summary>
    public async Task OfKubernetes133Async(string cluster, string nextPackage)
    {
        await PageAsync("settings", $"{cluster}/settings", browser.Button("Review plan"));
        await _page.GetByRole(AriaRole.Textbox, new() { Name = "kubeadm configuration" }).FillAsync(Flag);
        await browser.Button("Review plan").ClickAsync();
        await ShowsAsync("kubeadm-configuration", _page.GetByText("Restarts, in this order"));
        await scenario.Backend.Packages.RegisterAsync(nextPackage, None);
        await PageAsync("upgrade", $"{cluster}/upgrade", _page.GetByText("Packages to build").First);
        await Expect(_page.GetByRole(AriaRole.Row, new() { Name = "hostgw" })).ToBeVisibleAsync(AfterAReading);
        await Expect(browser.Link("Update pod network")).ToHaveCountAsync(0);
    }

    public async Task OfEditedNodeAsync(string cluster)
    {
        await scenario.Lab.RunAsync("h4", "echo 'podPidsLimit: 4096' >> /var/lib/kubelet/config.yaml");
        await PageAsync("edit-by-hand", $"{cluster}/settings", _page.GetByRole(AriaRole.Radiogroup).First);

        await scenario.Lab.RunAsync("h4", "sysctl net.ipv4.ip_forward=0");
        await PageAsync("degraded", cluster, _page.GetByText("ip_forward").First);
        await PageAsync("diagnosis", $"{cluster}/diagnosis", _page.GetByText("Warning events").First);
        await scenario.Lab.RunAsync("h4", "sysctl net.ipv4.ip_forward=1");
    }

    private async Task DialogAsync(string name, string button)
    {
        await _page.GotoAsync($"/{name}");
        await browser.Button(button).First.ClickAsync();
        await ShowsAsync(name, _page.GetByRole(AriaRole.Dialog));
    }

    private async Task PageAsync(string name, string path, ILocator expected)
    {
        await _page.GotoAsync(path);
        await ShowsAsync(name, expected);
    }

    private async Task ShowsAsync(string name, ILocator expected)
    {
        await Expect(expected).ToBeVisibleAsync(AfterAReading);
        await camera.PictureAsync(name);
    }
}
