using Bunit;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Components.Pages.Clusters;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class NodesPageTests : ClusterPageContext
{
    [Fact]
    public async Task Nodes_ReadyCluster_ShowTheirCurrentState()
    {
        Reader.NotReady.Add("worker2");

        var page = NodesTab(await OpenReadyAsync());

        await UntilAsync(() =>
            Assert.Contains(
                "4 of 5 ready · read through master1",
                page.Find("section[aria-label=Nodes] .panel-head").TextContent,
                StringComparison.Ordinal
            )
        );
        Assert.Contains("Not ready", Row(page, "worker2"), StringComparison.Ordinal);
        Assert.Contains("nftables", Row(page, "worker1"), StringComparison.Ordinal);
        Assert.Contains("Master", Row(page, "master1"), StringComparison.Ordinal);
        Assert.DoesNotContain("<none>", Row(page, "worker1"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Operator", "Diagnose, View host, Cordon, Labels and taints, Maintain, Rebuild, Replace, Remove")]
    [InlineData("Viewer", "Diagnose, View host")]
    public async Task Menu_Master_HasTheActionsOfTheRole(string role, string actions)
    {
        Authorization.SetRoles(role);
        var menus = Render<MudPopoverProvider>();
        var page = NodesTab(await OpenReadyAsync());
        await UntilAsync(() => Assert.Contains("5 of 5 ready", page.Markup, StringComparison.Ordinal));

        await page.InvokeAsync(() => page.Find("button[aria-label='Actions for master1']").Click());

        // Repair joins them once the watch has read the drift of these hosts.
        await UntilAsync(() =>
            Assert.Equal(actions.Split(", "), menus.FindAll(".mud-menu-item").Select(c => c.TextContent.Trim()).Except(["Repair"]))
        );
    }

    [Fact]
    public async Task Nodes_ClusterDoesNotRespond_ShowTheLastStateAsOutdated()
    {
        var page = NodesTab(await OpenReadyAsync());
        await UntilAsync(() => Assert.Contains("5 of 5 ready", page.Markup, StringComparison.Ordinal));

        Reader.Running = null;

        await UntilAsync(() => Assert.Contains("Last seen: Ready", Row(page, "worker1"), StringComparison.Ordinal));
        Assert.DoesNotContain("5 of 5 ready", page.Markup, StringComparison.Ordinal);
        await UntilAsync(() => Button(page, "Why the nodes cannot be read"));
        await ClickAsync(page, "Why the nodes cannot be read");
        Assert.Contains("No master answers", page.Find("section[aria-label=Nodes]").TextContent, StringComparison.Ordinal);
    }

    // A host with the same name replaces a master, so both are members.
    [Fact]
    public async Task Pages_MasterOfAStoppedChangeHasNotJoined_NeitherListNorCountIt()
    {
        var cluster = await AddReadyClusterAsync();
        var etcd = cluster
            .Spec.ControlPlane.Take(2)
            .Select(m => new EtcdMemberState(new(m.NodeName, m.NodeName, $"https://{m.Address}:2380", true), false, false, 1, "3.4.13"));
        var health = new HostsHealth([.. etcd], null, [], [], [], [], Time.GetUtcNow());
        Services.GetRequiredService<ClusterViews>().Set(cluster.Id, view => view with { Health = health });

        var page = Render<NodesPage>(p => p.Add(c => c.Id, cluster.Id));

        Assert.Equal(
            ["master1", "master2", "worker1", "worker2"],
            page.FindAll("table[aria-label=Nodes] strong").Select(n => n.TextContent)
        );
        Assert.Equal(["master1", "master2"], VipPicture.Of(cluster.Spec, health).Masters.Select(m => m.Name));
        Assert.Equal(["2", "2"], Render<ClustersPage>().FindAll("td.right").Select(c => c.TextContent));
    }

    [Fact]
    public async Task Nodes_TwoMembersWithOneName_MatchesTheNodeByItsAddress()
    {
        var (cluster, _, _) = await AddDeploymentAsync();
        var old = cluster.Spec.ControlPlane.First();
        cluster.Spec = cluster.Spec with
        {
            Members = [.. cluster.Spec.Members, old with { HostId = Guid.NewGuid(), HostName = "new", Address = "10.0.0.99" }],
        };
        var state = new ClusterState(
            [new NodeState(old.NodeName, NodeRole.ControlPlane, true, "v1.20.2", old.Address, null, false)],
            "master2",
            Time.GetUtcNow()
        );

        Services.GetRequiredService<ClusterViews>().Set(cluster.Id, view => view with { State = state });

        var panel = Render<NodesPage>(p => p.Add(c => c.Id, cluster.Id));

        var rows = panel.FindAll("tbody tr").Where(r => r.QuerySelector("strong")!.TextContent == old.NodeName).ToList();
        Assert.Equal(
            [(old.Address, false), ("10.0.0.99", true)],
            rows.Select(r =>
                (r.QuerySelector("td.mono")!.TextContent, r.TextContent.Contains("not in the cluster", StringComparison.Ordinal))
            )
        );
        Assert.Equal([true, false], rows.Select(r => r.TextContent.Contains("cordoned", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("Cordon", "worker1 worker2")]
    [InlineData("Uncordon", "")]
    public async Task Selection_FilterHidesSome_ChangesOnlyTheOthers(string action, string cordoned)
    {
        Reader.Cordoned.Add("worker1");
        var dialogs = RenderDialogs();
        var page = NodesTab(await OpenReadyAsync());
        await UntilAsync(() => Assert.Contains("cordoned", Row(page, "worker1"), StringComparison.Ordinal));
        await page.InvokeAsync(() => page.Find("thead input").Change(true));
        await page.InvokeAsync(() => page.Find("[aria-label='Filter by role']").Change("worker"));

        await page.InvokeAsync(() => Button(page, action).Click());
        dialogs.WaitForElement(".mud-dialog");
        await ClickAsync(dialogs, action);

        Assert.Equal(cordoned, string.Join(' ', Reader.Cordoned.Order(StringComparer.Ordinal)));
    }

    [Theory]
    [InlineData("", 50, "master1", "w47")]
    [InlineData("sort=-address&page=2", 50, "w150", "w101")]
    [InlineData("q=W19+10.1&role=worker", 11, "w19", "w199")]
    [InlineData("role=worker&page=99", 50, "w151", "w200")]
    [InlineData("role=x&state=x&sort=x&page=x&selected=x", 50, "master1", "w47")]
    public async Task List_200Workers_FollowsItsUrl(string query, int count, string first, string last)
    {
        var names = (await OpenLargeAsync(query)).FindAll("tbody strong").Select(n => n.TextContent).ToList();

        Assert.Equal((count, first, last), (names.Count, names[0], names[^1]));
    }

    [Fact]
    public async Task Selection_200Workers_SurvivesAReloadAndReachesTheChange()
    {
        var page = await OpenLargeAsync("role=worker");
        var id = page.Instance.Id;

        await page.InvokeAsync(() => page.Find("thead input").Change(true));

        var link = Button(Render<NodesPage>(p => p.Add(c => c.Id, id)), "Maintain").GetAttribute("href")!;
        Assert.InRange(link.Length, 0, 2500);
        Services.GetRequiredService<NavigationManager>().NavigateTo(link);
        Assert.Equal(200, Render<MaintainNodesPage>(p => p.Add(c => c.Id, id)).FindAll("[aria-label=Nodes] input[checked]").Count);
    }

    private async Task<IRenderedComponent<NodesPage>> OpenLargeAsync(string query)
    {
        var cluster = await AddReadyClusterAsync();
        var workers = Enumerable
            .Range(1, 200)
            .Select(i => new ClusterMember(Guid.NewGuid(), $"w{i}", $"w{i}", $"10.1.0.{i}", NodeRole.Worker));
        cluster.Spec = cluster.Spec with { Members = [.. workers, .. cluster.Spec.ControlPlane] };
        Services.GetRequiredService<NavigationManager>().NavigateTo($"/clusters/{cluster.Id}/nodes?{query}");
        return Render<NodesPage>(p => p.Add(c => c.Id, cluster.Id));
    }
}
