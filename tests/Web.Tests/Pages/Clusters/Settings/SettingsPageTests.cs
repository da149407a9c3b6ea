using AngleSharp.Dom;
using Bunit;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Components.Pages.Clusters;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class SettingsPageTests : WebTestContext
{
    private const string Configuration = "kubeadm configuration";

    private NavigationManager Navigation => Services.GetRequiredService<NavigationManager>();

    [Fact]
    public async Task Kubelet_OfOneNode_ShowsItsEffectsAndCanBeLoadedAfterAFailure()
    {
        var cluster = await AddReadyClusterAsync();
        Time.Advance(TimeSpan.FromMinutes(1));
        var page = Open(cluster);
        await ClickAsync(page, "Configure kubelet on some nodes");
        Field(page, "YAML or JSON").Change("maxPods: 150");
        Box(page, "worker2").Change(true);

        await ReviewAsync(page);
        Assert.Contains(page.FindAll(".diff .tone-ok"), l => l.TextContent.EndsWith("maxPods: 150", StringComparison.Ordinal));
        Assert.Equal("kubelet on worker worker2", page.Find("[aria-label=Restarts]").TextContent.Trim());
        await ClickAsync(page, "Change settings");

        Deployments.Set(Guid.Parse(new Uri(Navigation.Uri).Segments[^1]), DeploymentStatus.Failed);
        page = Open(cluster);
        await ClickAsync(page, "Load its settings");
        Assert.Equal("maxPods: 150", Field(page, "YAML or JSON").GetAttribute("value"));
    }

    [Fact]
    public async Task WorkloadsOnMasters_SwitchedOn_IsInThePlan()
    {
        var page = Open(await AddReadyClusterAsync());
        Box(page, "Run workloads on masters").Change(true);

        await ReviewAsync(page);

        Assert.Equal("+workloadsOnMasters: true", page.Find(".diff").TextContent);
        Assert.Contains("new pods can start there", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Examples_Each_RestartsSomething()
    {
        var page = Open(await AddReadyClusterAsync());
        foreach (var (_, text) in KubeadmExamples.All)
        {
            Field(page, Configuration).Change(text);
            await ReviewAsync(page);
            Assert.NotEmpty(page.FindAll("[aria-label=Restarts] li"));
            await ClickAsync(page, "Edit settings");
        }
    }

    [Fact]
    public async Task Review_InvalidField_ReturnsToIt()
    {
        var page = Open(await AddReadyClusterAsync());
        Field(page, Configuration).Change("kind: Pod");

        await ClickAsync(page, "Review plan");

        await UntilAsync(() => Assert.Equal("true", Field(page, Configuration).GetAttribute("aria-invalid")));
        Assert.Null(Field(page, Configuration).Closest("[hidden]"));
    }

    [Fact]
    public async Task Start_AnotherUserWasFaster_IsRefusedAndShowsTheirChange()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Open(cluster);
        Box(page, "Write an audit log").Change(true);
        await ReviewAsync(page);
        cluster.Spec = cluster.Spec with { WithoutCoreDns = true };

        await ClickAsync(page, "Change settings");
        Assert.Empty(page.FindAll(".plan"));
        Assert.Single(await Deployments.ListAsync(null, 10, Token));

        await ClickAsync(page, "Edit settings");
        await ClickAsync(page, "Review plan");
        Assert.Equal("+withoutCoreDns: true", page.Find(".diff").TextContent);
        await ClickAsync(page, "Load current settings");
        Assert.False(Box(page, "Run CoreDNS").HasAttribute("checked"));
    }

    [Fact]
    public async Task Plan_NodeWithUnknownEdits_StartsOnlyAfterTheirLossIsAccepted()
    {
        var page = Open(await AddReadyClusterAsync());
        Sessions.Left["10.0.0.22"] = "kubeletconfiguration ?\n";
        Field(page, Configuration).Change(KubeadmExamples.All[2].Text);
        await ClickAsync(page, "Review plan");
        await UntilAsync(() => Assert.Contains("worker2", page.Find("[aria-label=Risks]").TextContent, StringComparison.Ordinal));
        Assert.Empty(page.FindAll(".plan"));

        await page.InvokeAsync(() => page.Find("[aria-label=Risks] input").ChangeAsync(new ChangeEventArgs { Value = true }));
        await ClickAsync(page, "Change settings");

        Assert.Single((await Deployments.ReadPlanAsync(Guid.Parse(new Uri(Navigation.Uri).Segments[^1]), Token)).Accepted!);
    }

    [Fact]
    public async Task Revert_EditThatIsGone_IsNamedAndDoesNotBlockTheForm()
    {
        var cluster = await AddReadyClusterAsync();
        Navigation.NavigateTo("?revert=vanished");

        var page = Open(cluster);

        await UntilAsync(() => Button(page, "Review plan"));
        Assert.Contains("vanished", page.Find("[role=alert]").TextContent, StringComparison.Ordinal);
        Box(page, "Write an audit log").Change(true);
        await ReviewAsync(page);
    }

    [Fact]
    public async Task Page_Viewer_CanOnlyRead()
    {
        var cluster = await WithEditsAsync();
        Authorization.SetRoles(nameof(Role.Viewer));
        Navigation.NavigateTo("?revert=a");

        var page = Open(cluster);

        Assert.All(page.FindAll("input, textarea"), f => Assert.NotNull(f.Closest("fieldset[disabled]")));
        Assert.Empty(page.FindComponents<ConfirmPlan>());
        Assert.DoesNotContain("Review plan", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ClusterPage_Edits_HaveTheirValuesAndPossibleChoices()
    {
        var cluster = await WithEditsAsync();

        var edits = Render<ClusterPage>(p => p.Add(c => c.Id, cluster.Id)).Find("[aria-label='Edits by hand']");

        Assert.Equal(["110", "200"], edits.QuerySelectorAll("dd").Select(d => d.TextContent));
        Assert.Equal(
            ["keep=a", "revert=a", "revert=b", "keep=c"],
            edits.QuerySelectorAll("a[href]").Select(a => a.GetAttribute("href")!.Split('?')[1])
        );
    }

    private static IElement Box(IRenderedComponent<SettingsPage> page, string label) =>
        page.FindAll("label.check").Single(l => l.TextContent.Trim() == label).Children[0];

    private IRenderedComponent<SettingsPage> Open(Cluster cluster) => Render<SettingsPage>(p => p.Add(c => c.Id, cluster.Id));

    private async Task ReviewAsync(IRenderedComponent<SettingsPage> page)
    {
        await ClickAsync(page, "Review plan");
        await UntilAsync(() => page.Find(".plan, [role=alert]"));
        Assert.Empty(page.FindAll("[role=alert]").Select(a => a.TextContent));
    }

    private async Task<Cluster> WithEditsAsync()
    {
        var cluster = await AddReadyClusterAsync();
        HandEdit[] edits =
        [
            new("a", "kubeletconfiguration", "maxPods", "more pods") { Expected = "110", Actual = "200" },
            new("b", "manifests", "etcd.bak", "a copy") { WhyNotKept = "It is a copy." },
            new("c", "file", "/etc/keys.yaml", "other keys") { CanRevert = false },
        ];
        Services.GetRequiredService<ClusterViews>().Set(cluster.Id, v => v with { Edits = new(edits, [], Time.GetUtcNow()) });
        return cluster;
    }
}
