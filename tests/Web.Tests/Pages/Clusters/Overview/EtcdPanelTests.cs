using Bunit;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Components.Pages.Clusters;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class EtcdPanelTests : ClusterPageContext
{
    [Fact]
    public async Task Hosts_NotCheckedForLong_AreShownAsOutdated()
    {
        var cluster = await AddReadyClusterAsync();
        IRenderedComponent<ClusterPage> Open(int minutes)
        {
            var health = new HostsHealth([], null, [], [], [], [], Time.GetUtcNow().AddMinutes(-minutes));
            Services.GetRequiredService<ClusterViews>().Set(cluster.Id, v => v with { Health = health });
            return Render<ClusterPage>(p => p.Add(c => c.Id, cluster.Id));
        }

        var (fresh, old) = (Open(1), Open(3));

        Assert.Empty(fresh.FindAll("section.past"));
        Assert.Equal(2, old.FindAll("section.past").Count);
        Assert.Contains("as of", old.Find("section[aria-label=etcd] .panel-head").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Etcd_NoMemberResponds_ShowsTheLastKnownMembersDimmed()
    {
        var (cluster, _, _) = await AddDeploymentAsync();
        var now = Services.GetRequiredService<TimeProvider>().GetUtcNow();
        var masters = cluster.Spec.ControlPlane.ToList();
        var last = new EtcdMemberState(new EtcdMember("1", "master1", "https://10.0.0.11:2380", true), true, false, 1024, "3.4.13");
        var health = new HostsHealth([], "nothing.", [], [], [], [], now)
        {
            LastEtcd = (
                [last, .. Enumerable.Repeat(last, 4).Select((m, i) => m with { Member = m.Member with { Id = $"{i + 2}" } })],
                now.AddMinutes(-1)
            ),
            Data = [new EtcdData(masters[0], 1000), new EtcdData(masters[1], null)],
        };

        var waits = Render<EtcdPanel>(p => p.Add(c => c.Cluster, cluster).Add(c => c.Health, health));
        var knows = Render<EtcdPanel>(p =>
            p.Add(c => c.Cluster, cluster)
                .Add(c => c.Health, health with { Data = [.. health.Data.Select(d => d with { CommitIndex = d.CommitIndex ?? 1001 })] })
        );
        await ClickAsync(waits, "Ways to restore the quorum");
        await ClickAsync(knows, "Ways to restore the quorum");

        Assert.Contains("master1", waits.Find("table.past").TextContent, StringComparison.Ordinal);
        Assert.Contains("no member responds", waits.Find("section[aria-label=etcd] [role=status]").TextContent, StringComparison.Ordinal);
        Assert.Contains($"the etcd of {masters[1].HostName} has not reported it.", waits.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain("/etcd/recover", waits.Markup, StringComparison.Ordinal);
        Assert.Contains($"/clusters/{cluster.Id}/etcd/recover", knows.Markup, StringComparison.Ordinal);
        Assert.Contains($"Of the reachable masters, {masters[1].HostName} has the newest data.", knows.Markup, StringComparison.Ordinal);
    }

    // Before Kubernetes 1.25, kubelet restarts etcd on all masters while the database is full.
    [Fact]
    public async Task Etcd_MajorityHasDataButNoQuorum_OffersToFreeSpace()
    {
        var (cluster, _, _) = await AddDeploymentAsync();
        var health = new HostsHealth([], "nothing.", [], [], [], [], Time.GetUtcNow())
        {
            Data = [.. cluster.Spec.ControlPlane.Select(m => new EtcdData(m, 1000))],
        };

        var panel = Render<EtcdPanel>(p => p.Add(c => c.Cluster, cluster).Add(c => c.Health, health));
        await ClickAsync(panel, "Ways to restore the quorum");

        Assert.Equal($"/clusters/{cluster.Id}/etcd/free-space", panel.Find(".disclosure-body a").GetAttribute("href"));
    }

    [Fact]
    public async Task Etcd_DatabaseIsFull_ShowsSizesAndWhatToDoButNoRecovery()
    {
        var (cluster, _, _) = await AddDeploymentAsync();
        var master = cluster.Spec.ControlPlane.First();
        var member = new EtcdMember("1", master.NodeName, $"https://{master.Address}:2380", true)
        {
            Alarms = [new EtcdAlarm("NOSPACE", "1")],
        };
        var health = new HostsHealth(
            [new EtcdMemberState(member, true, false, 2L << 30, "3.5.30") { InUseBytes = 1L << 28, QuotaBytes = 2L << 30 }],
            null,
            [],
            [],
            [],
            [],
            Services.GetRequiredService<TimeProvider>().GetUtcNow()
        );

        var panel = Render<EtcdPanel>(p => p.Add(c => c.Cluster, cluster).Add(c => c.Health, health));

        Assert.Contains("2.0 GiB of 2.0 GiB", panel.Find("table[aria-label='etcd members']").TextContent, StringComparison.Ordinal);
        Assert.Equal($"/clusters/{cluster.Id}/etcd/free-space", panel.Find("a").GetAttribute("href"));
        Assert.DoesNotContain("quorum", panel.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task LoadBalancers_MasterIsDown_ShowDiagramAndTable()
    {
        Sessions.Balancer =
            "now 1000\nmode ipvs\nmaster 10.0.0.11 in 200 400 7\nmaster 10.0.0.12 in 200 400 0\nmaster 10.0.0.13 out 000 970 0\n";

        var page = await OpenReadyAsync();

        // The wait advances the clock, so the first reading can already be shown as an old one.
        await UntilAsync(() =>
        {
            var picture = page.Find("svg.vip-picture");
            Assert.Contains("master3: down: no response.", picture.GetAttribute("aria-label"), StringComparison.Ordinal);
            Assert.Contains("14 connections", picture.TextContent, StringComparison.Ordinal);
            var rows = page.FindAll("table[aria-label='Load balancers'] tbody")[0]
                .QuerySelectorAll("tr")
                .Select(r => string.Join('|', r.QuerySelectorAll("td").Select(c => c.TextContent.Trim())))
                .ToList();
            Assert.StartsWith("IPVS", rows[0], StringComparison.Ordinal);
            Assert.Contains("master1 10.0.0.11|ready|1|7|", rows[0], StringComparison.Ordinal);
            Assert.StartsWith("master3 10.0.0.13|down: no response|0|0|", rows[2], StringComparison.Ordinal);
        });
    }

    // A host with the same name replaces a master, and Blazor ends a page whose siblings have the same key.
    [Fact]
    public async Task Diagram_TwoMastersWithOneName_IsRenderedAgain()
    {
        var (cluster, _, _) = await AddDeploymentAsync();
        var old = cluster.Spec.ControlPlane.First();
        var spec = cluster.Spec with
        {
            Members = [.. cluster.Spec.Members, old with { HostId = Guid.NewGuid(), HostName = "new", Address = "10.0.0.99" }],
        };
        var health = new HostsHealth([], null, [], [], [], [], Time.GetUtcNow());
        var view = Render<VipPictureView>(p => p.Add(c => c.Picture, VipPicture.Of(spec, health)).Add(c => c.Vip, "10.103.97.2"));

        view.Render(p => p.Add(c => c.Picture, VipPicture.Of(spec, health)).Add(c => c.Vip, "10.103.97.3"));

        Assert.Equal(4, view.FindAll("g[class^=tone]").Count - cluster.Spec.Workers.Count());
    }

    [Fact]
    public async Task LoadBalancers_WorkerListsOneMasterTwice_AreRenderedAgain()
    {
        var (cluster, _, _) = await AddDeploymentAsync();
        BalancedMaster At(string address) => new(address, BalancedState.In, "200", TimeSpan.Zero, 0);
        HostsHealth Listing(params BalancedMaster[] masters) =>
            new([], null, [new BalancerState(cluster.Spec.Workers.First(), "ipvs", masters)], [], [], [], Time.GetUtcNow());
        var twice = Listing(At("10.0.0.11"), At("10.0.0.12"), At("10.0.0.12"));
        var panel = Render<BalancersPanel>(p => p.Add(c => c.Cluster, cluster).Add(c => c.Health, twice).Add(c => c.IsOld, false));

        panel.Render(p => p.Add(c => c.Health, Listing(At("10.0.0.11"), At("10.0.0.13"), At("10.0.0.13"))));

        Assert.Equal(3, panel.FindAll("tbody")[0].QuerySelectorAll("tr").Length);
    }
}
