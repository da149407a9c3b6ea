using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.Benchmarks;

/// <summary>The hosts of loopback-hosts.sh, one for each port, in the inventory of a panel that runs plans on them.</summary>
internal sealed class LoopbackHosts : IAsyncDisposable
{
    /// <summary>The end of every change. The next deployment is one of another cluster, which the host would refuse.</summary>
    public const string Release = "\nrm -f /var/lib/clusterpanel/lease";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(30);
    private readonly List<ClusterMember> _members;

    private LoopbackHosts(PanelBackend panel, List<ClusterMember> members) => (Panel, _members) = (panel, members);

    public PanelBackend Panel { get; }

    /// <summary>Adds the hosts to the panel whose data is in the folder's subfolder "panel".</summary>
    public static async Task<LoopbackHosts> AddAsync(string folder, IEnumerable<int> ports)
    {
        var none = CancellationToken.None;
        var panel = await PanelBackend.OpenAsync(Path.Combine(folder, "panel"), null);
        var secrets = new CredentialSecrets { PrivateKey = await File.ReadAllTextAsync(Path.Combine(folder, "client")) };
        var credential = await panel.Credentials.AddAsync("root", "root", CredentialKind.PrivateKey, secrets, null, none);
        var added = await panel.Hosts.AddAsync([.. ports.Select(p => new NewHost($"h{p}", "127.0.0.1", p))], credential.Id, null, none);
        await panel.Hosts.ApproveKnownAsync(await File.ReadAllTextAsync(Path.Combine(folder, "known_hosts")), null, none);
        return new(panel, [.. added.Select(h => new ClusterMember(h.Id, h.Name, h.Name, h.Address, NodeRole.Worker))]);
    }

    /// <summary>A stage on the first hosts, each of which starts it as soon as it has completed the previous one.</summary>
    public Stage Stage(string key, string step, int hosts, params PlannedCommand[] commands) =>
        new(key, step, key, hosts, [.. _members.Take(hosts).Select(m => new StageHost(m, commands))]) { WithPrevious = true };

    /// <summary>Starts a plan. Its cluster has no members afterwards, so that the hosts are free for the next one.</summary>
    public async Task<Guid> StartAsync(string name, IReadOnlyList<Stage> stages)
    {
        var spec = new ClusterSpec
        {
            Name = name,
            PackageId = Guid.NewGuid(),
            Version = KubernetesVersion.Parse("v1.20.2"),
            CniManifest = ClusterSpec.OwnNetwork,
            Members = _members,
        };
        var cluster = new Cluster { Name = name, Spec = spec };
        var deployment = Deployment.Queued(cluster, DeploymentKind.CreateCluster, "benchmark", TimeProvider.System.GetUtcNow());
        await Panel.Journal.CreateClusterAsync(
            cluster,
            deployment,
            new Plan("Benchmark", stages, spec with { Members = [] }),
            null,
            Actor.Panel.Did("cluster.create", name),
            CancellationToken.None
        );
        return deployment.Id;
    }

    /// <summary>Waits until a deployment has succeeded.</summary>
    public async Task<Deployment> EndAsync(Guid id)
    {
        Deployment? deployment = null;
        await Poll.UntilAsync(
            async () => (deployment = await Panel.Journal.FindAsync(id, CancellationToken.None)) is { HasEnded: true },
            "the end of the deployment",
            Limit
        );
        return deployment is { Status: DeploymentStatus.Succeeded }
            ? deployment
            : throw new InvalidOperationException($"The deployment did not succeed: {deployment?.Reason}");
    }

    public ValueTask DisposeAsync() => Panel.DisposeAsync();
}
