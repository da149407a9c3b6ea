using System.Text.RegularExpressions;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Two real clusters on one network, whose floating IPs have the same router IDs, beside the owner's own keepalived.</summary>
[Slow]
public sealed class TwoClustersTests
{
    private const string Ping = "http://ADDRESS:10254/ping";
    private const string Changes = "journalctl -q -u keepalived -u 'clusterpanel-*-ip' | grep -c Entering";
    private const string OwnersProcess = "systemctl show -p MainPID keepalived";

    private static readonly string[] First = ["h1", "h2"];
    private static readonly string[] Second = ["h3", "h4"];
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Addresses_SetInWizardOrLater_DisturbNeitherEachOtherNorTheOwners()
    {
        var plain = await RealPackage.OfAsync("1.34");
        await using var upstream = await LabUpstream.WithGatewayAsync(plain);
        await using var scenario = await Scenario.BeginAsync(4);
        using var api = await scenario.ApiAsync();
        var (lab, user) = (scenario.Lab, new Doctor(scenario, api, Guid.Empty));
        var (owners, firstApi, secondApi) = (new SharedAddress(lab, 160), new SharedAddress(lab, 150), new SharedAddress(lab, 214));
        var (firstGateway, secondGateway) = (new SharedAddress(lab, 151, Ping), new SharedAddress(lab, 215, Ping));
        await Task.WhenAll(First.Select(h => StartOwnersKeepalivedAsync(lab, h, owners.Address)));
        var ownersBefore = await Task.WhenAll(First.Select(h => lab.RunAsync(h, OwnersProcess)));
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var folder = upstream.Folder;
        var withGateway = await upstream.BuildWithGatewayAsync();

        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        var first = await CreateInWizardAsync(scenario, browser, withGateway, $"{folder}/shop-1.tar", firstApi, firstGateway);
        await lab.RunAsync("h2", "ctr -n k8s.io images ls -q | grep -x docker.io/library/shop:1.0");

        string[] init = ["init", "--cluster", "second", "--master", hosts[2].Address, "--node", hosts[3].Address, "--pkg-url", plain];
        await user.SucceedsAsync([.. init, "--workloads-on-masters", "--floating-ip", secondApi.Address, "--yes"]);
        await user.SucceedsAsync("add-ons", "traefik", "--cluster", "second", "--pkg-url", withGateway, "--yes");
        var second = (await scenario.Backend.Clusters.ListAsync(None)).Single(c => c.Id != first).Id;
        await SetGatewayIpAsync(browser, second, firstGateway.Address, secondGateway.Address);

        var before = await Task.WhenAll(First.Select(h => lab.RunAsync(h, Changes)));
        var old = await secondGateway.HolderAsync(Second);
        var moved = 0.0;
        var gap = await firstGateway.LongestGapAsync(
            async () => moved = await secondGateway.LongestGapAsync(() => lab.DoAsync("cut", old), after: 6),
            after: 1
        );
        await user.NoteAsync($"the second cluster's holder is cut off: {moved:0.0} s there, {gap:0.0} s in the first");
        await secondGateway.HolderAsync([.. First, .. Second.Except([old])]);
        await lab.DoAsync("reconnect", old);
        await scenario.UntilHostAsync(old, $"! ip -o addr show to {secondGateway.Address} | grep inet", Limit);
        Assert.Equal(before, await Task.WhenAll(First.Select(h => lab.RunAsync(h, Changes))));

        await scenario.DoAsync(new ResetCluster(first, []), Limit);
        Assert.Equal(ownersBefore, await Task.WhenAll(First.Select(h => lab.RunAsync(h, OwnersProcess))));
        await owners.HolderAsync(First);
        Assert.Empty((await firstApi.HoldersAsync(First)).Concat(await firstGateway.HoldersAsync(First)));
        Assert.Equal("h3", await secondApi.HolderAsync(Second));
        await secondGateway.HolderAsync(Second);
        Assert.InRange(gap, 0, 1);
    }

    // As tutorials have it: Debian's package, with multicast.
    private static async Task StartOwnersKeepalivedAsync(LabHosts lab, string host, string address)
    {
        await lab.InstallAsync(host, null, "keepalived");
        await lab.RunAsync(
            host,
            "cat > /etc/keepalived/keepalived.conf; systemctl restart keepalived",
            $"vrrp_instance VI_1 {{\n interface eth0\n virtual_router_id 51\n virtual_ipaddress {{\n {address}/24\n }}\n}}\n"
        );
    }

    private static async Task<Guid> CreateInWizardAsync(
        Scenario scenario,
        Browser browser,
        string package,
        string images,
        SharedAddress api,
        SharedAddress gateway
    )
    {
        var (page, registered) = (browser.Page, await UpgradeLab.RegisterAsync(scenario, package));
        await page.GotoAsync("/clusters/new");
        await page.GetByLabel("Cluster name").FillAsync("first");
        await page.GetByLabel("Package", new() { Exact = true }).SelectOptionAsync(registered.Id.ToString());
        await page.GetByRole(AriaRole.Checkbox, new() { Name = "traefik" }).CheckAsync();
        await page.GetByText("Give every node your own images").ClickAsync();
        await page.GetByLabel("Archive of images").SetInputFilesAsync(images);
        await Assertions.Expect(page.GetByRole(AriaRole.Checkbox, new() { Name = "shop:1.0" })).ToBeCheckedAsync();
        await browser.ShootAsync("wizard-gateway-and-images", whole: true);
        await browser.Button("Next").ClickAsync();

        await browser.Button("Clear").ClickAsync();
        await browser.ChooseRoleAsync("h1", "Master");
        await browser.ChooseRoleAsync("h2", "Worker");
        await page.GetByRole(AriaRole.Checkbox, new() { Name = "Run workloads on masters" }).CheckAsync();
        await browser.Button("Next").ClickAsync();

        await browser.EnterAsync("Floating IP", api.Address);
        await browser.EnterAsync("Gateway IP", gateway.Address);
        await browser.ShootAsync("wizard-addresses", whole: true);
        await browser.Button("Run preflight").ClickAsync();
        await browser.AcceptWarningsAsync();
        await browser.OffersAsync("Review plan");
        await browser.Button("Review plan").ClickAsync();
        await browser.OffersAsync("Create cluster");
        await browser.Button("Create cluster").ClickAsync();
        await Assertions.Expect(page).ToHaveURLAsync(new Regex("/deployments/"));

        var deployment = (await scenario.Backend.Journal.FindAsync(Guid.Parse(new Uri(page.Url).Segments[^1]), None))!;
        // The live log would take CPU time from the hosts.
        await page.GotoAsync("/about");
        return (await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit)).ClusterId;
    }

    private static async Task SetGatewayIpAsync(Browser browser, Guid id, string taken, string free)
    {
        await browser.Page.GotoAsync($"/clusters/{id}");
        await browser.Link("Change gateway IP").ClickAsync();
        await browser.EnterAsync("Gateway IP", taken);
        await Assertions.Expect(browser.Page.Locator(".field-error")).ToContainTextAsync(taken);
        await browser.ShootAsync("gateway-ip-taken");
        await browser.EnterAsync("Gateway IP", free);
        await browser.Button("Set address").ClickAsync();
        await browser.FinishedAsync();
        await browser.Page.GotoAsync("/about");
    }
}
