using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Infrastructure.Clusters;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Infrastructure.Tests.Clusters;

/// <summary>A cluster with the masters m1, m2 and m3. Each is unreachable until its API server starts.</summary>
internal sealed class ClusterApiBench : IDisposable
{
    public const string ServerName = "apiserver.cluster.local";
    private static readonly Guid Ops = Guid.NewGuid();
    private readonly List<Host> _hosts =
    [
        .. Enumerable
            .Range(1, 3)
            .Select(i => new Host
            {
                Name = $"m{i}",
                Address = $"127.0.0.{i}",
                CredentialId = Ops,
            }),
    ];

    public ClusterApiBench()
    {
        Sessions = new FakeSessions { OnOpen = host => PortOf(host), OnForward = (host, _, _) => new FakeForward(PortOf(host)) };
        Cluster = new Cluster
        {
            Name = "c1",
            Spec = new ClusterSpec
            {
                Name = "c1",
                PackageId = Guid.NewGuid(),
                Version = new KubernetesVersion(1, 20, 2),
                CniManifest = "conf/net/cni.yaml",
                Members = [.. _hosts.Select(h => new ClusterMember(h.Id, h.Name, h.Name, h.Address, NodeRole.ControlPlane))],
            },
        };
        Clusters.Kubeconfigs[Cluster.Id] = AdminKubeconfig.Read(Authority.Kubeconfig());
    }

    public TestAuthority Authority { get; } = new();

    public FakeClusterStore Clusters { get; } = new();

    public ClusterViews Views { get; } = new();

    public FakeTimeProvider Time { get; } = new();

    /// <summary>The ports of the API servers, by master.</summary>
    public Dictionary<string, int> Ports { get; } = [];

    public FakeSessions Sessions { get; }

    public Cluster Cluster { get; }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => Authority.Dispose();

    public ClusterApi Reader() =>
        new(Clusters, new FakeHostStore(_hosts), new FakeCredentialStore(Ops), Sessions, Views, Time, NullLogger<ClusterApi>.Instance);

    public async Task<FakeApiServer> StartAsync(string master)
    {
        var server = await FakeApiServer.StartAsync(Authority, ServerName, Token);
        Ports[master] = server.Port;
        return server;
    }

    /// <summary>m1 forbids forwarding and runs a command.</summary>
    public void Respond(CommandResult result)
    {
        Ports["m1"] = 0;
        Sessions.AllowsForwarding = _ => false;
        Sessions.Respond = (_, _, _) => Task.FromResult(result);
    }

    // A host without a port is unreachable.
    private int PortOf(Host host) =>
        Ports.TryGetValue(host.Name, out var port)
            ? port
            : throw new HostUnreachableException(host.Name, $"{host.Name} refused the connection.");
}
