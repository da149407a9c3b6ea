using System.Collections.Concurrent;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Tests.Fakes;

/// <summary>A running cluster, unless the test changes it. All its members are ready nodes.</summary>
public sealed class FakeClusterApi(TimeProvider? time = null) : IClusterApi, IClusterRights
{
    private readonly TimeProvider _time = time ?? TimeProvider.System;

    /// <summary>The cluster's configuration, or null if no master responds.</summary>
    public RunningConfiguration? Running { get; set; } =
        new(new KubernetesVersion(1, 20, 2), "apiserver.cluster.local:6443", "100.64.0.0/10", "10.96.0.0/16", "cluster.local");

    /// <summary>Names of members that are not ready.</summary>
    public HashSet<string> NotReady { get; } = [];

    /// <summary>Names of members whose Node was deleted.</summary>
    public HashSet<string> Gone { get; } = [];

    /// <summary>Names of cordoned nodes.</summary>
    public HashSet<string> Cordoned { get; } = [];

    /// <summary>Labels and taints by node, in addition to those of every node.</summary>
    public Dictionary<string, IReadOnlyList<string>> Labels { get; } = [];

    /// <summary>Additional nodes, or nodes that replace those of members.</summary>
    public List<NodeState> Nodes { get; } = [];

    /// <summary>The clusters whose nodes were read, in order.</summary>
    public ConcurrentQueue<string> Reads { get; } = new();

    /// <summary>The changes, as "h1 schedulable".</summary>
    public List<string> Changes { get; } = [];

    public Task<ClusterState> ReadAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        Reads.Enqueue(cluster.Name);
        var version = Answer(cluster).Version.ToString();
        List<NodeState> nodes =
        [
            .. cluster
                .Spec.Members.Where(m => !Gone.Contains(m.NodeName) && Nodes.All(n => n.Name != m.NodeName))
                .Select(m => new NodeState(
                    m.NodeName,
                    m.Role,
                    !NotReady.Contains(m.NodeName),
                    version,
                    m.Address,
                    _time.GetUtcNow().AddHours(-3),
                    true
                )
                {
                    Roles = m.Role == NodeRole.ControlPlane ? "control-plane,master" : "<none>",
                }),
            .. Nodes,
        ];
        return Task.FromResult(
            new ClusterState(
                [.. nodes.Select(n => n with { Schedulable = n.Schedulable && !Cordoned.Contains(n.Name) })],
                cluster.Spec.ControlPlane.First().HostName,
                _time.GetUtcNow()
            )
        );
    }

    public Task<IReadOnlyDictionary<string, IReadOnlyList<string>>> ReadLabelsAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        Answer(cluster);
        return Task.FromResult<IReadOnlyDictionary<string, IReadOnlyList<string>>>(
            cluster.Spec.Members.ToDictionary(
                m => m.NodeName,
                m => (IReadOnlyList<string>)[$"kubernetes.io/hostname={m.NodeName}", .. Labels.GetValueOrDefault(m.NodeName, [])]
            )
        );
    }

    /// <summary>Null if their lists fail.</summary>
    public IReadOnlyList<SystemWorkload>? Workloads { get; set; } = [new(SystemWorkloadKind.Dns, 2, 2)];

    public Task<IReadOnlyList<SystemWorkload>?> ReadWorkloadsAsync(Cluster cluster, CancellationToken cancellationToken) =>
        Task.FromResult(Workloads);

    public ClusterWork? Work { get; set; }

    public Task<ClusterWork?> ReadWorkAsync(Cluster cluster, CancellationToken cancellationToken) => Task.FromResult(Work);

    /// <summary>Null if the pods cannot be listed.</summary>
    public PodPlacement? Placement { get; set; } = new([], [], [], []);

    public int PlacementReads { get; private set; }

    public Task<PodPlacement> ReadPlacementAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        PlacementReads++;
        return Placement is null
            ? Task.FromException<PodPlacement>(new HostUnreachableException(cluster.Name, "No master lists the pods."))
            : Task.FromResult(Placement);
    }

    public int VolumeReads { get; private set; }

    public Task<IReadOnlyList<NodeVolume>> ReadVolumesAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        VolumeReads++;
        return Placement is null
            ? Task.FromException<IReadOnlyList<NodeVolume>>(new HostUnreachableException(cluster.Name, "No master lists the volumes."))
            : Task.FromResult(Placement.NodeVolumes);
    }

    public Task SetSchedulableAsync(Cluster cluster, string node, bool schedulable, CancellationToken cancellationToken)
    {
        Answer(cluster);
        _ = schedulable ? Cordoned.Remove(node) : Cordoned.Add(node);
        Changes.Add($"{node} {(schedulable ? "schedulable" : "cordoned")}");
        return Task.CompletedTask;
    }

    /// <summary>The personal kubeconfigs that have a binding.</summary>
    public ConcurrentDictionary<Guid, PersonalKubeconfig> Bindings { get; } = new();

    public Task BindAsync(Cluster cluster, PersonalKubeconfig kubeconfig, CancellationToken cancellationToken)
    {
        Answer(cluster);
        return Task.FromResult(Bindings[kubeconfig.Id] = kubeconfig);
    }

    public Task UnbindAsync(Cluster cluster, IReadOnlyList<PersonalKubeconfig> kubeconfigs, CancellationToken cancellationToken)
    {
        Answer(cluster);
        return Task.FromResult(kubeconfigs.Count(k => Bindings.TryRemove(k.Id, out _)));
    }

    /// <summary>The namespaces by name.</summary>
    public Dictionary<string, NamespaceSecurity> Namespaces { get; } = [];

    public Task<NamespaceSecurity?> InspectAsync(Cluster cluster, string space, CancellationToken cancellationToken)
    {
        Answer(cluster);
        return Task.FromResult(Namespaces.GetValueOrDefault(space));
    }

    public Task EnforceBaselineAsync(Cluster cluster, string space, CancellationToken cancellationToken) =>
        Task.FromResult(Namespaces[space] = Namespaces[space] with { RefusesPrivileged = true });

    public Task<RunningConfiguration> ReadConfigurationAsync(Cluster cluster, CancellationToken cancellationToken) =>
        Task.FromResult(Answer(cluster));

    private RunningConfiguration Answer(Cluster cluster) =>
        Running ?? throw new HostUnreachableException(cluster.Name, "No master answers.");
}
