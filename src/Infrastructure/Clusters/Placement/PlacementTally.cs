using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Adds up nodes, PersistentVolumes and pods, in this order. It keeps only names and sums.</summary>
internal sealed class PlacementTally(KeptNames names)
{
    private readonly Dictionary<string, Node> _nodes = [];
    private readonly HashSet<string> _dns = [];
    private readonly HashSet<(WorkloadName Owner, string Node, bool Serves)> _pods = [];
    private readonly HashSet<(WorkloadName Owner, string Node)> _withEmptyDir = [];
    private readonly LocalVolumes _volumes = new(names);

    public void Add(PlacementNode node)
    {
        var name = names.Keep(node.Metadata?.Name);
        var has = node.Status?.Allocatable ?? node.Status?.Capacity;
        var isReady = node.Status?.Conditions?.Any(c => c is { Type: "Ready", Status: "True" }) == true;
        _nodes[name] = new(name, isReady, Quantities.Parse(has?.Cpu), Quantities.Parse(has?.Memory))
        {
            TotalMemory = Quantities.Parse(node.Status?.Capacity?.Memory),
        };
        _volumes.Add(name, node.Metadata?.Labels);
    }

    public void Add(PlacementVolume volume) => _volumes.Add(volume);

    public void Add(PlacementPod pod)
    {
        if (pod is not { Metadata: { } metadata, Spec: { } spec } || pod.Status?.Phase is "Succeeded" or "Failed")
        {
            return;
        }

        var owner = WorkloadName.Of(metadata, names);
        if (owner is not null)
        {
            _volumes.Add(owner, metadata.Name, spec);
        }

        if (spec.NodeName is null || !_nodes.TryGetValue(spec.NodeName, out var node))
        {
            return;
        }

        node.RequestedCpu += PodRequests.Of(pod, q => q?.Cpu);
        node.RequestedMemory += PodRequests.Of(pod, q => q?.Memory);

        // The pods of a dead node can still be listed as ready.
        var serves =
            node.IsReady
            && metadata.DeletionTimestamp is null
            && pod.Status?.Conditions?.Any(c => c is { Type: "Ready", Status: "True" }) == true;
        if (serves && metadata.Namespace == "kube-system" && metadata.Labels?.GetValueOrDefault("k8s-app") == "kube-dns")
        {
            _dns.Add(node.Name);
        }

        if (owner is not null && metadata.DeletionTimestamp is null)
        {
            _pods.Add((owner, node.Name, serves));
            if (HasOwnersEmptyDir(metadata, spec))
            {
                _withEmptyDir.Add((owner, node.Name));
            }
        }
    }

    public PodPlacement Result()
    {
        var workloads =
            from pods in _pods.GroupBy(p => p.Owner)
            let serves = pods.Any(p => p.Serves)
            select Placed(pods.Key, pods.Where(p => p.Serves == serves).Select(p => p.Node), null);
        return new(
            [.. _nodes.Values.Select(Requests)],
            names.Show(_dns),
            [.. workloads],
            [.. _volumes.All().Select(v => Placed(v.Owner, [v.Node], names.Show(v.Volume)))]
        )
        {
            LocalClaims = ByOwner(_volumes.Claims()),
            WithEmptyDir = ByOwner(_withEmptyDir),
            NodeVolumes = [.. _volumes.OnNodes().Select(Shown).OrderBy(v => $"{v.Node} {v.Claim} {v.Name}", StringComparer.Ordinal)],
            TiedPods = [.. _volumes.TiedPods.Select(p => (names.Show(p.Pod), names.Show(p.Node)))],
        };
    }

    private static bool HasOwnersEmptyDir(PlacementPod.PodMetadata pod, PlacementPod.PodSpec spec) =>
        spec.Volumes?.Any(v => v.EmptyDir is not null) == true
        && pod.Annotations?.SafeToEvict != "true"
        && EmptyDirs.AreOwners(pod.Namespace, pod.Labels?.Select(l => $"{l.Key}:{l.Value}") ?? []);

    private NodeVolume Shown(NodeVolume volume) =>
        volume with
        {
            Name = names.Show(volume.Name),
            Claim = volume.Claim is null ? null : names.Show(volume.Claim),
            Node = names.Show(volume.Node),
            Path = volume.Path is null ? null : names.Show(volume.Path),
        };

    private List<PlacedWorkload> ByOwner(IEnumerable<(WorkloadName Owner, string Node)> places) =>
        [.. places.GroupBy(p => p.Owner, p => p.Node).Select(nodes => Placed(nodes.Key, nodes, null))];

    private NodeRequests Requests(Node node) =>
        new(
            names.Show(node.Name),
            Quantities.Whole(node.RequestedCpu * 1000),
            Quantities.Whole(node.Cpu * 1000),
            Quantities.Whole(node.RequestedMemory),
            Quantities.Whole(node.Memory)
        )
        {
            MemoryBytes = Quantities.Whole(node.TotalMemory),
        };

    private PlacedWorkload Placed(WorkloadName owner, IEnumerable<string> nodes, string? volume) =>
        new(names.Show(owner.Kind), names.Show(owner.Namespace), names.Show(owner.Name), names.Show(nodes), volume);

    private sealed record Node(string Name, bool IsReady, decimal Cpu, decimal Memory)
    {
        public decimal TotalMemory { get; init; }

        public decimal RequestedCpu { get; set; }

        public decimal RequestedMemory { get; set; }
    }
}
