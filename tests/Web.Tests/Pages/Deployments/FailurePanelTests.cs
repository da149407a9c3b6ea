using Bunit;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class FailurePanelTests : DeploymentPageContext
{
    [Fact]
    public async Task Page_Failure_SaysWhatWhereWhyAndWhatToDoNext()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        var (stage, host) = (plan.Stages[0], plan.Stages[0].Hosts[0].Member);
        var failed = Attempt(deployment, stage, host.HostId, 1, StepStatus.Failed);
        failed.Failure = new StepFailure(FailureKind.Permanent, "It did not work.")
        {
            Command = "Set kernel parameters",
            ExitCode = 3,
            LastLines = ["<b>last</b> line"],
            Evidence = [new("journal of kubelet", "<script>alert(1)</script>")],
        };
        Deployments.Put(failed);
        Deployments.Set(deployment.Id, DeploymentStatus.Failed, "It did not work.");

        var page = await OpenAsync(deployment.Id);

        var panel = page.Find($"section[aria-label='Failure on {host.HostName}']");
        Assert.Contains("Set kernel parameters", panel.TextContent, StringComparison.Ordinal);
        Assert.Contains("Exit code3", panel.TextContent, StringComparison.Ordinal);
        Assert.Equal("<b>last</b> line", page.Find("pre[aria-label='Last lines']").TextContent);
        Assert.Contains("then retry", panel.TextContent, StringComparison.Ordinal);
        page.FindAll(".evidence > .disclosure")[0].Click();
        Assert.Equal("<script>alert(1)</script>", page.Find("pre[aria-label='journal of kubelet']").TextContent);
    }

    [Fact]
    public async Task Failure_OptionalStage_IsAWarningWithoutRetry()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        var stage = plan.Stages[0] with { Optional = true };
        Deployments.Add(deployment, plan with { Stages = [stage] });
        Deployments.Put(Failed(deployment, stage, 0));
        Deployments.Set(deployment.Id, DeploymentStatus.Succeeded);

        var page = await OpenAsync(deployment.Id);

        await UntilAsync(() =>
            Assert.Contains($"{stage.Title}: not done on {stage.Hosts[0].Member.HostName}.", page.Markup, StringComparison.Ordinal)
        );
        Assert.Empty(page.FindAll("[role=alert]"));
        Assert.DoesNotContain("Retry this host", page.Markup, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Failure_OfADrain_SaysHowToUndoTheChange(bool replace)
    {
        var (cluster, deployment, _) = await AddDeploymentAsync();
        var old = cluster.Spec.ControlPlane.First();
        var added = old with { HostId = Guid.NewGuid(), HostName = "master9" };
        var drain = new Stage("drain-node", "drain-node", "Drain nodes", 1, [new StageHost(old, [])]) { Effect = StageEffect.Drains };
        var join = new Stage("join-control-plane", "join-control-plane", "Join masters", 1, [new StageHost(added, [])])
        {
            Effect = StageEffect.MakesNode,
        };
        var plan = new Plan(
            "x",
            replace ? [drain, join] : [drain],
            cluster.Spec with
            {
                Members = [.. cluster.Spec.Members.Except([old]), .. replace ? [added] : Array.Empty<ClusterMember>()],
            }
        );
        Deployments.Add(deployment, plan);
        Deployments.Put(Failed(deployment, drain, 0));
        Deployments.Set(deployment.Id, DeploymentStatus.Failed, "x");

        var page = await OpenAsync(deployment.Id);
        await UntilAsync(() => Assert.Contains("Make room for its pods", page.Markup, StringComparison.Ordinal));

        var ways = page.FindAll("dl.facts a").Select(a => (a.TextContent, a.GetAttribute("href"))).ToList();
        var (remove, own) = ($"/clusters/{cluster.Id}/nodes/remove", $"/clusters/{cluster.Id}");
        Assert.Equal(
            replace
                ?
                [
                    ("remove master9", $"{remove}?host={added.HostId}"),
                    ($"replace {old.HostName} again", $"/clusters/{cluster.Id}/nodes/{old.HostId}/replace"),
                    ("the cluster's page", own),
                ]
                : [("remove it again", $"{remove}?host={old.HostId}"), ("the cluster's page", own)],
            ways
        );
    }

    [Fact]
    public async Task Retry_OneHost_IsRequestedOnlyForThatAttempt()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        var stage = plan.Stages[0];
        Deployments.Put(Failed(deployment, stage, 0));
        Deployments.Put(Failed(deployment, stage, 1));
        Deployments.Set(deployment.Id, DeploymentStatus.Failed, "x");
        var page = await OpenAsync(deployment.Id);

        page.Find($"section[aria-label='Failure on {stage.Hosts[1].Member.HostName}']")
            .QuerySelectorAll("button")
            .Single(b => b.TextContent.Trim() == "Retry this host")
            .Click();

        await UntilAsync(() => Assert.Equal([deployment.Id], Deployments.Requeued));
        Assert.Equal(
            (RequestKind.Retry, stage.Hosts[1].Member.HostId),
            Assert.Single((await Deployments.ListRequestsAsync(deployment.Id, Token)).Select(r => (r.Kind, r.HostId!.Value)))
        );
    }

    [Fact]
    public async Task Skip_Worker_IsConfirmedAndShownAsSkipped()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        var stage = plan.Stages[0];
        var worker = stage.Hosts.Select((h, i) => (h.Member, Index: i)).First(h => h.Member.Role == NodeRole.Worker);
        Deployments.Put(Failed(deployment, stage, 0));
        Deployments.Put(Failed(deployment, stage, worker.Index));
        Deployments.Set(deployment.Id, DeploymentStatus.Failed, "x");
        var dialogs = RenderDialogs();
        var page = await OpenAsync(deployment.Id);

        var click = ClickAsync(page, "Skip this host");
        dialogs.WaitForAssertion(() => Button(dialogs, "Skip host"));
        await ClickAsync(dialogs, "Skip host");
        await click;

        await UntilAsync(() => Assert.Contains($"Skipped: {worker.Member.HostName}.", page.Markup, StringComparison.Ordinal));
    }

    private Attempt Failed(Deployment deployment, Stage stage, int host)
    {
        var attempt = Attempt(deployment, stage, stage.Hosts[host].Member.HostId, 1, StepStatus.Failed);
        attempt.Failure = new StepFailure(FailureKind.Permanent, "It did not work.");
        return attempt;
    }
}
