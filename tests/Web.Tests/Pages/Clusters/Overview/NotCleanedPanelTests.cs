using Bunit;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Components.Pages.Clusters;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class NotCleanedPanelTests : ClusterPageContext
{
    [Fact]
    public async Task NotCleaned_ItsNodeAppears_IsCordonedAtOnceAndReported()
    {
        var page = await OpenReadyAsync(leaves: "worker2");
        await UntilAsync(() => Assert.Contains("Reachable again: clean it", Left(page), StringComparison.Ordinal));

        Reader.Nodes.Add(new NodeState("worker2", NodeRole.Worker, false, "v1.20.2", "10.0.0.22", null, true));

        await UntilAsync(() => Assert.Contains("Its Node registered again, cordoned", Left(page), StringComparison.Ordinal));
        Assert.Equal(["worker2"], Reader.Cordoned);
        var nodes = NodesTab(page);
        Assert.Contains("removed, not cleaned", Row(nodes, "worker2"), StringComparison.Ordinal);
        Assert.Empty(nodes.FindAll("[aria-label='Actions for worker2'], [aria-label='Select worker2']"));
    }

    [Fact]
    public async Task NotCleaned_HostIsUnreachable_SaysSo()
    {
        Sessions.Unreachable["10.0.0.22"] = true;

        var page = await OpenReadyAsync(leaves: "worker2");

        await UntilAsync(() => Assert.Contains("Unreachable", Left(page), StringComparison.Ordinal));
        Assert.Contains("10.0.0.22 does not respond", Left(page), StringComparison.Ordinal);
        Assert.Empty(Reader.Cordoned);
    }

    [Fact]
    public async Task NotCleaned_HostWasDestroyed_IsRemovedAfterItsNameIsEntered()
    {
        Sessions.Unreachable["10.0.0.22"] = true;
        var dialogs = RenderDialogs();
        var page = await OpenReadyAsync(leaves: "worker2");

        await page.InvokeAsync(() => page.Find("button[aria-label='Remove worker2 from the list']").Click());
        dialogs.WaitForElement("input");
        await ClickAsync(dialogs, "Remove from list");
        Assert.Single(Assert.Single(await Clusters.ListAsync(Token)).Spec.NotCleaned);
        Field(dialogs, "Type worker2 to confirm").Change("worker2");
        await ClickAsync(dialogs, "Remove from list");

        await UntilAsync(() => Assert.Empty(page.FindAll("table[aria-label='Hosts not cleaned']")));
        Assert.Empty(Assert.Single(await Clusters.ListAsync(Token)).Spec.NotCleaned);
    }

    private static string Left(IRenderedComponent<ClusterPage> page) =>
        page.Find("table[aria-label='Hosts not cleaned'] tbody").TextContent;
}
