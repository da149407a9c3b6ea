using Bunit;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Components.Pages.Clusters;
using ClusterPanel.Web.Tests.Fakes;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class ChangeNodesPageTests : WebTestContext
{
    [Fact]
    public async Task Add_FreeHostAsMaster_IsCheckedPlannedAndStarted()
    {
        var cluster = await AddReadyClusterAsync();
        await Hosts.AddAsync([Samples.Usable("new1", "10.0.0.31", (await Credentials.ListAsync(Token))[0].Id)], Samples.Seeded, Token);
        var page = Render<AddNodesPage>(p => p.Add(c => c.Id, cluster.Id));
        Assert.Single(page.FindAll("table[aria-label='Hosts and roles'] tbody tr"));

        page.Find("input[aria-label='new1: Master']").Change(true);
        Assert.Contains("1 master and 0 workers to add", page.Markup, StringComparison.Ordinal);
        await page.InvokeAsync(() => Button(page, "Run preflight").Click());
        await UntilAsync(() =>
            Assert.Contains("Add master new1 to cluster demo", page.Find(".plan").TextContent, StringComparison.Ordinal)
        );
        Assert.Contains("4 masters tolerate no more losses than 3", page.Markup, StringComparison.Ordinal);
        await page.InvokeAsync(() => Button(page, "Add nodes").Click());

        await StartedAsync(DeploymentKind.AddNodes);
    }

    [Fact]
    public async Task Add_PackageOfTheCreationIsMissing_UsesAnotherOneOfItsVersion()
    {
        var cluster = await AddReadyClusterAsync();
        await Packages.DeleteAsync(cluster.Spec.PackageId, Samples.Seeded, Token);
        await Hosts.AddAsync([Samples.Usable("new1", "10.0.0.31", (await Credentials.ListAsync(Token))[0].Id)], Samples.Seeded, Token);
        var page = Render<AddNodesPage>(p => p.Add(c => c.Id, cluster.Id));

        page.Find("input[aria-label='new1: Worker']").Change(true);
        await page.InvokeAsync(() => Button(page, "Run preflight").Click());
        await UntilAsync(() =>
            Assert.Contains(
                "The cluster runs Kubernetes v1.20.2, but no package of that version is registered.",
                page.Markup,
                StringComparison.Ordinal
            )
        );
        await Packages.AddAsync(Samples.Package(), Samples.Seeded, Token);
        await page.InvokeAsync(() => Button(page, "Check again").Click());

        await UntilAsync(() =>
            Assert.Contains("Add worker new1 to cluster demo", page.Find(".plan").TextContent, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Repair_Node_ShowsThePlanAndStartsIt()
    {
        var cluster = await AddReadyClusterAsync();
        var worker = cluster.Spec.Workers.First();
        Services.GetRequiredService<NavigationManager>().NavigateTo($"/clusters/{cluster.Id}/nodes/{worker.HostId}/repair");
        var page = Render<RepairOrCleanPage>(p => p.Add(c => c.Id, cluster.Id).Add(c => c.HostId, worker.HostId));

        await UntilAsync(() => Assert.Contains("worker1", page.Find(".plan").TextContent, StringComparison.Ordinal));
        await page.InvokeAsync(() => Button(page, "Repair node").Click());

        await StartedAsync(DeploymentKind.RepairNodes);
    }

    [Fact]
    public async Task Rebuild_Worker_ShowsThePlanAndStartsIt()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Render<RebuildNodePage>(p => p.Add(c => c.Id, cluster.Id).Add(c => c.HostId, cluster.Spec.Workers.First().HostId));

        await UntilAsync(() => Assert.Contains("worker1", page.Find(".plan").TextContent, StringComparison.Ordinal));
        await page.InvokeAsync(() => Button(page, "Rebuild node").Click());

        await StartedAsync(DeploymentKind.RebuildNode);
    }

    [Fact]
    public async Task Labels_TextEdited_ShowsTheDifferenceAsAPlanAndStartsIt()
    {
        var cluster = await AddReadyClusterAsync();
        var worker = cluster.Spec.Workers.First();
        Reader.Labels[worker.NodeName] = ["disk=ssd", "gpu=true:NoSchedule"];
        var page = Render<NodeLabelsPage>(p => p.Add(c => c.Id, cluster.Id).Add(c => c.HostId, worker.HostId));
        await UntilAsync(() => Assert.Contains("These are the current labels and taints.", page.Markup, StringComparison.Ordinal));
        Assert.Contains($"kubernetes.io/hostname={worker.NodeName}", page.Find("p.muted").TextContent, StringComparison.Ordinal);

        Field(page, "Labels and taints").Change("disk=hdd\ngpu=true:NoSchedule");
        await UntilAsync(() =>
            Assert.Contains("Change labels and taints of worker worker1", page.Find(".plan").TextContent, StringComparison.Ordinal)
        );
        await page.InvokeAsync(() => Button(page, "Change labels and taints").Click());

        var plan = await StartedAsync(DeploymentKind.ChangeNodeLabels);
        Assert.Equal("disk=hdd", plan.Spec.Members.Single(m => m.HostId == worker.HostId).Labels);
    }

    [Fact]
    public async Task Labels_InvalidWord_IsReportedAtTheFieldWithoutAPlan()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Render<NodeLabelsPage>(p => p.Add(c => c.Id, cluster.Id).Add(c => c.HostId, cluster.Spec.Workers.First().HostId));
        await UntilAsync(() => page.Find("textarea"));

        Field(page, "Labels and taints").Change("disk=ssd\ngpu");

        Assert.StartsWith("\"gpu\" is neither a label", page.Find(".field-error").TextContent, StringComparison.Ordinal);
        Assert.Empty(page.FindComponents<ConfirmPlan>());
    }

    [Fact]
    public async Task Labels_ClusterDoesNotRespond_AreNotEdited()
    {
        var cluster = await AddReadyClusterAsync();
        Reader.Running = null;

        var page = Render<NodeLabelsPage>(p => p.Add(c => c.Id, cluster.Id).Add(c => c.HostId, cluster.Spec.Workers.First().HostId));

        await UntilAsync(() => Assert.Contains("No master answers.", page.Find(".notice").TextContent, StringComparison.Ordinal));
        Assert.Empty(page.FindAll("textarea"));
    }

    [Fact]
    public async Task Plan_ClusterDoesNotRespondForAMoment_IsComputedAgainWithoutAReload()
    {
        var cluster = await AddReadyClusterAsync();
        var (running, change) = (
            Reader.Running,
            new Core.Changes.RemoveNodes(cluster.Id, [], [cluster.Spec.Workers.First().HostId], [], new())
        );
        Reader.Running = null;
        var page = Render<ConfirmPlan>(p => p.Add(c => c.Change, change).Add(c => c.Action, "Remove"));
        await UntilAsync(() => Assert.Equal("Plan again", page.Find("button").TextContent.Trim()));

        Reader.Running = running;
        await page.Find("button").ClickAsync(new());

        await UntilAsync(() => Assert.Contains(page.FindAll("button"), b => b.TextContent.Trim() == "Remove"));
    }

    [Fact]
    public async Task Add_LabelsOfANewNode_AreInThePlan()
    {
        var cluster = await AddReadyClusterAsync();
        await Hosts.AddAsync([Samples.Usable("new1", "10.0.0.31", (await Credentials.ListAsync(Token))[0].Id)], Samples.Seeded, Token);
        var page = Render<AddNodesPage>(p => p.Add(c => c.Id, cluster.Id));

        page.Find("input[aria-label='new1: Worker']").Change(true);
        page.Find("input[aria-label='Labels and taints of new1']").Change("disk");
        Assert.StartsWith("\"disk\" is neither a label", page.Find(".error-text").TextContent, StringComparison.Ordinal);
        page.Find("input[aria-label='Labels and taints of new1']").Change("disk=ssd");
        Assert.Empty(page.FindAll(".error-text"));
        await page.InvokeAsync(() => Button(page, "Run preflight").Click());

        await UntilAsync(() => Assert.Contains("Set labels and taints", page.Find(".plan").TextContent, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Clean_HostIsStillAMember_FindsNothing()
    {
        var cluster = await AddReadyClusterAsync();
        var worker = cluster.Spec.Workers.First();
        Services.GetRequiredService<NavigationManager>().NavigateTo($"/clusters/{cluster.Id}/nodes/{worker.HostId}/clean");

        var page = Render<RepairOrCleanPage>(p => p.Add(c => c.Id, cluster.Id).Add(c => c.HostId, worker.HostId));

        Assert.Equal("Nothing to clean on this host", page.Find("h1").TextContent);
    }

    [Fact]
    public async Task Remove_HostIsUnreachable_RequiresTheDeclarationThatItIsPoweredOff()
    {
        var page = await ChooseUnreachableAsync();

        Assert.Empty(page.FindAll(".plan"));
        page.FindAll("label")
            .Single(l => l.TextContent.Contains("It is powered off", StringComparison.Ordinal))
            .QuerySelector("input")!
            .Change(true);
        await UntilAsync(() =>
            Assert.Contains("Remove worker worker2 from cluster demo", page.Find(".plan").TextContent, StringComparison.Ordinal)
        );
        await page.InvokeAsync(() => Button(page, "Remove nodes").Click());

        var plan = await StartedAsync(DeploymentKind.RemoveNodes);
        Assert.Equal(["worker2"], plan.Spec.NotCleaned.Select(m => m.HostName));
    }

    [Fact]
    public async Task Remove_HostHasRestarted_IsCheckedAgainWhenItIsSelectedAgain()
    {
        var page = await ChooseUnreachableAsync();
        Sessions.Unreachable.Remove("10.0.0.22", out _);

        page.Find("input[aria-label='Remove worker2']").Change(false);
        page.Find("input[aria-label='Remove worker2']").Change(true);

        await UntilAsync(() => Assert.Contains("reachable, will be cleaned", page.Markup, StringComparison.Ordinal));
        await UntilAsync(() =>
            Assert.Contains("Remove worker worker2 from cluster demo", page.Find(".plan").TextContent, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Remove_LinkNamesNodes_AreSelectedInitially()
    {
        var cluster = await AddReadyClusterAsync();
        var worker = cluster.Spec.Workers.First();
        Services
            .GetRequiredService<NavigationManager>()
            .NavigateTo($"/clusters/{cluster.Id}/nodes/remove?host={worker.HostId}&host={Guid.NewGuid()}");

        var page = Render<RemoveNodesPage>(p => p.Add(c => c.Id, cluster.Id));

        await UntilAsync(() =>
            Assert.Contains($"Remove worker {worker.NodeName} from cluster demo", page.Find(".plan").TextContent, StringComparison.Ordinal)
        );
        Assert.Equal(
            [$"Remove {worker.NodeName}"],
            page.FindAll("input[aria-label^='Remove ']").Where(i => i.HasAttribute("checked")).Select(i => i.GetAttribute("aria-label"))
        );
    }

    [Fact]
    public async Task Remove_TwoMembersWithOneName_CanBeDistinguished()
    {
        var cluster = await AddReadyClusterAsync();
        var old = cluster.Spec.ControlPlane.First();
        cluster.Spec = cluster.Spec with { Members = [.. cluster.Spec.Members, old with { HostId = Guid.NewGuid(), HostName = "new" }] };

        var page = Render<RemoveNodesPage>(p => p.Add(c => c.Id, cluster.Id));

        Assert.Equal(
            page.FindAll("tbody strong").Select(s => $"Remove {s.TextContent}"),
            page.FindAll("input[aria-label^='Remove ']").Select(i => i.GetAttribute("aria-label"))
        );
        Assert.Equal(
            [old.NodeName, $"{old.NodeName} (new)"],
            page.FindAll("tbody strong").Select(s => s.TextContent).Where(t => t.StartsWith(old.NodeName, StringComparison.Ordinal))
        );
    }

    // worker2 is unreachable when it is selected for a removal.
    private async Task<IRenderedComponent<RemoveNodesPage>> ChooseUnreachableAsync()
    {
        var cluster = await AddReadyClusterAsync();
        Sessions.Unreachable["10.0.0.22"] = true;
        var page = Render<RemoveNodesPage>(p => p.Add(c => c.Id, cluster.Id));
        page.Find("input[aria-label='Remove worker2']").Change(true);
        await UntilAsync(() => Assert.Contains("10.0.0.22 does not respond", page.Markup, StringComparison.Ordinal));
        return page;
    }

    private async Task<(Cluster Cluster, IRenderedComponent<RemoveNodesPage> Page)> ChooseMasterAsync()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Render<RemoveNodesPage>(p => p.Add(c => c.Id, cluster.Id));
        page.Find("input[aria-label='Remove master1']").Change(true);
        await UntilAsync(() => Assert.Contains("Remove master master1", page.Find(".plan").TextContent, StringComparison.Ordinal));
        return (cluster, page);
    }

    [Fact]
    public async Task Remove_Master_WarnsAndRequiresTheName()
    {
        var (_, page) = await ChooseMasterAsync();

        await page.InvokeAsync(() => Button(page, "Remove nodes").Click());

        Assert.Contains("Two masters tolerate no loss", page.Markup, StringComparison.Ordinal);
        Assert.Contains("Type the name demo exactly.", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Remove_PlanChangedBeforeItWasStarted_IsReportedNextToTheButton()
    {
        var (cluster, page) = await ChooseMasterAsync();
        Field(page, "Type demo to confirm").Change("demo");
        cluster.Spec = cluster.Spec with { Members = [.. cluster.Spec.Members.Where(m => m.HostName != "worker2")] };

        await page.InvokeAsync(() => Button(page, "Remove nodes").Click());

        await UntilAsync(() => page.Find(".notice.tone-bad"));
        Assert.InRange(
            page.Markup.IndexOf("notice tone-bad", StringComparison.Ordinal),
            page.Markup.IndexOf("Verify nodes stay deleted", StringComparison.Ordinal),
            page.Markup.IndexOf("Cancel", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Add_EnteredAddresses_AreSelectedAndUnknownOnesNamed()
    {
        var cluster = await AddReadyClusterAsync();
        await Hosts.AddAsync(
            [.. Enumerable.Range(1, 2).Select(i => Samples.Usable($"new{i}", $"10.0.0.3{i}", Guid.NewGuid()))],
            Samples.Seeded,
            Token
        );
        var page = Render<AddNodesPage>(p => p.Add(c => c.Id, cluster.Id));

        Field(page, "Addresses, ranges or names").Change("10.0.0.31-33, master1");
        await page.InvokeAsync(() => Button(page, "Use as workers").Click());

        Assert.Contains("0 masters and 2 workers to add", page.Markup, StringComparison.Ordinal);
        Assert.Contains("Not in the inventory: 10.0.0.33", page.Markup, StringComparison.Ordinal);
        Assert.Contains("master1: it is in cluster demo.", page.Markup, StringComparison.Ordinal);
        await ClickAsync(page, "Add this host");
        await page.InvokeAsync(() => page.Find("form").SubmitAsync());
        await UntilAsync(() => Button(page, "Approve all 1"));
        await ClickAsync(page, "Approve all 1");
        await UntilAsync(() => Assert.Contains("0 masters and 3 workers to add", page.Markup, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Remove_PodWouldStopTheDrain_StartsOnceItIsAcceptedOrGone(bool accepts)
    {
        var cluster = await AddReadyClusterAsync();
        var others = Sessions.Respond;
        Sessions.Respond = (host, command, stop) =>
            command.Summary.Code == "Upgrades.ReadImmovablePods"
                ? Task.FromResult(FakeSessions.Ok("alone shop/shell\n"))
                : others(host, command, stop);
        var change = new RemoveNodes(cluster.Id, [], [cluster.Spec.Workers.First().HostId], [], new());
        var page = Render<ConfirmPlan>(p => p.Add(c => c.Change, change).Add(c => c.Action, "Remove nodes"));
        await UntilAsync(() => Assert.True(Button(page, "Remove nodes").HasAttribute("disabled")));

        if (accepts)
        {
            await page.InvokeAsync(() => page.Find("[aria-label=Risks] input").Change(true));
        }
        else
        {
            Sessions.Respond = others;
            await page.InvokeAsync(() => Button(page, "Check again").Click());
        }

        await UntilAsync(() => Assert.False(Button(page, "Remove nodes").HasAttribute("disabled")));
        Assert.Equal(accepts ? 1 : 0, page.FindAll("[aria-label=Risks]").Count);
    }

    [Fact]
    public async Task Remove_MinutesAreNotANumber_IsReportedAtTheField()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Render<RemoveNodesPage>(p => p.Add(c => c.Id, cluster.Id));

        Field(page, "Drain timeout (minutes)").Change("soon");

        Assert.Contains("Enter whole minutes, for example 5.", page.Markup, StringComparison.Ordinal);
    }

    private async Task<Plan> StartedAsync(DeploymentKind kind)
    {
        await UntilAsync(() =>
            Assert.Contains("/deployments/", Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal)
        );
        var deployment = Assert.Single(await Deployments.ListAsync(null, 10, Token), d => d.Kind == kind);
        return await Deployments.ReadPlanAsync(deployment.Id, Token);
    }
}
