using Bunit;
using ClusterPanel.Web.Components.Pages.Clusters;

namespace ClusterPanel.Web.Tests.Pages;

/// <summary>A signed-in operator on the page of a ready cluster.</summary>
public abstract class ClusterPageContext : WebTestContext
{
    protected async Task<IRenderedComponent<ClusterPage>> OpenReadyAsync(string? leaves = null)
    {
        var cluster = await AddReadyClusterAsync();
        if (cluster.Spec.Members.FirstOrDefault(m => m.HostName == leaves) is { } member)
        {
            cluster.Spec = cluster.Spec with { Members = [.. cluster.Spec.Members.Where(m => m != member)], NotCleaned = [member] };
        }

        await WatchAsync();
        return Render<ClusterPage>(p => p.Add(c => c.Id, cluster.Id));
    }

    protected IRenderedComponent<NodesPage> NodesTab(IRenderedComponent<ClusterPage> overview) =>
        Render<NodesPage>(p => p.Add(c => c.Id, overview.Instance.Id));

    protected static string Row(IRenderedComponent<NodesPage> page, string node) =>
        page.FindAll("table[aria-label='Nodes'] tbody tr").Single(r => r.QuerySelector("strong")!.TextContent == node).TextContent;
}
