using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>
/// Rules for every change of a cluster: the panel stores exactly the plan that it showed, and allows one change at a time.
/// </summary>
public sealed class ClusterChangeServiceTests
{
    private readonly ClusterChangeBench _bench = new();

    [Fact]
    public async Task StartAsync_ResetAsShown_IsStored()
    {
        var change = new ResetCluster(Samples.ClusterId, []);
        var preview = await _bench.PreviewAsync(change);

        var deployment = await _bench.StartAsync(change, preview.Hash);

        Assert.Equal(
            (DeploymentKind.ResetCluster, DeploymentStatus.Queued, "olga"),
            (deployment.Kind, deployment.Status, deployment.CreatedBy)
        );
        Assert.Equal(preview.Hash, _bench.Store.Plans[deployment.Id].Hash());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task PreviewAsync_PodWouldStopTheDrain_WarnsUnlessItIsForced(bool force)
    {
        var change = new RemoveNodes(Samples.ClusterId, [], [Samples.HostId(4)], [], new DrainOptions(Force: force));
        var before = await _bench.PreviewAsync(change);
        _bench.Sessions.Respond = (_, _, _) => Task.FromResult(FakeSessions.Ok("alone shop/shell\n"));

        var preview = await _bench.PreviewAsync(change);

        Assert.Equal(!force, preview.Warnings.Any(w => w.English.Contains("shop/shell", StringComparison.Ordinal)));
        Assert.Equal(before.Hash, preview.Hash);
    }

    [Fact]
    public async Task StartAsync_PlanDiffersFromTheOneShown_IsRefused()
    {
        var preview = await _bench.PreviewAsync(new ResetCluster(Samples.ClusterId, []));

        await Assert.ThrowsAsync<ConflictException>(() =>
            _bench.StartAsync(new ResetCluster(Samples.ClusterId, [Samples.HostId(5)]), preview.Hash)
        );

        Assert.Empty(_bench.Store.Plans);
    }

    [Theory]
    [InlineData(DeploymentStatus.Queued)]
    [InlineData(DeploymentStatus.Running)]
    public async Task PreviewAsync_AnotherDeploymentIsInProgress_NamesItAndItsUser(DeploymentStatus status)
    {
        Store(status);

        var e = await Assert.ThrowsAsync<ConflictException>(() => _bench.PreviewAsync(new ResetCluster(Samples.ClusterId, [])));

        Assert.Equal("Add nodes to blue, started by peter, is not finished. Wait for it, or stop it.", e.Message);
    }

    [Fact]
    public async Task PreviewAsync_TheLastChangeWasStopped_WarnsThatItCannotBeResumed()
    {
        Store(DeploymentStatus.Canceled);

        var preview = await _bench.PreviewAsync(new ResetCluster(Samples.ClusterId, []));

        Assert.Equal(["\"Add nodes to blue\" was stopped and can no longer be resumed after this."], preview.Warnings);
    }

    [Fact]
    public async Task PreviewAsync_UnknownCluster_IsRefused() =>
        await Assert.ThrowsAsync<ConflictException>(() => _bench.PreviewAsync(new ResetCluster(Guid.NewGuid(), [])));

    [Fact]
    public async Task PreviewAsync_ClusterWasReset_IsRefused()
    {
        _bench.Cluster.Status = ClusterStatus.Removed;

        await Assert.ThrowsAsync<ConflictException>(() => _bench.PreviewAsync(new ResetCluster(Samples.ClusterId, [])));
    }

    [Fact]
    public async Task PreviewAsync_ClusterIsBeingReset_IsRefused()
    {
        _bench.Cluster.Status = ClusterStatus.Resetting;

        await Assert.ThrowsAsync<ConflictException>(() =>
            _bench.PreviewAsync(new RemoveNodes(Samples.ClusterId, [], [Samples.HostId(4)], [], new DrainOptions()))
        );
    }

    [Fact]
    public async Task PreviewAsync_ClusterDoesNotRespond_IsRefusedWithTheReason()
    {
        _bench.Api.Running = null;

        var e = await Assert.ThrowsAsync<ConflictException>(() =>
            _bench.PreviewAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(7)]))
        );

        Assert.Contains("No master answers.", e.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("100.64.0.0/10; reboot", "10.96.0.0/16", "cluster.local")]
    [InlineData("100.64.0.0/10", "", "cluster.local")]
    [InlineData("100.64.0.0/10", "10.96.0.0/16", "$(reboot)")]
    public async Task PreviewAsync_ClusterHasInvalidCidrsOrDomain_RefusesAndNamesTheConfigMap(string pods, string services, string domain)
    {
        _bench.Api.Running = _bench.Api.Running! with { PodSubnet = pods, ServiceSubnet = services, DnsDomain = domain };

        var e = await Assert.ThrowsAsync<ConflictException>(() =>
            _bench.PreviewAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(6)]))
        );

        Assert.Contains("in the ConfigMap kubeadm-config", e.Message, StringComparison.Ordinal);
    }

    // kubeadm and the rules for a new cluster accept such a domain.
    [Fact]
    public async Task PreviewAsync_LastLabelOfTheDnsDomainIsANumber_IsPlanned()
    {
        _bench.Api.Running = _bench.Api.Running! with { DnsDomain = "cluster.1" };

        var plan = await _bench.PlanAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(6)]));

        Assert.Equal("cluster.1", plan.Spec.DnsDomain);
    }

    private void Store(DeploymentStatus status)
    {
        var other = new Deployment
        {
            ClusterId = Samples.ClusterId,
            ClusterName = _bench.Cluster.Name,
            Kind = DeploymentKind.AddNodes,
            Status = status,
            CreatedBy = "peter",
            CreatedAt = _bench.Time.GetUtcNow(),
        };
        _bench.Store.Deployments[other.Id] = other;
    }
}
