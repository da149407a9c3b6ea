using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>Whoever lets a stopped deployment continue needs the role that its start has needed.</summary>
public sealed class ContinuingRoleTests
{
    private static readonly FakeTimeProvider Time = new(Samples.Now);

    // Nobody can resume a test.
    public static TheoryData<DeploymentKind> Kinds => [.. Enum.GetValues<DeploymentKind>().Except([DeploymentKind.TestCluster])];

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task ResumeRetryAndSkip_ByAnOperator_AreRefusedOnlyWhereAnAdministratorMustBegin(DeploymentKind kind)
    {
        var stop = TestContext.Current.CancellationToken;
        var (store, access) = (new FakeDeploymentStore(Time), new FakeAccess(Role.Operator));
        var deployment = Deployment.Queued(Samples.Cluster(), kind, "admin", Samples.Now, Samples.DeploymentId);
        store.Add(deployment, CreateClusterPlan.Build(Samples.Input()));
        var service = Service(access, store);
        var isRefused = kind is DeploymentKind.Restore or DeploymentKind.TakeOverCluster or DeploymentKind.RevokeAdminKubeconfig;
        Func<Task>[] requests =
        [
            () => service.RetryAsync(deployment.Id, null, stop),
            () => service.RetryAsync(deployment.Id, Samples.HostId(4), stop),
            () => service.SkipAsync(deployment.Id, Samples.HostId(4), stop),
            () => service.StartNowAsync(deployment.Id, stop),
        ];

        foreach (var request in requests)
        {
            store.Set(deployment.Id, DeploymentStatus.Canceled);
            Assert.Equal(isRefused, await Record.ExceptionAsync(request) is AccessDeniedException);
        }

        Assert.Equal(isRefused, store.Requeued.Count == 0);
        access.Role = Role.Administrator;
        await requests[0]();
        Assert.NotEmpty(store.Requeued);
    }

    [Fact]
    public async Task Resume_StartHasNeededThePassword_NeedsItAgain()
    {
        var bench = new ClusterChangeBench();
        var reset = new ResetCluster(Samples.ClusterId, []);
        var deployment = await bench.StartAsync(reset, (await bench.PreviewAsync(reset)).Hash);
        bench.Store.Set(deployment.Id, DeploymentStatus.Canceled);

        var resuming = Service(new() { NoPassword = true }, bench.Store)
            .RetryAsync(deployment.Id, null, TestContext.Current.CancellationToken);

        await Assert.ThrowsAsync<AccessDeniedException>(() => resuming);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("save-backup", true)]
    [InlineData("save-backup stop-for-restore", false)]
    public async Task Resume_RestoreHasEndedBetweenItsBackupAndTheStop_NeedsANewPlan(string stages, bool isRefused)
    {
        var (store, stop) = (new FakeDeploymentStore(Time), TestContext.Current.CancellationToken);
        var deployment = Deployment.Queued(Samples.Cluster(), DeploymentKind.Restore, "admin", Samples.Now, Samples.DeploymentId);
        store.Add(deployment, CreateClusterPlan.Build(Samples.Input()));
        store.Set(deployment.Id, DeploymentStatus.Canceled);
        foreach (var stage in stages.Split(' '))
        {
            store.Put(
                new()
                {
                    DeploymentId = deployment.Id,
                    Stage = stage,
                    HostId = Samples.HostId(1),
                    Number = 1,
                    Status = StepStatus.Succeeded,
                }
            );
        }

        Assert.Equal(!isRefused, await store.IsRestoringAsync(Samples.ClusterId, stop));
        var error = await Record.ExceptionAsync(() => Service(new(), store).RetryAsync(deployment.Id, null, stop));

        Assert.Equal(isRefused ? "BackupChange.RestoreOutdated" : null, error?.Reason.Code);
    }

    private static DeploymentService Service(FakeAccess access, FakeDeploymentStore store) =>
        new(
            access,
            store,
            store,
            new FakeHostStore([]),
            new FakePackageStore(Samples.Package()),
            new FakeImageStore(),
            new FakeClusterStore(),
            new QueueingService(store, Time),
            new PanelIdentity(Guid.Empty, "panel"),
            Time
        );
}
