using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Plans;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class DeploymentServiceTests
{
    private readonly FakeDeploymentStore _store;
    private readonly FakeHostStore _hosts = new(Enumerable.Range(1, 5).Select(Samples.Host));
    private readonly FakeClusterStore _clusters = new();
    private readonly DeploymentService _service;
    private readonly ClusterRequest _request = new()
    {
        Name = "blue",
        PackageId = Samples.PackageId,
        MasterHostIds = [Samples.HostId(1)],
        WorkerHostIds = [Samples.HostId(4)],
    };

    public DeploymentServiceTests()
    {
        var time = new FakeTimeProvider(Samples.Now);
        _store = new FakeDeploymentStore(time, _clusters);
        _service = new DeploymentService(
            new FakeAccess(),
            _store,
            _store,
            _hosts,
            new FakePackageStore(Samples.Package()),
            new FakeImageStore(),
            _clusters,
            new QueueingService(_store, time),
            new PanelIdentity(Guid.Empty, "panel"),
            time
        );
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task StartAsync_PlanThatWasShown_IsQueued()
    {
        var preview = await _service.PreviewAsync(_request, Stop);

        var deployment = await _service.StartAsync(_request, preview.Hash, null, Stop);

        Assert.Equal(
            (DeploymentStatus.Queued, "olga", Samples.Now, "blue"),
            (deployment.Status, deployment.CreatedBy, deployment.CreatedAt, deployment.ClusterName)
        );
        Assert.Equal(preview.Hash, _store.Plans[deployment.Id].Hash());
        var cluster = Assert.Single(_clusters.Clusters);
        Assert.Equal((_request.ClusterId, ClusterStatus.Creating), (cluster.Id, cluster.Status));
    }

    [Fact]
    public async Task StartAsync_WithASchedule_StoresItsTimesButNotItsRetention()
    {
        var preview = await _service.PreviewAsync(_request, Stop);
        var daily = new BackupSchedule(_request.ClusterId) { Cron = BackupSchedule.Daily, TimeZone = "Asia/Shanghai" };

        await _service.StartAsync(_request, preview.Hash, daily with { KeepCount = 1 }, Stop);

        Assert.Equal(daily with { DueAt = Samples.Now }, _store.Schedule);
    }

    [Fact]
    public async Task StartAsync_WithoutASchedule_StoresTheDailyOne()
    {
        await _service.StartAsync(_request, (await _service.PreviewAsync(_request, Stop)).Hash, null, Stop);

        Assert.Equal(new(_request.ClusterId) { Cron = BackupSchedule.Daily, DueAt = Samples.Now }, _store.Schedule);
    }

    [Fact]
    public async Task StartAsync_ScheduleIsRefused_CreatesNothing()
    {
        var preview = await _service.PreviewAsync(_request, Stop);
        var schedule = new BackupSchedule(_request.ClusterId) { Cron = "nightly" };

        var refusal = await Assert.ThrowsAsync<InvalidInputException>(() => _service.StartAsync(_request, preview.Hash, schedule, Stop));

        Assert.Equal("cron", Assert.Single(refusal.Errors).Field);
        Assert.Empty(_clusters.Clusters);
    }

    [Fact]
    public async Task StartAsync_WarningsWereAccepted_KeepsThemWithTheApprovedPlan()
    {
        var preview = await _service.PreviewAsync(_request, Stop);
        _request.AcceptedWarnings = ["Swap of h1: /swapfile. The deployment disables swap."];

        var deployment = await _service.StartAsync(_request, preview.Hash, null, Stop);

        var plan = _store.Plans[deployment.Id];
        Assert.Equal(_request.AcceptedWarnings, plan.AcceptedWarnings);
        Assert.Equal(preview.Hash, plan.Hash());
    }

    [Fact]
    public async Task PreviewAsync_Twice_IsTheSamePlan() =>
        Assert.Equal((await _service.PreviewAsync(_request, Stop)).Hash, (await _service.PreviewAsync(_request, Stop)).Hash);

    [Fact]
    public async Task PreviewAsync_VersionIsNewerThanThePanel_WarnsAndPlans()
    {
        var planner = new CreateClusterPlanner(_hosts, new FakePackageStore(Samples.Package("v1.99.0")), new FakeImageStore(), _clusters);

        var preview = await planner.PlanAsync(_request, Stop);

        Assert.Contains("installs v1.99.0 by the same rules", preview.Warnings[0].English, StringComparison.Ordinal);
        Assert.Equal("v1.99.0", preview.Plan.Spec.Version.ToString());
    }

    [Theory]
    [InlineData("NodeRestriction,AlwaysPullImages", true)]
    [InlineData("NodeRestriction", false)]
    public async Task PreviewAsync_ImagesAreAlwaysPulled_WarnsOfClustersWithoutARegistry(string plugins, bool warns)
    {
        _request.Settings = _request.Settings with
        {
            KubeadmConfiguration =
                "apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\n"
                + $"apiServer: {{extraArgs: {{enable-admission-plugins: \"{plugins}\"}}}}",
        };

        var preview = await _service.PreviewAsync(_request, Stop);

        Assert.Equal(
            warns,
            preview.Warnings.Contains(
                "With AlwaysPullImages, nodes download the images of kube-proxy and cluster DNS. "
                    + "Without access to their registry, the cluster does not work."
            )
        );
    }

    [Fact]
    public async Task StartAsync_SomethingHasChangedSince_IsAConflictAndStoresNothing()
    {
        var preview = await _service.PreviewAsync(_request, Stop);
        _hosts.Hosts[3].Facts = _hosts.Hosts[3].Facts! with { HostName = "renamed" };

        await Assert.ThrowsAsync<ConflictException>(() => _service.StartAsync(_request, preview.Hash, null, Stop));

        Assert.Empty(_clusters.Clusters);
    }

    [Fact]
    public async Task StartAsync_HostKeyNoLongerApproved_NamesTheField()
    {
        var preview = await _service.PreviewAsync(_request, Stop);
        _hosts.Hosts[0].TrustedKey = null;

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _service.StartAsync(_request, preview.Hash, null, Stop));

        Assert.Equal("masters", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task PreviewAsync_NameIsTaken_NamesTheField()
    {
        _clusters.Clusters.Add(new Cluster { Name = "Blue", Spec = Samples.Spec() });

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _service.PreviewAsync(_request, Stop));

        Assert.Equal("name", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task PreviewAsync_ClusterOfThisNameWasReset_NameIsFree()
    {
        _clusters.Clusters.Add(
            new Cluster
            {
                Name = "blue",
                Spec = Samples.Spec() with { Members = [] },
                Status = ClusterStatus.Removed,
            }
        );

        Assert.Equal("blue", (await _service.PreviewAsync(_request, Stop)).Plan.Spec.Name);
    }

    [Fact]
    public async Task CancelAndStop_ByAUser_AreRequestsWithTheUsersName()
    {
        var id = Add(DeploymentStatus.Running);

        await _service.CancelAsync(id, Stop);
        await _service.StopAsync(id, Stop);

        Assert.Equal([(RequestKind.Cancel, "olga"), (RequestKind.Stop, "olga")], _store.Requests.Select(r => (r.Kind, r.By)));
    }

    [Fact]
    public async Task Requests_ForADeploymentAndAHost_AreAuditedWithTheDeploymentsTitle()
    {
        var id = Add(DeploymentStatus.Running, Failed("join", 4, 1));
        var host = Samples.Host(4);

        await _service.RetryAsync(id, host.Id, Stop);
        await _service.CancelAsync(id, Stop);

        Assert.Equal([$"Create cluster blue, host {host.Name}", "Create cluster blue"], _store.Entries.Select(e => e.Target));
    }

    [Fact]
    public async Task RetryAsync_Stopped_IsQueuedWithTheLastFailureOfEachHost()
    {
        var id = Add(DeploymentStatus.Failed, Failed("init", 1, 1), Failed("init", 1, 2), Failed("join", 2, 1));

        await _service.RetryAsync(id, null, Stop);

        Assert.Equal(DeploymentStatus.Queued, _store.Deployments[id].Status);
        Assert.Equal(
            [("init", Samples.HostId(1), 2), ("join", Samples.HostId(2), 1)],
            _store.Requests.Select(r => (r.Stage, r.HostId!.Value, r.Attempt!.Value)).Order()
        );
    }

    [Fact]
    public async Task RetryAsync_OneHostWhileOthersRun_IsRequested()
    {
        var id = Add(DeploymentStatus.Running, Failed("join", 2, 1), Failed("join", 3, 1));

        await _service.RetryAsync(id, Samples.HostId(3), Stop);

        var request = Assert.Single(_store.Requests);
        Assert.Equal((RequestKind.Retry, Samples.HostId(3), "join", 1), (request.Kind, request.HostId, request.Stage, request.Attempt));
        Assert.Equal(DeploymentStatus.Running, _store.Deployments[id].Status);
    }

    [Fact]
    public async Task RetryAsync_HostWithoutFailure_IsRefused()
    {
        var id = Add(DeploymentStatus.Failed, Failed("join", 2, 1));

        await Assert.ThrowsAsync<ConflictException>(() => _service.RetryAsync(id, Samples.HostId(3), Stop));

        Assert.Empty(_store.Requests);
    }

    [Fact]
    public async Task SkipAsync_Worker_IsQueuedWithoutIt()
    {
        var id = Add(DeploymentStatus.Failed);
        var worker = Samples.Spec().Workers.First();

        await _service.SkipAsync(id, worker.HostId, Stop);

        Assert.Equal((RequestKind.Skip, worker.HostId), (_store.Requests.Single().Kind, _store.Requests.Single().HostId));
        Assert.Equal(DeploymentStatus.Queued, _store.Deployments[id].Status);
    }

    [Fact]
    public async Task SkipAsync_Master_IsRefused()
    {
        var id = Add(DeploymentStatus.Failed);
        var master = Samples.Spec().ControlPlane.First();

        var e = await Assert.ThrowsAsync<ConflictException>(() => _service.SkipAsync(id, master.HostId, Stop));

        Assert.Contains("master", e.Message, StringComparison.Ordinal);
        Assert.Empty(_store.Requests);
    }

    [Fact]
    public async Task TakeOverAsync_HostOfAnotherPanel_IsQueuedWithTheRequest()
    {
        var failed = Failed("claim-host", 2, 1);
        failed.Failure = new StepFailure(FailureKind.Foreign, "It belongs to another panel.");
        var id = Add(DeploymentStatus.Failed, failed);

        await _service.TakeOverAsync(id, Samples.HostId(2), Stop);

        Assert.Equal([RequestKind.TakeOver, RequestKind.Retry], _store.Requests.Select(r => r.Kind));
        Assert.Equal(DeploymentStatus.Queued, _store.Deployments[id].Status);
    }

    [Fact]
    public async Task TakeOverAsync_FailedForAnotherReason_IsRefused()
    {
        var failed = Failed("claim-host", 2, 1);
        failed.Failure = new StepFailure(FailureKind.Configuration, "It is not free.");
        var id = Add(DeploymentStatus.Failed, failed);

        await Assert.ThrowsAsync<ConflictException>(() => _service.TakeOverAsync(id, Samples.HostId(2), Stop));

        Assert.Empty(_store.Requests);
    }

    [Theory]
    [InlineData("olga", "olga has prepared this deployment, so another user must approve it.")]
    [InlineData("peter", null)]
    public async Task ApproveAsync_PreparedDeployment_NeedsAnotherUser(string preparedBy, string? refused)
    {
        var id = AddWaiting(preparedBy, new DeploymentStart(null, true));

        var e = await Record.ExceptionAsync(() => _service.ApproveAsync(id, Stop));

        Assert.Equal(refused, e?.Message);
        Assert.Equal(refused is null ? [RequestKind.Approve] : [], _store.Requests.Select(r => r.Kind));
    }

    [Fact]
    public async Task ApproveAsync_DeploymentWithoutApproval_IsRefused()
    {
        var id = AddWaiting("peter", null);

        await Assert.ThrowsAsync<ConflictException>(() => _service.ApproveAsync(id, Stop));
        await Assert.ThrowsAsync<ConflictException>(() => _service.StartNowAsync(id, Stop));

        Assert.Empty(_store.Requests);
    }

    [Fact]
    public async Task StartNowAsync_DeploymentWithAWindow_IsRequestedAndAudited()
    {
        var window = new MaintenanceWindow([DayOfWeek.Saturday], new TimeOnly(22, 0), new TimeOnly(4, 0), "UTC");
        var id = AddWaiting("olga", new DeploymentStart(window, false));

        await _service.StartNowAsync(id, Stop);

        Assert.Equal(RequestKind.StartNow, Assert.Single(_store.Requests).Kind);
        Assert.Equal("deployment.start-now", Assert.Single(_store.Entries).Action);
    }

    private Guid AddWaiting(string preparedBy, DeploymentStart? start)
    {
        var deployment = new Deployment
        {
            ClusterId = Samples.ClusterId,
            ClusterName = "blue",
            Kind = DeploymentKind.MaintainNodes,
            CreatedBy = preparedBy,
            Status = DeploymentStatus.Waiting,
        };
        _store.Add(deployment, CreateClusterPlan.Build(Samples.Input()) with { Start = start });
        return deployment.Id;
    }

    private Guid Add(DeploymentStatus status, params Attempt[] attempts)
    {
        var deployment = new Deployment
        {
            Id = Samples.DeploymentId,
            ClusterId = Samples.ClusterId,
            ClusterName = "blue",
            Kind = DeploymentKind.CreateCluster,
            CreatedBy = "olga",
            Status = status,
        };
        _store.Add(deployment, CreateClusterPlan.Build(Samples.Input()));
        foreach (var attempt in attempts)
        {
            _store.Put(attempt);
        }

        return deployment.Id;
    }

    private static Attempt Failed(string stage, int host, int number) =>
        new()
        {
            DeploymentId = Samples.DeploymentId,
            Stage = stage,
            HostId = Samples.HostId(host),
            Number = number,
            Status = StepStatus.Failed,
        };

    [Theory]
    [InlineData(DeploymentStatus.Queued, false, false)]
    [InlineData(DeploymentStatus.Running, false, false)]
    [InlineData(DeploymentStatus.Succeeded, true, false)]
    [InlineData(DeploymentStatus.Failed, true, true)]
    [InlineData(DeploymentStatus.Canceled, true, true)]
    [InlineData(DeploymentStatus.Interrupted, true, true)]
    [InlineData(DeploymentStatus.Waiting, true, false)]
    public void Deployment_EachStatus_SaysWhetherItIsFinishedAndCanBeRetried(DeploymentStatus status, bool finished, bool retry)
    {
        var deployment = new Deployment
        {
            ClusterId = Guid.Empty,
            ClusterName = "blue",
            Kind = DeploymentKind.CreateCluster,
            CreatedBy = "olga",
            Status = status,
        };

        Assert.Equal((finished, retry), (deployment.IsFinished, deployment.CanRetry));
    }
}
