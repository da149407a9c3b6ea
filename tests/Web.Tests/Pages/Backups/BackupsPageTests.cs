using Bunit;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Web.Components.Pages.Backups;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class BackupsPageTests : WebTestContext
{
    [Fact]
    public async Task Clusters_Many_AreFoldedWithTheOverdueOneFirst()
    {
        const string Links = "[aria-label='Backups of clusters'] a";
        var spec = (await AddReadyClusterAsync()).Spec;
        var more = Enumerable
            .Range(10, 24)
            .Select(i => new Cluster
            {
                Name = $"z{i}",
                Spec = spec,
                Status = ClusterStatus.Ready,
            })
            .ToList();
        more.ForEach(c => Clusters.Add(c));
        Backups.RecoveryKey = "key";
        Backups.Schedules[more[^1].Id] = new(more[^1].Id) { DueAt = Time.GetUtcNow().AddDays(-1) };

        var page = Render<BackupsPage>();

        await UntilAsync(() => Assert.Equal((20, "z33"), (page.FindAll(Links).Count, page.Find(Links).TextContent)));
        await ClickAsync(page, "Show 5 more");
        Assert.Equal(25, page.FindAll(Links).Count);
    }
}
