using Bunit;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using ClusterPanel.Web.Components.Pages.Deployments;
using ClusterPanel.Web.Components.Pages.Deployments.Progress;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class ProgressTests : DeploymentPageContext
{
    [Fact]
    public async Task Phases_Creation_AreFew()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();

        Assert.Equal(
            ["Prepare hosts", "Install the package", "Start the first master", "Join masters", "Join workers", "Verify the result"],
            Phase.Of(plan, deployment.Kind).Select(p => p.Title)
        );
    }

    [Fact]
    public async Task Phases_Upgrade_DoNotRepeatForEachMaster()
    {
        var (cluster, _, _) = await AddDeploymentAsync();
        var package = (await Packages.FindAsync(cluster.Spec.PackageId, Token))!;
        var plan = UpgradeClusterPlan.Build(
            cluster.Id,
            cluster.Spec,
            [package],
            [.. cluster.Spec.ControlPlane],
            [.. cluster.Spec.Workers],
            new(1, 1),
            new()
        );

        Assert.Equal(
            ["Check the cluster", "Install the package", "Back up the data", "Upgrade masters", "Upgrade workers", "Verify the result"],
            Phase.Of(plan, DeploymentKind.UpgradeCluster).Select(p => p.Title)
        );
    }

    [Fact]
    public async Task Phases_AnyKindWithUnknownSteps_HaveEachStageOnceAndInOrder()
    {
        var (_, _, plan) = await AddDeploymentAsync();
        plan = plan with { Stages = [.. plan.Stages.Select((s, i) => i % 2 == 0 ? s with { Step = "gone" } : s)] };

        Assert.All(Enum.GetValues<DeploymentKind>(), kind => Assert.Equal(plan.Stages, Phase.Of(plan, kind).SelectMany(p => p.Stages)));
    }

    [Theory]
    [InlineData(50, false, null, 20)]
    [InlineData(1, false, null, 100)]
    [InlineData(1, true, null, 60)]
    [InlineData(50, true, 2, 60)]
    public async Task Left_TwoStagesOnFiveHosts_FollowsWidthsAndWaves(int width, bool withPrevious, int? wave, int seconds)
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        var stage = plan.Stages[0] with { Width = width, Wave = wave };
        plan = plan with { Stages = [stage, stage with { Key = "next", WithPrevious = withPrevious }] };
        var times = new StepTimes(new Dictionary<string, double> { [stage.Step] = 10 });

        Assert.Equal(TimeSpan.FromSeconds(seconds), times.Left(DeploymentGrid.Of(new(deployment, plan, [], [])), Time.GetUtcNow()));
    }

    [Theory]
    [InlineData(DeploymentStatus.Succeeded, "About")]
    [InlineData(DeploymentStatus.Failed, "No earlier deployment")]
    public async Task TimeLeft_EarlierDeployment_CountsIfItSucceeded(DeploymentStatus status, string text)
    {
        var (cluster, earlier, plan) = await AddDeploymentAsync();
        Deployments.Set(earlier.Id, status);
        plan.Stages.ToList().ForEach(s => Deployments.Put(Attempt(earlier, s, s.Hosts[0].Member.HostId, 1, StepStatus.Succeeded)));
        var deployment = Deployment.Queued(cluster, DeploymentKind.AddNodes, "maria", Time.GetUtcNow());
        Deployments.Add(deployment, plan);
        Deployments.Set(deployment.Id, DeploymentStatus.Running);

        var page = await OpenAsync(deployment.Id);

        await UntilAsync(() => Assert.StartsWith(text, page.Find(".time-left").TextContent, StringComparison.Ordinal));
    }
}
