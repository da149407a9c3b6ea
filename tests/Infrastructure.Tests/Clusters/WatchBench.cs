using System.Collections.Concurrent;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Infrastructure.Clusters;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Infrastructure.Tests.Clusters;

/// <summary>The watch with a clock that the test moves. Its clusters are healthy until the test breaks something.</summary>
internal sealed class WatchBench : IDisposable
{
    private readonly ServiceProvider _services;
    private readonly Dictionary<Guid, ClusterSpec> _specs = [];
    private long _ticks;

    public WatchBench()
    {
        Api = new FakeClusterApi(Time);
        Sessions.Respond = RespondAsync;
        _services = new ServiceCollection()
            .AddLogging()
            .AddSingleton<TimeProvider>(Time)
            .AddSingleton<IClusterStore>(Clusters)
            .AddSingleton<IHostStore>(Hosts)
            .AddSingleton<IHostSessions>(Sessions)
            .AddSingleton<IClusterApi>(Api)
            .AddSingleton<IDeploymentStore>(new FakeDeploymentStore(Time))
            .AddSingleton(Views)
            .AddSingleton(new CertificateLimits(30))
            .AddSingleton<MemberReader>()
            .AddSingleton<EditWatch>()
            .AddSingleton<CertificateReader>()
            .AddSingleton<QueueingService>()
            .AddSingleton<HostContacts>()
            .AddTransient<NodeConnections>()
            .AddSingleton(new PanelIdentity(Guid.Empty, "panel"))
            .AddSingleton(new WorkScope())
            .AddSingleton<IPackageStore>(Packages)
            .AddSingleton<IImageStore, FakeImageStore>()
            .AddSingleton<IBackupStore, FakeBackupStore>()
            .AddSingleton<IBackupFolders, MemoryFolder>()
            .AddSingleton<BackupVault>()
            .AddSingleton<BackupFiles>()
            .AddSingleton<NeededFiles>()
            .AddSingleton<ClusterWatch>()
            .AddSingleton<HostWatch>()
            .BuildServiceProvider();
    }

    public FakeTimeProvider Time { get; } = new();

    public FakeClusterStore Clusters { get; } = new();

    public FakeHostStore Hosts { get; } = new();

    public FakePackageStore Packages { get; } = new(Persistence.Sample.Package());

    public FakeSessions Sessions { get; } = new();

    public ClusterViews Views { get; } = new();

    public FakeClusterApi Api { get; }

    /// <summary>How many seconds the commands of a host take. If that exceeds their limit, they fail then.</summary>
    public ConcurrentDictionary<string, int> Delays { get; } = [];

    /// <summary>The status code of a master's API server, if it is not 200.</summary>
    public ConcurrentDictionary<string, string> ApiCodes { get; } = [];

    public string EtcdCode { get; set; } = "200";

    public string CertificatesHash { get; set; } = "first";

    /// <summary>What hosts print for their facts.</summary>
    public string Facts { get; set; } = "end ok\n";

    public void Dispose() => _services.Dispose();

    public void CutAccess(ClusterMember node) => Delays[node.HostName] = int.MaxValue;

    public void CutPower(ClusterMember node) => (Delays[node.HostName], ApiCodes[node.HostName]) = (int.MaxValue, "000");

    /// <summary>Lets time pass. Without a synchronization context, what waits for the clock continues while it moves.</summary>
    public Task WatchAsync(int seconds, Action? eachSecond = null) =>
        Task.Run(async () =>
        {
            for (var i = 0; i < seconds; i++)
            {
                await _services.GetRequiredService<ClusterWatch>().ReadClustersAsync(TestContext.Current.CancellationToken);
                if (_ticks++ % HostWatch.Tick.Seconds == 0)
                {
                    await _services.GetRequiredService<HostWatch>().CheckAsync(TestContext.Current.CancellationToken);
                }

                eachSecond?.Invoke();
                Time.Advance(ClusterWatch.Tick);
            }
        });

    public Host AddHost(string name, string address)
    {
        var key = new HostKey("ssh-ed25519", "SHA256:key");
        var host = new Host
        {
            Name = name,
            Address = address,
            CredentialId = Guid.NewGuid(),
            TrustedKey = key,
            SeenKey = key,
            Facts = Persistence.Sample.Facts(),
        };
        Hosts.Hosts.Add(host);
        return host;
    }

    /// <summary>Adds clusters of three masters and seven workers. Returns the first.</summary>
    public Cluster AddClusters(int count)
    {
        for (var i = 0; i < count; i++)
        {
            var hosts = Enumerable.Range(0, 10).Select(n => AddHost($"c{i}-h{n}", $"10.0.{i}.{n}")).ToList();
            var spec = new ClusterSpec
            {
                Name = $"c{i}",
                PackageId = Packages.Packages[0].Id,
                Version = Packages.Packages[0].Manifest.Version,
                CniManifest = "conf/net/cni.yaml",
                Members =
                [
                    .. hosts.Select(
                        (h, n) => new ClusterMember(h.Id, h.Name, h.Name, h.Address, n < 3 ? NodeRole.ControlPlane : NodeRole.Worker)
                    ),
                ],
            };
            hosts.ForEach(h => _specs[h.Id] = spec);
            Clusters.Add(
                new Cluster
                {
                    Name = spec.Name,
                    Status = ClusterStatus.Ready,
                    Spec = spec,
                }
            );
        }

        return Clusters.Clusters[0];
    }

    private static string Etcd(ClusterSpec spec)
    {
        var members = spec.ControlPlane.Select(
            (m, i) => $$"""{"ID":{{i + 1}},"name":"{{m.NodeName}}","peerURLs":["https://{{m.Address}}:2380"],"clientURLs":["all"]}"""
        );
        return $$"""
            {"members":[{{string.Join(',', members)}}]}
            health
            [{"endpoint":"all","health":true}]
            """;
    }

    private static string Node(ClusterSpec spec, Host host) =>
        $"""
            unit containerd.service active enabled
            unit kubelet.service active enabled
            unit clusterpanel-hosts.path active enabled
            unit clusterpanel-apilb.service active enabled
            hosts {host.Address} {host.Name}
            hosts {(spec.ControlPlane.Any(m => m.HostId == host.Id) ? host.Address : spec.VirtualIp)} {spec.ApiServerName}
            mode nftables
            {string.Join('\n', spec.ControlPlane.Select(m => $"master {m.Address} in 200 0 1"))}
            """;

    private async Task<CommandResult> RespondAsync(Host host, HostCommand command, CancellationToken stop)
    {
        var delay = TimeSpan.FromSeconds(Delays.GetValueOrDefault(host.Name));

        // Certificates are read on another thread. While that one creates a timer, the clock moves without firing any.
        if (delay > TimeSpan.Zero && command.Summary.English != "Read the node's certificates")
        {
            // A canceled Task.Delay would continue on another thread, while the clock runs ahead.
            var ended = new TaskCompletionSource();
            var due = delay > command.Timeout ? command.Timeout : delay;
            await using var timer = Time.CreateTimer(_ => ended.TrySetResult(), null, due, Timeout.InfiniteTimeSpan);
            await ended.Task.WaitAsync(stop);
        }

        if (command.Summary == HostFactsScript.Command.Summary)
        {
            return FakeSessions.Ok(Facts);
        }

        var spec = _specs[host.Id];
        var own = $"etcd {EtcdCode}\ncertificates {CertificatesHash}";
        return FakeSessions.Ok(
            delay > command.Timeout ? throw new HostUnreachableException(host.Name, "No response.")
            : Has("joined not") ? Node(spec, host)
            : spec.ControlPlane.FirstOrDefault(m => Has($"//{m.Address}:6443/readyz")) is { } master
                ? $"api {ApiCodes.GetValueOrDefault(master.HostName, "200")}\n{(Has(":2381") ? own : "")}"
            : Has("echo quota") ? Etcd(spec)
            : ""
        );

        bool Has(string text) => command.Script.Contains(text, StringComparison.Ordinal);
    }
}
