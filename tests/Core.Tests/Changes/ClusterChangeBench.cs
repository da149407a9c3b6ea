using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Tests.Fakes;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>The service that changes clusters, with fakes: the ready cluster blue (h1 to h5), and the free hosts h6 to h8.</summary>
internal sealed class ClusterChangeBench
{
    /// <summary>The reason for a refusal after <see cref="UpgradeAllBut"/> without master h2.</summary>
    public const string IsBeingUpgraded =
        "Cluster blue is being upgraded: its configuration says v1.20.7, but kubelet on master h2 is v1.20.2. "
        + "Complete the upgrade on all masters first. If one of them is lost, remove it instead.";

    private readonly ClusterChangeService _service;

    public ClusterChangeBench()
    {
        var clusters = Clusters;
        clusters.Clusters.Add(Cluster);
        Store = new FakeDeploymentStore(Time, clusters);
        var hosts = new FakeHostStore(Enumerable.Range(1, 8).Select(Samples.Host));
        Vault = new(Backups, Folder, Time);
        _service = new ClusterChangeService(
            Access,
            Store,
            clusters,
            Api,
            new HostsHealthService(new(hosts, Sessions), Time),
            hosts,
            new(hosts, Sessions),
            Packages,
            Images,
            new QueueingService(Store, Time),
            new EditWatch(),
            Vault,
            Backups,
            new PanelIdentity(Samples.PanelId, "panel-1"),
            Time
        );
        Upgrades = new UpgradeService(
            Access,
            clusters,
            Api,
            new HostsHealthService(new(hosts, Sessions), Time),
            hosts,
            new(hosts, Sessions),
            Packages,
            new MemoryBuilds(),
            Time
        );
        Sessions.Respond = (_, _, _) => Task.FromResult(FakeSessions.Ok(Etcd));
    }

    public FakeImageStore Images { get; } = new();

    public Cluster Cluster { get; } = Samples.Cluster();

    public FakeClusterStore Clusters { get; } = new();

    public FakeAccess Access { get; } = new();

    public FakeClusterApi Api { get; } = new();

    public FakeSessions Sessions { get; } = new();

    public FakePackageStore Packages { get; } = new(Samples.Package());

    public FakeBackupStore Backups { get; } = new();

    public MemoryFolder Folder { get; } = new();

    public BackupVault Vault { get; }

    public BackupScheduler Scheduler => new(Vault, Backups, Store, _service, Time);

    public BackupService BackupService =>
        new(Access, new FakeAudit(), Vault, Backups, Clusters, Store, new(Vault, Backups, Folder, Time), Time);

    public UpgradeService Upgrades { get; }

    public FakeDeploymentStore Store { get; }

    public SteppingTime Time { get; } = new();

    /// <summary>What every master reports about etcd.</summary>
    public string Etcd { get; set; } = Etcdctl.Members("h1", "h2", "h3");

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public Task<PlanPreview> PreviewAsync(ClusterChange change) => _service.PreviewAsync(change, Stop);

    public async Task<Plan> PlanAsync(ClusterChange change) => (await PreviewAsync(change)).Plan;

    public Task<Deployment> StartAsync(ClusterChange change, string planHash) => _service.StartAsync(change, planHash, Stop);

    public Task<OfflinePackage> PackageAsync(Guid clusterId) => _service.PackageAsync(clusterId, Stop);

    /// <summary>Makes a host unreachable.</summary>
    public void SwitchOff(string name) =>
        Sessions.OnOpen = host =>
        {
            if (host.Name == name)
            {
                throw new HostUnreachableException(name, "no route");
            }
        };

    /// <summary>Upgrades the cluster by hand from v1.20.2 to v1.20.7, except for one node.</summary>
    public void UpgradeAllBut(string older, bool ready = true)
    {
        Api.Running = Api.Running! with { Version = KubernetesVersion.Parse("v1.20.7") };
        Api.Nodes.AddRange(
            Cluster.Spec.Members.Select(m => new NodeState(
                m.NodeName,
                m.Role,
                m.NodeName != older || ready,
                m.NodeName == older ? "v1.20.2" : "v1.20.7",
                m.Address,
                null,
                true
            ))
        );
    }
}
