using Bunit;
using ClusterPanel.Core.Changes;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class DriftPanelTests : ClusterPageContext
{
    [Fact]
    public async Task Drift_MemberIsUnreachable_SaysThatItsConfigurationIsUnknown()
    {
        Sessions.Unreachable["10.0.0.12"] = true;

        var page = await OpenReadyAsync();

        await UntilAsync(() =>
            Assert.Contains(page.FindAll("table[aria-label='Configuration drift'] tbody tr"), r =>
                r.Children[0].TextContent == "master2" && r.TextContent.Contains("Configuration unknown.", StringComparison.Ordinal)
            )
        );
        Assert.DoesNotContain("Repair master2", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Drift_NodeWasDeleted_OffersItsRepair()
    {
        var page = await OpenReadyAsync();
        await UntilAsync(() => Assert.Contains("5 of 5 ready", page.Markup, StringComparison.Ordinal));

        Reader.Gone.Add("worker1");

        await UntilAsync(() =>
            Assert.Contains(
                "Its Node is missing in the cluster.",
                page.Find("table[aria-label='Configuration drift']").TextContent,
                StringComparison.Ordinal
            )
        );
        var worker = Assert.Single(await Clusters.ListAsync(Token)).Spec.Workers.First();
        Assert.EndsWith(
            $"/nodes/{worker.HostId}/repair",
            page.FindAll("a").Single(a => a.TextContent.Trim() == "Repair worker1").GetAttribute("href"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Drift_ClusterIsBeingChanged_IsNotShown()
    {
        Reader.Gone.Add("worker1");
        var page = await OpenReadyAsync();
        await UntilAsync(() => Assert.NotEmpty(page.FindAll("table[aria-label='Configuration drift']")));

        var cluster = Assert.Single(await Clusters.ListAsync(Token));
        var changes = Services.GetRequiredService<ClusterChangeService>();
        var change = new RepairNodes(cluster.Id, [cluster.Spec.Workers.First().HostId]);
        await changes.StartAsync(change, (await changes.PreviewAsync(change, Token)).Hash, Token);

        await UntilAsync(() => Assert.Empty(page.FindAll("table[aria-label='Configuration drift']")));
    }
}
