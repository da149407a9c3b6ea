using Bunit;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Components.Pages.Clusters;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class ClusterPageTests : ClusterPageContext
{
    [Fact]
    public async Task Page_AnotherOperatorChangesTheCluster_NamesUserAndChange()
    {
        var page = await OpenReadyAsync();
        var cluster = Assert.Single(await Clusters.ListAsync(Token));

        Deployments.Add(
            new Deployment
            {
                ClusterId = cluster.Id,
                ClusterName = cluster.Name,
                Kind = DeploymentKind.AddNodes,
                Status = DeploymentStatus.Running,
                CreatedBy = "olga",
                CreatedAt = Time.GetUtcNow().AddMinutes(1),
            },
            new Plan("Add worker3", [], cluster.Spec)
        );

        await UntilAsync(() =>
            Assert.Contains("Add nodes: started by olga, in progress.", page.Find(".notice").TextContent, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Page_DeploymentWaits_SaysForWhatAndBlocksNothing()
    {
        var page = await OpenReadyAsync();
        var cluster = Assert.Single(await Clusters.ListAsync(Token));

        Deployments.Add(
            new Deployment
            {
                ClusterId = cluster.Id,
                ClusterName = cluster.Name,
                Kind = DeploymentKind.MaintainNodes,
                Status = DeploymentStatus.Waiting,
                Reason = "Waits for the approval of another user.",
                CreatedBy = "olga",
                CreatedAt = Time.GetUtcNow().AddMinutes(1),
            },
            new Plan("Restart worker1", [], cluster.Spec)
        );

        await UntilAsync(() =>
            Assert.Contains(
                "Maintain nodes: prepared by olga.Waits for the approval of another user.",
                string.Join(' ', page.Find(".notice").TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)),
                StringComparison.Ordinal
            )
        );
        Assert.False(Button(page, "Upgrade").HasAttribute("disabled"));
    }

    [Fact]
    public async Task Kubeconfig_FirstMasterIsNotReady_OffersTheFirstReadyOne()
    {
        Reader.NotReady.Add("master1");
        var dialogs = RenderDialogs();
        var page = await OpenReadyAsync();
        await UntilAsync(() => Assert.Contains("4 of 5 ready", page.Markup, StringComparison.Ordinal));
        await Clusters.SaveKubeconfigAsync(Assert.Single(await Clusters.ListAsync(Token)).Id, Fakes.Samples.Kubeconfig, Token);

        await page.InvokeAsync(() => Button(page, "Download kubeconfig").Click());

        await UntilAsync(() => Assert.Equal("30", Field(dialogs, "Days until it expires").GetAttribute("value")));
        await dialogs.InvokeAsync(() => dialogs.FindAll("input[type=radio]")[1].Change(true));
        var link = dialogs.WaitForElement("a[download]");
        Assert.EndsWith("/kubeconfig?server=10.0.0.12", link.GetAttribute("href"), StringComparison.Ordinal);
        Assert.DoesNotContain("apiserver.cluster.local", Field(dialogs, "API server address").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Remove_NameNotEntered_DoesNothing()
    {
        var dialogs = RenderDialogs();
        var overview = await OpenReadyAsync();
        Assert.Empty(overview.FindAll("[aria-label='Danger zone']"));
        var page = Render<SettingsPage>(p => p.Add(c => c.Id, overview.Instance.Id));

        var click = ClickAsync(page, "Remove from panel");
        dialogs.WaitForElement("input");
        await DialogButton().ClickAsync(new());
        Assert.Single(await Clusters.ListAsync(Token));
        Field(dialogs, "Type demo to confirm").Change("demo");
        await DialogButton().ClickAsync(new());
        await click;

        Assert.Empty(await Clusters.ListAsync(Token));
        Assert.EndsWith("/clusters", Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal);

        AngleSharp.Dom.IElement DialogButton() => Button(dialogs, "Remove from panel");
    }
}
