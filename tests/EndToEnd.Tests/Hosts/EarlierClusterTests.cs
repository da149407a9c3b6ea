using System.Net;
using System.Text.Json.Nodes;
using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Preflight;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Preflight's fixes for hosts that were nodes of another cluster.</summary>
[Slow]
public sealed class EarlierClusterTests
{
    // A local volume is a bind mount of the same disk. kubelet's folder is a link, and the volume's name has a blank.
    private const string Volume = """
        set -e
        umount /var/lib/kubelet
        rmdir /var/lib/kubelet
        mkdir -p /srv/data '/srv/kubelet/pods/1/volumes/pv 1'
        ln -s /srv/kubelet /var/lib/kubelet
        echo precious > /srv/data/file
        mount --bind /srv/data '/var/lib/kubelet/pods/1/volumes/pv 1'
        systemd-run --quiet --unit=reader -p Type=exec -p 'WorkingDirectory=/var/lib/kubelet/pods/1/volumes/pv 1' sleep infinity
        cp /bin/sleep /srv/etcd
        cp /bin/sleep /opt/kubelet
        """;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Simulated_UsedHostReplacesADeadMaster_IsFixedInTheBrowser()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(4);
        var lab = scenario.Lab;
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await CreateAsync(scenario, await scenario.RequestAsync([.. hosts.Take(3)], 3, Scenario.Simulator!));
        await lab.DoAsync("kill", "h3");
        await lab.PlantAsync("h4", "earlier-kubernetes", "old-interfaces", "looping-dns", "port-in-use");
        await lab.RunAsync("h4", Volume);

        // Nobody has told this request that h3 is off.
        var joining = ClusterResolver.Joining((await scenario.Backend.Clusters.FindAsync(id, None))!);
        (joining.MasterHostIds, joining.PackageId) = ([hosts[3].Id], joining.Existing!.PackageId);
        var row = (await scenario.Backend.Preflight.RunAsync(joining, null, None)).Rows[0];
        Assert.Equal("Preflight.OpenExceptDown", row["connections"].Measured.Code);

        await using var browser = await scenario.BrowseAsync();
        var page = browser.Page;
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        await page.GotoAsync($"/clusters/{id}/nodes/{hosts[2].Id}/replace");
        await page.GetByLabel("It is powered off").CheckAsync();
        await Assertions.Expect(browser.Button("Fix DNS on h4")).ToBeEnabledAsync();
        await ShowsAsync("nc (systemd unit monitoring-agent.service) listens on 10250");
        await Assertions.Expect(page.GetByText("Open the ports")).ToHaveCountAsync(0);
        await browser.ShootInBothThemesAsync("preflight-issues", async () => Assert.Empty(await browser.FaultsForReadersAsync()));
        await ShootAsync(browser, "preflight-issues");

        await browser.Button("Fix Leftovers on h4").ClickAsync();
        await RemoveAsync("Enter the name of the host");
        await page.GetByLabel("Type h4 to confirm").FillAsync("h4");
        await lab.RunAsync("h4", "systemctl stop monitoring-agent; systemd-run --quiet --unit=etcd -p Type=exec /srv/etcd infinity");
        await RemoveAsync("runs on h4, so its cluster may be in use");
        await ShootAsync(browser, "preflight-remove-kubernetes");
        await lab.RunAsync("h4", "systemctl stop etcd");
        await RemoveAsync("pv 1 is still mounted on h4");
        await lab.RunAsync("h4", "test -e /etc/kubernetes/kubelet.conf && systemctl stop reader");
        await browser.Button("Remove Kubernetes from h4").ClickAsync();

        await browser.Button("Fix Interfaces on h4").ClickAsync();
        Assert.Equal("precious\n", await lab.RunAsync("h4", "ls /srv/kubelet; cat /srv/data/file"));
        await lab.RunAsync("h4", "systemd-run --quiet --unit=node -p Type=exec /opt/kubelet infinity");
        await browser.Button("Fix h4").ClickAsync();
        await ShowsAsync("may be a node that is in use");
        await lab.RunAsync("h4", "ip link show cni0 && systemctl stop node");
        await browser.Button("Fix h4").ClickAsync();
        await Assertions.Expect(browser.Button("Fix Interfaces on h4")).ToHaveCountAsync(0);

        await browser.Button("Fix DNS on h4").ClickAsync();
        await page.GetByLabel("Nameserver").FillAsync(hosts[0].Address);
        await ShootAsync(browser, "preflight-nameserver");
        await browser.Button("Fix h4").ClickAsync();
        await Assertions.Expect(browser.Button("Undo the fix: DNS")).ToBeEnabledAsync();
        await browser.AcceptWarningsAsync();
        await Assertions.Expect(browser.Button("Replace master")).ToBeVisibleAsync();
        await ShootAsync(browser, "preflight-fixed");
        browser.AssertClean();

        Task ShowsAsync(string text) => Assertions.Expect(page.GetByText(text)).ToBeVisibleAsync();

        async Task RemoveAsync(string refusal)
        {
            await browser.Button("Remove Kubernetes from h4").ClickAsync();
            await ShowsAsync(refusal);
        }
    }

    [Fact]
    public async Task Real_MasterRemovedFromThePanel_IsRefusedUntilItStopsAndThenUsedAgain()
    {
        var package = await RealPackage.AnyAsync("1.33");
        await using var scenario = await Scenario.BeginAsync(1);
        using var api = await scenario.ApiAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var before = await HostSnapshot.TakeAsync(scenario.Lab, "h1");
        var first = await scenario.RequestAsync(hosts, 1, package);
        var id = await CreateAsync(scenario, first);
        using var answer = await api.PostAsJsonAsync(
            "/api/v1/clusters/preflight",
            new
            {
                name = "second",
                package = first.PackageId,
                masters = hosts.Select(h => h.Name),
            },
            None
        );
        var results = (await answer.Content.ReadFromJsonAsync<JsonNode>(None))!["rows"]![0]!["results"]!.AsArray();
        var command = (string?)
            results.SelectMany(r => r!["commandsToConfirm"]!.AsArray()).Single(c => (string?)c!["needs"] == "hostName")!["command"];

        await FixAsync("h1", HttpStatusCode.Conflict, "belongs to the cluster first");
        await scenario.Backend.Clusters.DeleteAsync(id, None);
        await FixAsync(null, HttpStatusCode.BadRequest, "Enter the name of the host");
        await FixAsync("h1", HttpStatusCode.Conflict, "its cluster may be in use");
        await scenario.Lab.RunAsync("h1", $"systemctl is-active kubelet && {Life.Kubectl} get nodes");

        // As the refusal advises.
        await scenario.Lab.TryAsync("h1", "systemctl stop kubelet; pkill -9 -x kube-apiserver; pkill -9 -x etcd");
        await scenario.UntilHostAsync("h1", "! pgrep -x etcd && ! pgrep -x kube-apiserver", Limit);
        await FixAsync("h1", HttpStatusCode.OK, "h1");
        var differences = HostSnapshot.Compare(before, await HostSnapshot.TakeAsync(scenario.Lab, "h1"));
        Assert.True(differences.Count == 0, string.Join('\n', differences));

        var second = new ClusterRequest
        {
            Name = "second",
            PackageId = first.PackageId,
            MasterHostIds = first.MasterHostIds,
        };
        var report = await scenario.Backend.Preflight.RunAsync(second, null, None);
        Assert.True(report.Passed, Message.Join("\n", PreflightIssue.Of(report.Rows).Select(i => i.Fix)).English);
        await CreateAsync(scenario, second);

        async Task FixAsync(string? input, HttpStatusCode status, string says)
        {
            using var response = await api.PostAsJsonAsync(
                $"/api/v1/hosts/{hosts[0].Id}/fix",
                new
                {
                    check = "leftovers",
                    command,
                    input,
                },
                None
            );
            var text = await response.Content.ReadAsStringAsync(None);
            Assert.True(response.StatusCode == status && text.Contains(says, StringComparison.Ordinal), text);
        }
    }

    private static async Task<Guid> CreateAsync(Scenario scenario, ClusterRequest request) =>
        (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;

    private static async Task ShootAsync(Browser browser, string name)
    {
        foreach (var width in new[] { 390, 1366 })
        {
            await browser.Page.SetViewportSizeAsync(width, 800);
            await browser.ShootAsync($"{name}-{width}", whole: true);
        }

        Assert.Empty(await browser.FaultsForReadersAsync());
    }
}
