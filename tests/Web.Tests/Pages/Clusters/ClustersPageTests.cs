using Bunit;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Components.Pages.Clusters;
using ClusterPanel.Web.Components.Pages.Home;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class ClustersPageTests : WebTestContext
{
    [Fact]
    public async Task Clusters_ResetAndCreatedAgain_ListsTheNewOneAndKeepsTheOldOneBelow()
    {
        var (reset, created) = await ResetAndCreateAgainAsync();

        var page = Render<ClustersPage>();
        Assert.Equal([$"/clusters/{created.Id}"], Links(page, "Clusters"));
        Assert.Empty(page.FindAll("table[aria-label='Reset clusters']"));
        await page.InvokeAsync(() => Button(page, "Reset clusters (1)").Click());

        Assert.Equal([$"/clusters/{reset.Id}"], Links(page, "Reset clusters"));
    }

    [Fact]
    public async Task Clusters_ResetWithAHostToClean_StaysInTheList()
    {
        var (reset, created) = await ResetAndCreateAgainAsync();
        reset.Spec = reset.Spec with { NotCleaned = [created.Spec.Members[0]] };

        var page = Render<ClustersPage>();

        Assert.Equal(2, Links(page, "Clusters").Count());
    }

    [Fact]
    public async Task Home_ResetAndCreatedAgain_ListsTheNewOne()
    {
        var (_, created) = await ResetAndCreateAgainAsync();

        Assert.Equal([$"/clusters/{created.Id}"], Links(Render<HomePage>(), "Clusters"));
    }

    [Fact]
    public async Task Home_OnlyClusterWasReset_LeadsToANewOne()
    {
        var (_, created) = await ResetAndCreateAgainAsync();
        (created.Spec, created.Status) = (created.Spec with { Members = [] }, ClusterStatus.Removed);

        var page = Render<HomePage>();

        Assert.Equal("/clusters/new", Button(page, "Create cluster").GetAttribute("href"));
        Assert.Equal("/clusters/adopt", Button(page, "Adopt a cluster").GetAttribute("href"));
    }

    private static IEnumerable<string?> Links<T>(IRenderedComponent<T> page, string table)
        where T : IComponent => page.FindAll($"table[aria-label='{table}'] a.name").Select(a => a.GetAttribute("href"));

    private async Task<(Cluster Reset, Cluster Created)> ResetAndCreateAgainAsync()
    {
        var (created, deployment, _) = await AddDeploymentAsync();
        Deployments.Set(deployment.Id, DeploymentStatus.Succeeded);
        var reset = new Cluster
        {
            Name = created.Name,
            Spec = created.Spec with { Members = [] },
            Status = ClusterStatus.Removed,
        };
        Clusters.Add(reset);
        return (reset, created);
    }
}
