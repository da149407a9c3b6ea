using Bunit;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Components.Pages.Deployments;
using ClusterPanel.Web.Feeds;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class DeploymentPageTests : DeploymentPageContext
{
    [Theory]
    [InlineData(DeploymentStatus.Queued, "Stop")]
    [InlineData(DeploymentStatus.Running, "Stop")]
    [InlineData(DeploymentStatus.Succeeded, null)]
    [InlineData(DeploymentStatus.Failed, "Retry")]
    [InlineData(DeploymentStatus.Canceled, "Resume")]
    [InlineData(DeploymentStatus.Interrupted, "Retry")]
    [InlineData(DeploymentStatus.Waiting, "Stop")]
    public async Task Page_EachStatus_HasItsButtons(DeploymentStatus status, string? button)
    {
        var (_, deployment, _) = await AddDeploymentAsync();
        Deployments.Set(deployment.Id, status);

        var page = await OpenAsync(deployment.Id);

        Assert.Equal(button is null ? [] : [button], page.FindAll(".page-actions button").Select(b => b.TextContent.Trim()));
    }

    [Fact]
    public async Task Approve_DeploymentOfAnotherUser_IsRequested()
    {
        var id = await AddWaitingAsync("olga", new DeploymentStart(null, true));
        var page = await OpenAsync(id);

        await ClickAsync(page, "Approve");

        Assert.Equal(RequestKind.Approve, Assert.Single(await Deployments.ListRequestsAsync(id, Token)).Kind);
    }

    [Fact]
    public async Task Approve_OwnDeployment_IsNotOffered()
    {
        var page = await OpenAsync(await AddWaitingAsync("maria", new DeploymentStart(null, true)));

        Assert.Contains("Waits for the approval of another user.", page.Find(".notice").TextContent, StringComparison.Ordinal);
        Assert.DoesNotContain(page.FindAll("button"), b => b.TextContent.Trim() == "Approve");
        Assert.NotNull(Button(page, "Stop"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task StartNow_DeploymentWithAWindow_IsConfirmedAndRequested(bool needsApproval)
    {
        var window = new MaintenanceWindow([DayOfWeek.Sunday], new TimeOnly(1, 0), new TimeOnly(5, 0), "UTC");
        var id = await AddWaitingAsync("maria", new DeploymentStart(window, needsApproval));
        var dialogs = RenderDialogs();
        var page = await OpenAsync(id);

        var click = ClickAsync(page, "Start now");
        dialogs.WaitForAssertion(() => Button(dialogs, "Start now"));
        Assert.Equal(needsApproval, dialogs.Markup.Contains("It still needs its approval.", StringComparison.Ordinal));
        await ClickAsync(dialogs, "Start now");
        await click;

        Assert.Equal(RequestKind.StartNow, Assert.Single(await Deployments.ListRequestsAsync(id, Token)).Kind);
    }

    [Fact]
    public async Task Page_UnknownDeployment_SaysSo()
    {
        var page = Render<DeploymentPage>(p => p.Add(c => c.Id, Guid.NewGuid()));

        await UntilAsync(() => Assert.Contains("This deployment does not exist", page.Markup, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Page_SimulatorCluster_IsMarked()
    {
        var (_, deployment, _) = await AddDeploymentAsync(isSimulator: true);

        var page = await OpenAsync(deployment.Id);

        Assert.Contains("Simulator: not Kubernetes", page.Find("header.page-head").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Grid_Attempts_ShowStateDurationAndNumberOfTheLatest()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        Deployments.Set(deployment.Id, DeploymentStatus.Running);
        var (stage, host) = (plan.Stages[0], plan.Stages[0].Hosts[0].Member);
        Deployments.Put(Attempt(deployment, stage, host.HostId, 1, StepStatus.Failed));
        Deployments.Put(Attempt(deployment, stage, host.HostId, 2, StepStatus.Succeeded));

        var page = await OpenAsync(deployment.Id);
        await ClickAsync(page, "Stages and hosts");

        var cell = page.Find($"button.cell[aria-label='{stage.Title} on {host.HostName}: Succeeded, 4.0 s, attempt 2']");
        Assert.Contains("attempt 2", cell.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Page_StepIsRunning_SaysWhatItWaitsFor()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        Deployments.Set(deployment.Id, DeploymentStatus.Running);
        Deployments.Put(
            new Attempt
            {
                DeploymentId = deployment.Id,
                Stage = plan.Stages[0].Key,
                HostId = plan.Stages[0].Hosts[0].Member.HostId,
                Number = 1,
                StartedAt = Time.GetUtcNow(),
                Activity = "waits for the kubelet",
            }
        );

        var page = await OpenAsync(deployment.Id);

        Assert.Contains("waits for the kubelet", page.Find("section[aria-label='Running now']").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Page_ManyHostsWaitForDifferentReasons_ShowsTheFirstAndTheNumberOfOthers()
    {
        var (_, deployment, plan) = await AddDeploymentAsync();
        Deployments.Set(deployment.Id, DeploymentStatus.Running);
        foreach (
            var (stage, host, number) in plan
                .Stages.SelectMany(s => s.Hosts.Select(h => (s, h.Member.HostId)))
                .Take(11)
                .Select((x, i) => (x.s, x.HostId, i))
        )
        {
            Deployments.Put(
                new Attempt
                {
                    DeploymentId = deployment.Id,
                    Stage = stage.Key,
                    HostId = host,
                    Number = 1,
                    StartedAt = Time.GetUtcNow(),
                    Activity = $"waits for {number}",
                }
            );
        }

        var page = await OpenAsync(deployment.Id);

        var running = page.Find("section[aria-label='Running now']").TextContent;
        Assert.Contains("waits for 7", running, StringComparison.Ordinal);
        Assert.DoesNotContain("waits for 8", running, StringComparison.Ordinal);
        Assert.Contains("… and 3 more", running, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Retry_DoubleClick_RequeuesOnce()
    {
        var (_, deployment, _) = await AddDeploymentAsync();
        Deployments.Set(deployment.Id, DeploymentStatus.Failed, "x");
        var page = await OpenAsync(deployment.Id);

        await page.InvokeAsync(() => Button(page, "Retry").Click());
        await UntilAsync(() => Assert.NotNull(Button(page, "Stop")));

        Assert.Equal([deployment.Id], Deployments.Requeued);
    }

    [Fact]
    public async Task Cancel_Confirmed_IsRequestedInTheUsersName()
    {
        var (_, deployment, _) = await AddDeploymentAsync();
        Deployments.Set(deployment.Id, DeploymentStatus.Running);
        var dialogs = RenderDialogs();
        var page = await OpenAsync(deployment.Id);

        var click = ClickAsync(page, "Stop");
        dialogs.WaitForAssertion(() => Button(dialogs, "Stop deployment"));
        await ClickAsync(dialogs, "Stop deployment");
        await click;

        Assert.Equal(
            (RequestKind.Cancel, "maria"),
            Assert.Single((await Deployments.ListRequestsAsync(deployment.Id, Token)).Select(r => (r.Kind, r.By)))
        );
        await UntilAsync(() => Assert.Contains("maria stopped this deployment", page.Markup, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Cancel_SecondClick_StopsTheCommandsOnTheHosts()
    {
        var (_, deployment, _) = await AddDeploymentAsync();
        Deployments.Set(deployment.Id, DeploymentStatus.Running);
        await Services.GetRequiredService<DeploymentService>().CancelAsync(deployment.Id, Token);
        var dialogs = RenderDialogs();
        var page = await OpenAsync(deployment.Id);

        var click = ClickAsync(page, "Stop commands");
        dialogs.WaitForAssertion(() => Button(dialogs, "Stop commands"));
        await ClickAsync(dialogs, "Stop commands");
        await click;

        Assert.Equal(
            [(RequestKind.Cancel, "maria"), (RequestKind.Stop, "maria")],
            (await Deployments.ListRequestsAsync(deployment.Id, Token)).Select(r => (r.Kind, r.By))
        );
        await UntilAsync(() => Assert.True(Button(page, "Stop commands").HasAttribute("disabled")));
    }

    [Fact]
    public async Task Dispose_LastViewer_EndsThePolling()
    {
        var (_, deployment, _) = await AddDeploymentAsync();
        var feed = Services.GetRequiredService<DeploymentFeed>();
        await OpenAsync(deployment.Id);
        Assert.Equal(1, feed.WatchedCount);

        await DisposeComponentsAsync();

        Assert.Equal(0, feed.WatchedCount);
    }

    private async Task<Guid> AddWaitingAsync(string preparedBy, DeploymentStart start)
    {
        var (cluster, _, plan) = await AddDeploymentAsync();
        var waiting = new Deployment
        {
            ClusterId = cluster.Id,
            ClusterName = cluster.Name,
            Kind = DeploymentKind.MaintainNodes,
            Status = DeploymentStatus.Waiting,
            Reason = "Waits for the approval of another user.",
            CreatedBy = preparedBy,
            CreatedAt = Time.GetUtcNow(),
        };
        Deployments.Add(waiting, plan with { Start = start });
        return waiting.Id;
    }
}
