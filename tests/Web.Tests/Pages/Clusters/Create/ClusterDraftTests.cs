using Bunit;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Web.Components.Pages.Clusters.Create;
using ClusterPanel.Web.Tests.Fakes;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class ClusterDraftTests : CreateClusterPageContext
{
    private NavigationManager Navigation => Services.GetRequiredService<NavigationManager>();

    [Fact]
    public async Task Reload_SettingsWithSecrets_KeepsTheRestAndStopsAtTheirStep()
    {
        var page = await OpenAsync();
        ToNetwork(page);
        var secret = ClusterSecret.Of("zq7x"u8.ToArray());
        page.FindComponent<NetworkStep>().Instance.Model.Request.Settings = new()
        {
            KubeadmConfiguration = "token: zq7x",
            Patches = [new("etcd", "zq7x")],
            Files = [new("/etc/kubernetes/files/a", secret)],
            ImageProxy = new("http://u:zq7x@p.example") { Password = secret },
            Registries =
            [
                new("r.example")
                {
                    User = "u",
                    Password = secret,
                    Mirrors = ["https://u:zq7x@m.example"],
                    Ca = "PRIVATE KEY zq7x",
                },
            ],
        };
        Field(page, "Pod CIDR").Change("10.8.0.0/16");
        Assert.DoesNotMatch("zq7x|enE3e", Tab.Text);

        await ReloadAsync();
        page = await OpenAtAsync("plan");

        var settings = page.FindComponent<NetworkStep>().Instance.Model.Request.Settings;
        Assert.Equal(("10.8.0.0/16", "u"), (settings.PodSubnet, settings.Registries![0].User));
        Assert.Equal(5, page.FindAll(".notice.tone-warn li").Count);
        Assert.EndsWith("step=network", Navigation.Uri, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reload_StepWithAnOmittedSettingIsRefused_StillNamesIt()
    {
        var page = await OpenAsync();
        ToNetwork(page);
        page.FindComponent<NetworkStep>().Instance.Model.Request.Settings = new() { KubeadmConfiguration = "token: zq7x" };
        Field(page, "Pod CIDR").Change("no network");
        page = await OpenAtAsync("network");

        await ClickAsync(page, "Run preflight");

        Assert.Contains("Correct the entries", page.Markup, StringComparison.Ordinal);
        Assert.Equal("Your kubeadm configuration", page.Find(".notice.tone-warn li").TextContent.Trim());
    }

    [Fact]
    public async Task Reload_HostWasDeleted_DropsIt()
    {
        ToNodes(await OpenAsync());
        await Hosts.DeleteAsync((await Hosts.ListAsync(Token))[^1].Id, Samples.Seeded, Token);

        Assert.Equal("3+1", Roles(await ReloadAsync()));
    }

    [Fact]
    public async Task UrlOfThePlan_HostFailsNow_StopsAtPreflight()
    {
        ToPreflight(await OpenAsync());
        Sessions.Unreachable["10.0.0.22"] = true;

        var page = await OpenAtAsync("plan");

        await UntilAsync(() => Assert.Contains("Some checks failed", page.Markup, StringComparison.Ordinal));
        Assert.True(Button(page, "Review plan").HasAttribute("disabled"));
    }

    [Fact]
    public async Task UrlOfThePlan_HostsPassAgain_IsNotChangedMeanwhile()
    {
        ToNetwork(await OpenAsync());
        var visited = new List<string>();
        Navigation.LocationChanged += (_, e) => visited.Add(e.Location);

        var page = await OpenAtAsync("plan");

        await UntilAsync(() => Button(page, "Create cluster"));
        Assert.EndsWith("step=plan", Assert.Single(visited), StringComparison.Ordinal);
    }

    [Fact]
    public async Task UrlOfThePlan_DamagedDraft_BeginsAtTheFirstStep()
    {
        ToNetwork(await OpenAsync());
        Tab.Item = "damaged!";

        Assert.Equal("", Field(await OpenAtAsync("plan"), "Cluster name").GetAttribute("value"));
    }

    [Fact]
    public async Task Create_FromARestoredDraft_DeletesIt()
    {
        ToNetwork(await OpenAsync());
        var page = await OpenAtAsync("plan");
        await UntilAsync(() => Button(page, "Create cluster"));

        await ClickAsync(page, "Create cluster");

        Assert.Equal((1, null), (Deployments.Created, Tab.Item));
    }

    private async Task<IRenderedComponent<CreateClusterPage>> OpenAtAsync(string step)
    {
        await DisposeComponentsAsync();
        Navigation.NavigateTo($"/clusters/new?step={step}");
        return Render<CreateClusterPage>();
    }
}
