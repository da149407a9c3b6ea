using AngleSharp.Dom;
using Bunit;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Components.Pages.Clusters;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class MaintainNodesPageTests : WebTestContext
{
    private NavigationManager Navigation => Services.GetRequiredService<NavigationManager>();

    [Fact]
    public async Task Plan_CommandInAWindow_StartsAWaitingDeployment()
    {
        var (cluster, page) = await OpenAsync("worker1");
        Field(page, "Command").Change("dnf -y update");
        Field(page, "Restart the hosts").Change("needed");
        await ClickAsync(page, "Show plan");
        await UntilAsync(() =>
            Assert.Contains("Run a command on worker worker1 of cluster demo", page.Find(".plan").TextContent, StringComparison.Ordinal)
        );

        Check(page, "Wait for a maintenance window").Change(true);
        Check(page, "Sunday").Change(false);
        Field(page, "From").Change("23:00");
        Field(page, "Time zone").Change("Europe/Berlin");
        Check(page, "Wait until another user approves it").Change(true);
        await ClickAsync(page, "Maintain nodes");

        await UntilAsync(() => Assert.Contains("/deployments/", Navigation.Uri, StringComparison.Ordinal));
        var started = Assert.Single(await Deployments.ListAsync(cluster.Id, 10, Token), d => d.Kind == DeploymentKind.MaintainNodes);
        var plan = await Deployments.ReadPlanAsync(started.Id, Token);
        Assert.Equal(
            ["enter-maintenance", "drain-node", "run-command", "restart-host", "verify-node", "uncordon-node", "spread-dns"],
            plan.Stages.Select(s => s.Step)
        );
        Assert.True(plan.Start!.NeedsApproval);
        Assert.Equal([DayOfWeek.Saturday], plan.Start.Window!.Days);
        Assert.Equal(
            (new TimeOnly(23, 0), new TimeOnly(4, 0), "Europe/Berlin"),
            (plan.Start.Window.From, plan.Start.Window.To, plan.Start.Window.TimeZone)
        );
    }

    [Fact]
    public async Task Start_WindowWithoutDays_IsReportedAndNothingStarts()
    {
        var (cluster, page) = await OpenAsync("worker1");
        await ClickAsync(page, "Show plan");
        await UntilAsync(() => page.Find(".plan"));

        Check(page, "Wait for a maintenance window").Change(true);
        Check(page, "Saturday").Change(false);
        Check(page, "Sunday").Change(false);
        await ClickAsync(page, "Maintain nodes");

        Assert.Contains("Choose the days on which the maintenance window opens", page.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain(await Deployments.ListAsync(cluster.Id, 10, Token), d => d.Kind == DeploymentKind.MaintainNodes);
    }

    [Fact]
    public async Task Plan_InvalidNumbers_AreReportedAtTheirFields()
    {
        var (_, page) = await OpenAsync("worker1");
        Field(page, "Command").Change("true");
        Field(page, "Command timeout (minutes)").Change("soon");
        Field(page, "Workers at once").Change("all");
        Field(page, "Maximum unavailable nodes").Change("some");

        await ClickAsync(page, "Show plan");

        Assert.Equal(3, page.FindAll(".field-error").Count);
        Assert.Empty(page.FindAll(".plan"));
    }

    [Fact]
    public async Task Plan_ValuesOutOfRange_AreReportedAtTheirFields()
    {
        var (_, page) = await OpenAsync("worker1");
        Field(page, "Command").Change("CLUSTERPANEL_END");
        Field(page, "Workers at once").Change("0");
        Field(page, "Maximum unavailable nodes").Change("0");
        Field(page, "Drain timeout (minutes)").Change("500");

        await ClickAsync(page, "Show plan");

        await UntilAsync(() => Assert.Equal(4, page.FindAll(".field-error").Count));
    }

    [Fact]
    public async Task Plan_OtherNodesAreChosen_MustBeShownAgain()
    {
        var (_, page) = await OpenAsync("worker1");
        await ClickAsync(page, "Show plan");
        await UntilAsync(() => page.Find(".plan"));

        Check(page, "All nodes").Change(true);

        Assert.Empty(page.FindAll(".plan"));
        Assert.All(page.FindAll("section[aria-label=Nodes] input"), i => Assert.True(i.HasAttribute("checked")));
    }

    private async Task<(Cluster Cluster, IRenderedComponent<MaintainNodesPage> Page)> OpenAsync(string node)
    {
        var cluster = await AddReadyClusterAsync();
        var host = cluster.Spec.Members.Single(m => m.HostName == node).HostId;
        Navigation.NavigateTo($"/clusters/{cluster.Id}/nodes/maintain?host={host}");
        return (cluster, Render<MaintainNodesPage>(p => p.Add(c => c.Id, cluster.Id)));
    }

    private static IElement Check(IRenderedComponent<MaintainNodesPage> page, string label) =>
        page.FindAll("label.with").Single(l => l.TextContent.Trim() == label).QuerySelector("input")!;
}
