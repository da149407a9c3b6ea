using Bunit;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Web.Components.Pages.Clusters;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class WhatIfPagesTests : ClusterPageContext
{
    public WhatIfPagesTests() =>
        Reader.Placement = new(
            [new("worker1", 1999, 2000, 300L << 20, 4L << 30)],
            ["worker1"],
            [.. Enumerable.Range(10, 12).Select(i => new PlacedWorkload("Deployment", "shop", $"app{i}", ["worker1"]))],
            [new("StatefulSet", "shop", "db", ["worker1"], "disk")]
        );

    [Fact]
    public async Task NodesTab_Requests_AreReadOnDemandAndUnknownAfterAFailure()
    {
        var page = NodesTab(await OpenReadyAsync());
        await UntilAsync(() => Assert.Matches(@"1.999 / 2 \(99 %\)\s*300 MiB / 4.0 GiB \(7 %\)", Row(page, "worker1")));
        Reader.Cordoned.Add("worker1");
        await UntilAsync(() => Assert.Matches("cordoned", Row(page, "worker1")));
        Assert.Equal(1, Reader.PlacementReads);

        Reader.Placement = null;
        await ClickAsync(page, "Refresh requests");
        await ClickAsync(page, "Why the requests are unknown");

        Assert.Matches(@"unknown\s*unknown", Row(page, "worker1"));
        Assert.Contains("No master lists the pods.", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task NodePage_ManyWorkloads_ShowsTheRestOnRequest()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Render<NodeDiagnosisPage>(p => p.Add(c => c.Id, cluster.Id).Add(c => c.HostId, cluster.Spec.Workers.First().HostId));
        await UntilAsync(() => Assert.Matches("No name resolves", page.Find("[aria-label='If worker1 is lost'] .what-if").TextContent));

        await ClickAsync(page, "Show 2 more");

        Assert.Equal(12, page.FindAll(".what-if [aria-label=Workloads] li").Count);
    }

    [Fact]
    public async Task Plan_WorkloadsAreAtRisk_NamesThemAndCanStart()
    {
        var cluster = await AddReadyClusterAsync();
        var drain = new MaintainNodes(cluster.Id, [cluster.Spec.Workers.First().HostId], new(new(), null, null));

        var page = Render<ConfirmPlan>(p => p.Add(c => c.Change, drain).Add(c => c.Action, "Start"));

        await UntilAsync(() =>
            Assert.Equal("StatefulSet shop/db: disk worker1", page.Find(".what-if [aria-label='Local volumes'] li").TextContent)
        );
        Assert.False(Button(page, "Start").HasAttribute("disabled"));
    }

    [Fact]
    public async Task Plan_LosesData_StartsOnlyAfterItsAcceptance()
    {
        Reader.Placement = Reader.Placement! with { WithEmptyDir = [new("Deployment", "shop", "cache", ["worker1"])] };
        var cluster = await AddReadyClusterAsync();
        var drain = new MaintainNodes(cluster.Id, [cluster.Spec.Workers.First().HostId], new(new(), null, null));
        var page = Render<ConfirmPlan>(p => p.Add(c => c.Change, drain).Add(c => c.Action, "Start"));
        await UntilAsync(() => Assert.Contains("shop/cache", page.Find("[aria-label=Risks]").TextContent, StringComparison.Ordinal));
        Assert.True(Button(page, "Start").HasAttribute("disabled"));

        await page.Find("[aria-label=Risks] input").ChangeAsync(new() { Value = true });

        await UntilAsync(() => Assert.False(Button(page, "Start").HasAttribute("disabled")));
    }
}
