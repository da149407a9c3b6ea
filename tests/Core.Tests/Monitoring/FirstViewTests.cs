using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class FirstViewTests
{
    private static readonly HostsHealth Health = new([], null, [], [], [], [], Samples.Now);
    private readonly Cluster _cluster = new()
    {
        Id = Samples.ClusterId,
        Name = "blue",
        Spec = Samples.Spec(),
        Status = ClusterStatus.Ready,
    };
    private readonly ClusterViews _views = new();

    private ClusterService Service =>
        new(
            new FakeAccess(),
            new FakeClusterStore(),
            new FakeDeploymentStore(new SteppingTime()),
            new FakeClusterApi(),
            _views,
            new HostsHealthService(new(new FakeHostStore(), new FakeSessions()), new SteppingTime()),
            new FakeAudit(),
            new SteppingTime()
        );

    [Fact]
    public async Task FirstViewAsync_NothingReadYet_WaitsForWhatIsRequested()
    {
        var view = Service.FirstViewAsync(_cluster, v => v.Health is not null, TestContext.Current.CancellationToken);
        _views.Set(_cluster.Id, v => v with { Error = "no route" });
        Assert.False(view.IsCompleted);

        _views.Set(Guid.NewGuid(), v => v with { Health = Health });
        _views.Set(_cluster.Id, v => v with { Health = Health });

        Assert.Same(Health, (await view).Health);
        Assert.True(_views.TakeAsked(_cluster.Id));
    }

    [Fact]
    public async Task FirstViewAsync_ReadBefore_ReturnsThatAtOnce()
    {
        _views.Set(_cluster.Id, v => v with { Health = Health });

        Assert.Same(
            Health,
            (await Service.FirstViewAsync(_cluster, v => v.Health is not null, TestContext.Current.CancellationToken)).Health
        );
    }

    [Fact]
    public async Task FirstViewAsync_ReadLongAgo_WaitsForTheNextReading()
    {
        _views.Set(_cluster.Id, v => v with { Health = Health with { ReadAt = Samples.Now.AddMinutes(-3) } });
        var view = Service.FirstViewAsync(_cluster, v => v.Health is not null, TestContext.Current.CancellationToken);
        Assert.False(view.IsCompleted);

        _views.Set(_cluster.Id, v => v with { Health = Health });

        Assert.Same(Health, (await view).Health);
    }

    [Fact]
    public async Task FirstViewAsync_ClusterIsNotReady_DoesNotWait()
    {
        _cluster.Status = ClusterStatus.Creating;

        Assert.Null((await Service.FirstViewAsync(_cluster, v => v.Health is not null, TestContext.Current.CancellationToken)).Health);
    }

    [Fact]
    public void Keep_RequestForAClusterThatIsGone_IsForgotten()
    {
        _views.Ask(_cluster.Id);
        _views.Show(_cluster.Id);

        _views.Keep([]);

        Assert.False(_views.TakeAsked(_cluster.Id));
        Assert.False(_views.TakeShown(_cluster.Id));
    }
}
