using Bunit;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Steps;
using ClusterPanel.Web.Components.Pages.Clusters;
using ClusterPanel.Web.Tests.Fakes;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class ReplaceMasterPageTests : WebTestContext
{
    [Fact]
    public async Task Replace_MasterWasReinstalled_OffersItself()
    {
        var cluster = await AddReadyClusterAsync();
        var old = cluster.Spec.ControlPlane.First();
        var page = Render<ReplaceMasterPage>(p => p.Add(c => c.Id, cluster.Id).Add(c => c.HostId, old.HostId));

        await UntilAsync(() => Assert.Contains("the same host, reinstalled", page.Markup, StringComparison.Ordinal));
        page.Find("input[aria-label='Select master1 itself']").Change(true);

        await UntilAsync(() =>
            Assert.Contains("Replace master master1 of cluster demo with master1", page.Find(".plan").TextContent, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Replace_ManyUnavailableHosts_ListsOnlyTheFirst()
    {
        var cluster = await AddReadyClusterAsync();
        var unapproved = Enumerable
            .Range(1, 25)
            .Select(i => new Core.Hosts.Host
            {
                Name = $"new{i}",
                Address = $"10.9.0.{i}",
                CredentialId = Guid.Empty,
            });
        await Hosts.AddAsync([.. unapproved], Samples.Seeded, Token);

        var page = Render<ReplaceMasterPage>(p => p.Add(c => c.Id, cluster.Id).Add(c => c.HostId, cluster.Spec.Members[0].HostId));

        await UntilAsync(() => Assert.Equal("… and 15 more hosts that are not available.", page.Find("td[colspan]").TextContent));
    }

    [Fact]
    public async Task Replace_ReachableMaster_IsDrainedAsTheFieldsSay()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Render<ReplaceMasterPage>(p =>
            p.Add(c => c.Id, cluster.Id).Add(c => c.HostId, cluster.Spec.ControlPlane.First().HostId)
        );
        await UntilAsync(() => Assert.Contains("the same host, reinstalled", page.Markup, StringComparison.Ordinal));
        page.Find("input[aria-label='Select master1 itself']").Change(true);
        await UntilAsync(() => page.FindComponent<ConfirmPlan>());

        Field(page, "Drain timeout (minutes)").Change("12");
        page.Find("section[aria-label=Drain] input[type=checkbox]").Change(true);

        await UntilAsync(() =>
            Assert.Equal(new DrainOptions(12, true), Assert.IsType<ReplaceMaster>(page.FindComponent<ConfirmPlan>().Instance.Change).Drain)
        );
    }
}
