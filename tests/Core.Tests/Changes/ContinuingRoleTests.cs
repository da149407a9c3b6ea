using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>Whoever lets a stopped deployment continue needs the role that its start has needed.</summary>
public sealed class ContinuingRoleTests
{
    public static TheoryData<DeploymentKind> Kinds => [.. Enum.GetValues<DeploymentKind>()];

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task ResumeRetryAndSkip_ByAnOperator_AreRefusedOnlyForARestore(DeploymentKind kind)
    {
        var (time, clusters, stop) = (new FakeTimeProvider(Samples.Now), new FakeClusterStore(), TestContext.Current.CancellationToken);
        var (store, access) = (new FakeDeploymentStore(time, clusters), new FakeAccess(Role.Operator));
        var deployment = Deployment.Queued(Samples.Cluster(), kind, "admin", Samples.Now, Samples.DeploymentId);
        store.Add(deployment, CreateClusterPlan.Build(Samples.Input()));
        var service = new DeploymentService(
            access,
            store,
            store,
            new FakeHostStore([]),
            new FakePackageStore(Samples.Package()),
            clusters,
            new QueueingService(store, time),
            new PanelIdentity(Guid.Empty, "panel"),
            time
        );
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
            Assert.Equal(kind == DeploymentKind.Restore, await Record.ExceptionAsync(request) is AccessDeniedException);
        }

        Assert.Equal(kind == DeploymentKind.Restore, store.Requeued.Count == 0);
        access.Role = Role.Administrator;
        await requests[0]();
        Assert.NotEmpty(store.Requeued);
    }
}
