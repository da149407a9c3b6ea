using System.Text;
using Bunit;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Builds;
using ClusterPanel.Web.Components.Pages.Builds;
using ClusterPanel.Web.Tests.Fakes;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class BuildPagesTests : WebTestContext
{
    [Fact]
    public async Task Build_NothingChosen_OrdersTheNewestVersionOfCalicoForMostHosts()
    {
        var hosts = Enumerable.Range(1, 3).Select(i => Samples.Usable($"h{i}", $"10.0.0.{i}", Guid.Empty)).ToList();
        hosts[1..].ForEach(h => h.Facts = h.Facts! with { Architecture = "arm64" });
        await Hosts.AddAsync(hosts, Samples.Seeded, Token);

        await ClickAsync(Render<BuildPackagePage>(), "Build package");

        var order = Assert.Single(Builds.Orders);
        Assert.Equal(("1.37", "arm64", "calico"), (order.Version, order.Architecture, order.PodNetwork));
        Assert.Equal(0, Builds.Contacts);
    }

    [Fact]
    public async Task Version_PodNetworkChanges_FollowsOnlyUntilTheUserChoosesOne()
    {
        var page = Render<BuildPackagePage>();
        await page.InvokeAsync(() => Field(page, "Pod network").Change("own"));
        Assert.Equal("1.38", Field(page, "Version").GetAttribute("value"));

        await page.InvokeAsync(() => Field(page, "Version").Change("1.38"));
        await page.InvokeAsync(() => Field(page, "Pod network").Change("calico"));

        Assert.Equal("1.38", Field(page, "Version").GetAttribute("value"));
    }

    [Fact]
    public async Task LookUp_SourceHasANewerPatch_ShowsWhatABuildTakesAndKeepsIt()
    {
        Builds.Versions = [new(1, 37, 2)];
        Builds.Patches = [new("containerd", new(2, 3, 99), DateTimeOffset.UnixEpoch)];
        var page = Render<BuildPackagePage>();
        Assert.Contains("Not looked up: containerd, runc", page.Markup, StringComparison.Ordinal);

        await ClickAsync(page, "Look up the newest patches");

        Assert.Matches("(?s)containerd 2.3.99.*Looked up on 1970", Render<BuildPackagePage>().Markup);
        Assert.Equal(1, Builds.Contacts);
    }

    [Fact]
    public async Task Build_DefaultAddOnIsCleared_LeavesOutOnlyThatOne()
    {
        var page = Render<BuildPackagePage>();

        await page.InvokeAsync(() => page.Find("input[type=checkbox]").Change(false));
        await ClickAsync(page, "Build package");

        var order = Assert.Single(Builds.Orders);
        Assert.Equal(["metrics-server"], order.WithoutAddOns);
        Assert.Empty(order.AddOns);
    }

    [Fact]
    public async Task Build_FromAClustersAddOns_KeepsItsPatchAndPodNetwork()
    {
        var basis = await Packages.AddAsync(Samples.Package(), Samples.Seeded, Token);
        Services.GetRequiredService<NavigationManager>().NavigateTo($"/packages/build?basedOn={basis.Id}");
        var page = Render<BuildPackagePage>();

        await page.InvokeAsync(() => page.Find("input[type=checkbox]").Change(true));
        await ClickAsync(page, "Build package");

        var order = Assert.Single(Builds.Orders);
        Assert.Equal(("1.20.2", basis.Id, null, "metrics-server"), (order.Version, order.BasedOn, order.PodNetwork, order.AddOns.Single()));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Build_FromAVersionThatAnUpgradeLacks_OrdersItWithTheGivenTags(bool hasBasis)
    {
        Guid? basis = hasBasis ? (await Packages.AddAsync(Samples.Package(), Samples.Seeded, Token)).Id : null;
        var list = Render<UpgradeBuilds>(p => p.Add(c => c.Missing, [new("1.35", [new("1.34"), new("1.35") { BasedOn = basis }])]));
        Assert.Equal("1.34, 1.35", list.FindAll("tbody td")[1].TextContent.Trim());
        Services.GetRequiredService<NavigationManager>().NavigateTo(list.FindAll("td a")[1].GetAttribute("href")!);
        var page = Render<BuildPackagePage>();

        await ClickAsync(page, "More images, other versions of parts");
        await page.InvokeAsync(() => page.FindAll("textarea")[1].Change("etcd=3.6.6-0"));
        await ClickAsync(page, "Build package");

        var order = Assert.Single(Builds.Orders);
        Assert.Equal(("1.35", basis, "etcd=3.6.6-0"), (order.Version, order.BasedOn, order.Versions.Single()));
    }

    [Fact]
    public async Task LookUp_FailsAndThenAnswers_SaysWhyAndKeepsTheChosenMinor()
    {
        var page = Render<BuildPackagePage>();
        await page.InvokeAsync(() => page.FindAll("input[name=version]")[2].Change(true));
        await ClickAsync(page, "Look up the newest patches");
        Assert.Equal("dl.k8s.io cannot be reached.", page.Find("[role=alert]").TextContent.Trim());
        Builds.Versions = [new(1, 38, 0), new(1, 37, 3), new(1, 36, 7)];

        await ClickAsync(page, "Look up the newest patches");

        Assert.Equal(["1.38.0", "1.37.3", "1.36.7"], page.FindAll("td strong").Select(s => s.TextContent));
        Assert.Equal("1.36.7", Field(page, "Version").GetAttribute("value"));
    }

    [Fact]
    public async Task Build_OwnNetworkSavedByPowerShell_WaitsForItAndOrdersItsText()
    {
        var page = Render<BuildPackagePage>();
        await page.InvokeAsync(() => Field(page, "Pod network").Change("own"));
        Assert.True(Button(page, "Build package").HasAttribute("disabled"));

        page.FindComponent<InputFile>()
            .UploadFiles(InputFileContent.CreateFromBinary(Encoding.Unicode.GetBytes("\uFEFFkind: List"), "net.yaml"));
        await ClickAsync(page, "Build package");

        Assert.Equal([(null, "kind: List")], Builds.Orders.Select(o => (o.PodNetwork, o.PodNetworkManifest)));
    }

    [Fact]
    public async Task List_BuildRunsAndSucceeds_ShowsBytesAndSpeedAndReportsIt()
    {
        var build = new Build(Guid.NewGuid(), "v1.34.3", "amd64", Actor.Panel, Samples.Noon) { Parts = 17 };
        Builds.All = [build with { Status = BuildStatus.Fetching, Transfers = [new("kubelet", 1_500_000, 58_500_000, 2_500_000)] }];
        var built = 0;
        var list = Render<BuildList>(p => p.Add(c => c.OnBuilt, () => built++));
        Assert.Equal(["kubelet", "", "1.5 MB of 58.5 MB", "2.5 MB/s"], list.FindAll("td").Select(c => c.TextContent.Trim()));

        Builds.All = [build with { Status = BuildStatus.Succeeded, PackageId = Guid.NewGuid() }];

        await UntilAsync(() => Assert.Contains("checked and registered", list.Markup, StringComparison.Ordinal));
        Assert.Equal(1, built);
        Assert.Empty(Render<BuildList>().FindAll("section"));
    }

    [Fact]
    public async Task Sources_PresetChosen_KeepsRulesAndThePasswordThatItNeverShows()
    {
        Builds.Sources = new() { Mirrors = ["quay.io=harbor.example.org"], Credentials = [new("harbor.example.org", "robot", "s3cret")] };
        var page = Render<SourcesPage>();
        Assert.DoesNotContain("s3cret", page.Markup, StringComparison.Ordinal);

        await page.InvokeAsync(() => Field(page, "Default source").Change("china"));
        await ClickAsync(page, "Save");

        Assert.Equal(["china", "quay.io=harbor.example.org"], Builds.Sources.Mirrors);
        Assert.Equal("s3cret", Assert.Single(Builds.Sources.Credentials).Password);
    }
}
