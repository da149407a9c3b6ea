using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Infrastructure.Clusters;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Infrastructure.Tests.Clusters;

public sealed class ClusterWatchTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly FakeClusterStore _clusters = new();
    private readonly FakeHostStore _hosts = new();
    private readonly ClusterViews _views = new();
    private readonly FakeClusterApi _api;
    private readonly ServiceProvider _services;
    private readonly ClusterWatch _watch;

    public ClusterWatchTests()
    {
        _api = new FakeClusterApi(_time);
        _services = new ServiceCollection()
            .AddSingleton<TimeProvider>(_time)
            .AddSingleton<IClusterStore>(_clusters)
            .AddSingleton<IHostStore>(_hosts)
            .AddSingleton<IHostSessions>(new FakeSessions())
            .AddSingleton<IDeploymentStore>(new FakeDeploymentStore(_time))
            .AddSingleton(_views)
            .AddSingleton<ClusterHealthService>()
            .AddSingleton<CertificateReader>()
            .BuildServiceProvider();
        _watch = new ClusterWatch(
            _services.GetRequiredService<IServiceScopeFactory>(),
            _api,
            _views,
            _time,
            NullLogger<ClusterWatch>.Instance
        );
    }

    public void Dispose()
    {
        _watch.Dispose();
        _services.Dispose();
    }

    [Fact]
    public async Task ReadClusters_OneCluster_IsReadAllTheTime()
    {
        AddClusters(1);

        Assert.Equal((12, 2), await WatchAsync(TimeSpan.FromMinutes(1)));
    }

    [Fact]
    public async Task ReadClusters_AThousandHostsThatNobodyLooksAt_AreReadInTurnAndRarely()
    {
        AddClusters(100);

        await WatchAsync(TimeSpan.FromMinutes(5));
        Assert.All(_clusters.Clusters, c => Assert.NotNull(_views.Of(c.Id).Health));
        var (nodes, hosts) = await WatchAsync(TimeSpan.FromHours(1));

        Assert.InRange(nodes, 7000, 7300);
        Assert.InRange(hosts, 110, 130);
        Assert.All(_clusters.Clusters, c => Assert.InRange(_time.GetUtcNow() - ReadAt(c), TimeSpan.Zero, TimeSpan.FromMinutes(52)));
    }

    [Fact]
    public async Task ReadClusters_OneOfManyIsLookedAt_IsReadBeforeTheOthers()
    {
        AddClusters(100);
        await WatchAsync(TimeSpan.FromMinutes(10));
        var shown = _clusters.Clusters.MaxBy(ReadAt)!;

        _views.Show(shown.Id);
        await WatchAsync(TimeSpan.FromMinutes(1));

        Assert.InRange(_time.GetUtcNow() - ReadAt(shown), TimeSpan.Zero, TimeSpan.FromSeconds(40));
    }

    [Fact]
    public async Task ReadClusters_NobodyLooks_ReadsEditsByHandAgainOnlyOnRequest()
    {
        AddClusters(1);
        var (id, start) = (_clusters.Clusters[0].Id, _time.GetUtcNow());
        await WatchAsync(TimeSpan.FromMinutes(5));
        Assert.True(_views.Of(id).Edits!.ReadAt < start.AddMinutes(4));

        _views.Ask(id);
        await WatchAsync(ClusterWatch.Tick);

        Assert.Equal(start.AddMinutes(5), _views.Of(id).Edits!.ReadAt);
    }

    [Fact]
    public async Task ReadClusters_AfterADeployment_ReadsEditsByHandForItsVersion()
    {
        AddClusters(1);
        var cluster = _clusters.Clusters[0];
        await WatchAsync(TimeSpan.FromMinutes(1));

        cluster.Succeed(cluster.Spec, _time.GetUtcNow());
        await WatchAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(cluster.Version, _views.Of(cluster.Id).Edits!.ClusterVersion);
    }

    private DateTimeOffset ReadAt(Cluster cluster) => _views.Of(cluster.Id).Health!.ReadAt;

    // Returns how often the nodes of a cluster were read through its API, and its hosts over SSH.
    private async Task<(int Nodes, int Hosts)> WatchAsync(TimeSpan duration)
    {
        var (before, hosts) = (_api.Reads.Count, 0);
        for (var end = _time.GetUtcNow() + duration; _time.GetUtcNow() < end; _time.Advance(ClusterWatch.Tick))
        {
            await _watch.ReadClustersAsync(TestContext.Current.CancellationToken);
            hosts += _clusters.Clusters.Count(c => _views.Of(c.Id).Health?.ReadAt == _time.GetUtcNow());
        }

        return (_api.Reads.Count - before, hosts);
    }

    // Of one master and nine workers each.
    private void AddClusters(int count)
    {
        for (var i = 0; i < count; i++)
        {
            var name = $"c{i}";
            List<Host> hosts =
            [
                .. Enumerable
                    .Range(0, 10)
                    .Select(n => new Host
                    {
                        Name = $"{name}-h{n}",
                        Address = $"10.0.{i}.{n}",
                        CredentialId = Guid.NewGuid(),
                    }),
            ];
            _hosts.Hosts.AddRange(hosts);
            _clusters.Add(
                new Cluster
                {
                    Name = name,
                    Status = ClusterStatus.Ready,
                    Spec = new ClusterSpec
                    {
                        Name = name,
                        PackageId = Guid.NewGuid(),
                        Version = new KubernetesVersion(1, 20, 2),
                        CniManifest = "conf/net/cni.yaml",
                        Members =
                        [
                            .. hosts.Select(
                                (h, n) =>
                                    new ClusterMember(h.Id, h.Name, h.Name, h.Address, n == 0 ? NodeRole.ControlPlane : NodeRole.Worker)
                            ),
                        ],
                    },
                }
            );
        }
    }
}
