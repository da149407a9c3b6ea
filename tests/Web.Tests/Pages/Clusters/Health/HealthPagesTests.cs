using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Bunit;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Components.Pages.Clusters;
using ClusterPanel.Web.Components.Pages.Home;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class HealthPagesTests : ClusterPageContext
{
    [Theory]
    [InlineData(HealthLevel.Down)]
    [InlineData(HealthLevel.Unknown)]
    public async Task Pages_ClusterIsDownOrUnseen_AllSaySoAndNoNodeIsGreen(HealthLevel level)
    {
        var cluster = await AddReadyClusterAsync();
        await ReportAsync(cluster, new HealthFinding("cause", level, "<b>Lost</b>"));

        var page = Render<ClusterPage>(p => p.Add(c => c.Id, cluster.Id));
        var home = Render<HomePage>();

        IElement[] labels = [page.Find(".page-title .with"), home.Find("td:nth-child(2)"), Render<ClustersPage>().Find("td:nth-child(2)")];
        Assert.All(labels, l => Assert.Equal([$"{level}", "checked 7 s ago"], l.QuerySelectorAll(".status, .age").Select(Text)));
        Assert.All([page.Find(".finding"), home.Find(".finding")], f => Assert.Equal("<b>Lost</b>", f.TextContent));
        Assert.Contains("Last seen: Ready", Row(NodesTab(page), "worker1"), StringComparison.Ordinal);
        Assert.Empty(page.FindAll("section[aria-label=Nodes] .tone-ok"));
    }

    [Fact]
    public async Task Pages_PlannedOutage_AreNotGreen()
    {
        var cluster = await AddReadyClusterAsync();
        HealthFinding outage = new(HealthFinding.PlannedOutageKey, HealthLevel.Healthy, "As planned.");
        await ReportAsync(cluster, outage);
        var (from, to) = (DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddHours(1));

        var label = Render<ClusterPage>(p => p.Add(c => c.Id, cluster.Id)).Find(".page-title .status");
        var slice = HealthSlice.Of([new(from, to, HealthLevel.Healthy, [outage])], from, to);

        Assert.Equal(("Planned outage", "Planned", to - from), (Text(label), slice.Look, slice.PlannedOutage));
        Assert.Empty(slice.Times);
    }

    [Theory]
    [InlineData(Role.Operator, "Replace master1, Diagnose")]
    [InlineData(Role.Viewer, "Diagnose")]
    public async Task Findings_Role_HasOnlyItsButtons(Role role, string buttons)
    {
        Authorization.SetRoles($"{role}");
        var cluster = await AddReadyClusterAsync();
        await ReportAsync(
            cluster,
            new("host", HealthLevel.Degraded, "Dead.") { Remedy = Remedy.Replace, HostId = cluster.Spec.Members[0].HostId },
            new("dns", HealthLevel.Degraded, "No DNS.") { Remedy = Remedy.Diagnose }
        );

        Assert.Equal(buttons, string.Join(", ", Render<HomePage>().FindAll(".findings a").Select(Text)));
    }

    [Fact]
    public async Task Findings_Many_AreFolded()
    {
        await ReportAsync(
            await AddReadyClusterAsync(),
            [.. Enumerable.Range(0, 40).Select(i => new HealthFinding($"{i}", HealthLevel.Degraded, "Dead."))]
        );
        var home = Render<HomePage>();
        Assert.Equal(5, home.FindAll(".finding").Count);

        await ClickAsync(home, "Show all 40 findings");

        Assert.Equal(40, home.FindAll(".finding").Count);
    }

    [Fact]
    public async Task Lists_ManyClusters_AreFoldedWithTheWorstFirst()
    {
        var spec = (await AddReadyClusterAsync()).Spec;
        for (var i = 10; i < 40; i++)
        {
            var cluster = new Cluster
            {
                Name = $"c{i}",
                Spec = spec,
                Status = ClusterStatus.Ready,
            };
            Clusters.Add(cluster);
            await ReportAsync(cluster, new HealthFinding("cause", i == 39 ? HealthLevel.Down : HealthLevel.Degraded, "Dead."));
        }

        var (home, list) = (Render<HomePage>(), Render<ClustersPage>());

        Assert.Equal(["c39", "c10", "c11", "c12", "c13"], home.FindAll("h3").Select(Text));
        Assert.Equal((10, 25), (home.FindAll("[aria-label=Clusters] .name").Count, list.FindAll(".name").Count));
        Assert.Equal("c39", Text(list.Find(".name")));
        await ClickAsync(home, "Show 25 more");
        await ClickAsync(list, "Show 6 more");
        Assert.Equal((30, 31), (home.FindAll("h3").Count, list.FindAll(".name").Count));
    }

    [Theory]
    [InlineData(9, false)]
    [InlineData(11, true)]
    public async Task Tabs_Opened_AskForAReadingOnlyIfTheLastIsOld(int seconds, bool asks)
    {
        var (cluster, views) = (await AddReadyClusterAsync(), Services.GetRequiredService<ClusterViews>());
        var health = await Services.GetRequiredService<HostsHealthService>().ReadAsync(cluster, null, Token);
        views.Set(cluster.Id, v => v with { Health = health with { ReadAt = Time.GetUtcNow().AddSeconds(-seconds) } });

        var page = Render<ClusterPage>(p => p.Add(c => c.Id, cluster.Id));
        Assert.Equal(asks, views.TakeAsked(cluster.Id));
        NodesTab(page);
        Assert.Equal(asks, views.TakeAsked(cluster.Id));
    }

    [Theory]
    [InlineData(HealthFinding.WorkKey)]
    [InlineData(HealthFinding.VersionKey)]
    public async Task Home_NoteThatOnlyInforms_NeedsNoAttention(string key)
    {
        await ReportAsync(await AddReadyClusterAsync(), new HealthFinding(key, HealthLevel.Healthy, "A note."));

        Assert.Empty(Render<HomePage>().FindAll("section[aria-label='Needs attention']"));
    }

    [Fact]
    public async Task Remedy_Each_LeadsToAPage()
    {
        var cluster = await AddReadyClusterAsync();
        var id = cluster.Spec.Members[0].HostId;
        var finding = new HealthFinding("key", HealthLevel.Down, "Text.") { HostId = id, DeploymentId = id };
        var routes = typeof(HomePage).Assembly.GetTypes().SelectMany(t => t.GetCustomAttributes(false).OfType<RouteAttribute>());
        var pages = routes.Select(r => string.Join('/', r.Template.Split('/').Select(s => s.StartsWith('{') ? "[0-9a-f-]{36}" : s)));
        var anyPage = new Regex($@"^({string.Join('|', pages)})(\?|$)");

        Assert.All(Enum.GetValues<Remedy>(), r => Assert.Matches(anyPage, RemedyLink.Of(cluster, finding with { Remedy = r })?.Href));
    }

    [Fact]
    public async Task Findings_NodeWasDeleted_OfferItsRepairOnce()
    {
        Reader.Gone.Add("worker1");

        var page = await OpenReadyAsync();

        await UntilAsync(() =>
            Assert.Contains("Its Node is missing", Button(page, "Repair worker1").ParentElement!.TextContent, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task History_ShortOutageAndStoppedPanel_AreInBothBarsAndOnTheTimeLine()
    {
        var cluster = await AddReadyClusterAsync();
        var start = Time.GetUtcNow().AddMinutes(1);
        var outage = start.AddHours(1);
        Time.Advance(TimeSpan.FromHours(20));
        History.Periods.AddRange([
            new(cluster.Id, HealthLevel.Healthy, [], start, outage),
            new(cluster.Id, HealthLevel.Down, [new("etcd", HealthLevel.Down, "No quorum.")], outage, outage.AddSeconds(20)),
            new(cluster.Id, HealthLevel.Healthy, [], outage.AddSeconds(20), start.AddHours(6)),
            new(cluster.Id, HealthLevel.Healthy, [], start.AddHours(8), Time.GetUtcNow()) { Writer = Guid.NewGuid() },
        ]);

        var page = Render<HistoryPage>(p => p.Add(c => c.Id, cluster.Id));

        Assert.Equal([1, 1], page.FindAll(".bar").Select(b => b.QuerySelectorAll("[data-level=Down]").Length));
        Assert.Equal([9, 1], page.FindAll(".bar").Select(b => b.QuerySelectorAll("[data-level=Unknown]").Length));
        Assert.Equal(["Down 20 s", "Unknown 2 h 00 min", "Healthy 17 h 58 min"], page.Find(".sums").Children.Select(Text));
        Assert.Equal(["Healthy", "Unknown", "Healthy", "Down", "Healthy", "Deployment"], page.FindAll("li > .status").Select(Text));
        Assert.Contains("No quorum.", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task History_ClusterWasReset_EndsWithItsLastHealth()
    {
        var cluster = await AddReadyClusterAsync();
        History.Periods.Add(new(cluster.Id, HealthLevel.Healthy, [], Time.GetUtcNow().AddHours(-2), Time.GetUtcNow().AddHours(-1)));
        cluster.Status = ClusterStatus.Removed;

        Assert.Equal(
            ["Deployment", "Healthy"],
            Render<HistoryPage>(p => p.Add(c => c.Id, cluster.Id)).FindAll("li > .status").Select(Text)
        );
    }

    private static string Text(IElement element) => element.TextContent.Trim();

    private async Task ReportAsync(Cluster cluster, params HealthFinding[] findings)
    {
        var state = await Reader.ReadAsync(cluster, Token);
        var report = new HealthReport(findings[0].Level, Time.GetUtcNow().AddSeconds(-7), findings);
        Services.GetRequiredService<ClusterViews>().Set(cluster.Id, v => v with { State = state, Report = report });
    }
}
