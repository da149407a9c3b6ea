using Bunit;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Web.Components.Pages.Clusters;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class IncompleteClusterTests : ClusterPageContext
{
    [Fact]
    public async Task Page_CreationFailed_LeadsToItsDeployment()
    {
        var (cluster, deployment, _) = await AddDeploymentAsync(isSimulator: true);
        Deployments.Set(deployment.Id, DeploymentStatus.Failed, "x");

        var page = Render<ClusterPage>(p => p.Add(c => c.Id, cluster.Id));

        Assert.Equal(
            $"/deployments/{deployment.Id}",
            page.FindAll(".notice a").Single(a => a.TextContent == "View deployment").GetAttribute("href")
        );
        Assert.Equal($"/clusters/{cluster.Id}/reset", Button(page, "Clean up").GetAttribute("href"));
        Assert.True(Button(page, "Download kubeconfig").HasAttribute("disabled"));
        Assert.Contains("Simulator: not Kubernetes", page.Find("header.page-head").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Resume_StoppedCreation_ShowsItsProgressAndContinues()
    {
        var (cluster, deployment, plan) = await AddDeploymentAsync();
        var masters = plan.Members().Where(m => m.Role == NodeRole.ControlPlane).ToList();
        Deployments.Put(
            new Attempt
            {
                DeploymentId = deployment.Id,
                Stage = "kubeadm-init",
                HostId = masters[0].HostId,
                Number = 1,
                Status = StepStatus.Succeeded,
            }
        );
        Deployments.Set(deployment.Id, DeploymentStatus.Canceled, "Stopped by olga. Use Resume to continue.");
        var page = Render<ClusterPage>(p => p.Add(c => c.Id, cluster.Id));

        await UntilAsync(() =>
            Assert.Contains("Joined so far: 1 of 3 masters, 0 of 2 workers.", page.Find(".notice").TextContent, StringComparison.Ordinal)
        );
        await page.InvokeAsync(() => Button(page, "Resume").Click());

        await UntilAsync(() => Assert.Equal([deployment.Id], Deployments.Requeued));
        Assert.EndsWith($"/deployments/{deployment.Id}", Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Page_ChangeWasStopped_OffersResumeAndCleanUp()
    {
        var page = await OpenReadyAsync();
        var cluster = Assert.Single(await Clusters.ListAsync(Token));
        Assert.DoesNotContain("is not finished", page.Markup, StringComparison.Ordinal);

        var worker = cluster.Spec.Workers.First();
        var added = AddChange(
            cluster,
            new Plan(
                "Add a worker",
                [
                    new Stage("join-worker", "join-worker", "Join workers", 1, [new StageHost(worker, [])])
                    {
                        Effect = StageEffect.MakesNode,
                    },
                ],
                cluster.Spec
            )
        );
        Deployments.Set(added.Id, DeploymentStatus.Canceled, "Stopped by olga.");

        await UntilAsync(() => Assert.Contains("The last change of this cluster is incomplete.", page.Markup, StringComparison.Ordinal));
        Assert.Contains("Stopped by olga.", page.Markup, StringComparison.Ordinal);
        Assert.NotNull(Button(page, "Resume"));
        Assert.Equal($"/clusters/{cluster.Id}/nodes/remove?host={worker.HostId}", Button(page, "Clean up").GetAttribute("href"));
    }

    // Nine of ten added workers are complete nodes. Only the incomplete one is to be cleaned up.
    [Fact]
    public async Task CleanUp_OneOfTwoIsComplete_SelectsTheOther()
    {
        var page = await OpenReadyAsync();
        var cluster = Assert.Single(await Clusters.ListAsync(Token));
        var workers = cluster.Spec.Workers.ToList();
        var join = new Stage("join-worker", "join-worker", "Join workers", 2, [.. workers.Select(w => new StageHost(w, []))])
        {
            Effect = StageEffect.MakesNode,
        };
        var added = AddChange(cluster, new Plan("Add workers", [join], cluster.Spec));
        Deployments.Put(
            new Attempt
            {
                DeploymentId = added.Id,
                Stage = join.Key,
                HostId = workers[0].HostId,
                Number = 1,
                Status = StepStatus.Succeeded,
                StartedAt = Time.GetUtcNow(),
            }
        );
        Deployments.Set(added.Id, DeploymentStatus.Failed, "x");

        await UntilAsync(() =>
            Assert.Equal($"/clusters/{cluster.Id}/nodes/remove?host={workers[1].HostId}", Button(page, "Clean up").GetAttribute("href"))
        );
    }

    [Fact]
    public async Task Page_PlanOfAnotherVersion_OmitsWhatOnlyThePlanContains()
    {
        var page = await OpenReadyAsync();
        var cluster = Assert.Single(await Clusters.ListAsync(Token));
        var added = AddChange(cluster, null);
        Deployments.Set(added.Id, DeploymentStatus.Interrupted, "This version of the panel cannot continue it.");

        await UntilAsync(() => Assert.Contains("This version of the panel cannot continue it.", page.Markup, StringComparison.Ordinal));
        Assert.NotNull(Button(page, "Resume"));
    }

    private Deployment AddChange(Cluster cluster, Plan? plan)
    {
        var added = new Deployment
        {
            ClusterId = cluster.Id,
            ClusterName = cluster.Name,
            Kind = DeploymentKind.AddNodes,
            Status = DeploymentStatus.Queued,
            CreatedBy = "olga",
            CreatedAt = Time.GetUtcNow().AddMinutes(1),
        };
        Deployments.Add(added, plan);
        return added;
    }
}
