using Bunit;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Components.Pages.Clusters;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class ResetPageTests : WebTestContext
{
    [Fact]
    public async Task Hosts_OneIsUnreachable_IsSkippedAndTheOthersListTheirLeftovers()
    {
        Sessions.Unreachable["10.0.0.22"] = true;
        Sessions.Left["10.0.0.11"] = "unit kubelet runs\ninterface cni0\n";

        var page = await OpenAsync();

        await UntilAsync(() => Assert.Contains("1 of 5 unreachable", page.Markup, StringComparison.Ordinal));
        Assert.Contains("2 changes to undo", Row(page, "master1").TextContent, StringComparison.Ordinal);
        Assert.Contains("nothing left of this cluster", Row(page, "worker1").TextContent, StringComparison.Ordinal);
        Assert.Contains("10.0.0.22 does not respond", Row(page, "worker2").TextContent, StringComparison.Ordinal);
        Assert.Contains("4 hosts", page.Find(".plan").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Hosts_MoreLeftoversThanAreListed_SaysThatTheCountIsAMinimum()
    {
        Sessions.Left["10.0.0.11"] = string.Concat(Enumerable.Range(1, 150).Select(n => $"file /etc/{n}\n"));

        var page = await OpenAsync();

        await UntilAsync(() => Assert.Contains("at least 100 changes to undo", Row(page, "master1").TextContent, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Reset_NameNotEntered_DoesNothing()
    {
        var page = await OpenAsync();

        await page.InvokeAsync(() => Button(page, "Reset cluster").Click());

        Assert.Contains("Type the name demo exactly.", page.Markup, StringComparison.Ordinal);
        Assert.Single(await Deployments.ListAsync(null, 10, Token));
    }

    [Fact]
    public async Task Reset_NameEntered_StartsThePlanShown()
    {
        var page = await OpenAsync();

        Field(page, "Type demo to confirm").Change("demo");
        await page.InvokeAsync(() => Button(page, "Reset cluster").Click());

        await UntilAsync(() =>
            Assert.Contains("/deployments/", Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal)
        );
        var deployment = Assert.Single(await Deployments.ListAsync(null, 10, Token), d => d.Kind == DeploymentKind.ResetCluster);
        Assert.Equal("maria", deployment.CreatedBy);
        Assert.Equal(5, (await Deployments.ReadPlanAsync(deployment.Id, Token)).Members().Count());
    }

    private async Task<IRenderedComponent<ResetPage>> OpenAsync()
    {
        var cluster = await AddReadyClusterAsync();
        return Render<ResetPage>(p => p.Add(c => c.Id, cluster.Id));
    }

    private static AngleSharp.Dom.IElement Row(IRenderedComponent<ResetPage> page, string host) =>
        page.FindAll("table[aria-label='Hosts to be cleaned'] tbody tr").Single(r => r.Children[0].TextContent == host);
}
