using System.Text.RegularExpressions;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Finds the volumes whose data is on one node. It needs the nodes first, then the PersistentVolumes, then the pods.</summary>
internal sealed partial class LocalVolumes(KeptNames names)
{
    private readonly Dictionary<(string? Key, string? Value), List<string>> _nodesByLabel = [];

    // Without a node, the data is wherever the pod runs.
    private readonly Dictionary<(string Namespace, string Name), (string Volume, string? Node)> _claims = [];
    private readonly HashSet<(WorkloadName Owner, string Volume, string Node)> _used = [];
    private readonly List<(string Pod, string Node)> _tied = [];

    // The node is empty if the volume has no affinity.
    private readonly List<NodeVolume> _onNodes = [];

    public IEnumerable<(string Pod, string Node)> TiedPods => _tied.Distinct();

    public void Add(string node, IReadOnlyDictionary<string, string?>? labels)
    {
        // The only field that a node selector can name counts as one more label.
        foreach (var (key, value) in (labels?.AsEnumerable() ?? []).Append(new("metadata.name", node)))
        {
            _nodesByLabel.TryAdd((names.Keep(key), names.Keep(value)), []);
            _nodesByLabel[(key, value ?? "")].Add(node);
        }
    }

    public void Add(PlacementVolume volume)
    {
        if (volume.Spec is not { } spec)
        {
            return;
        }

        // CSI drivers for local disks have labels of their own, so the affinity says more than the type.
        var terms = spec.NodeAffinity?.Required?.NodeSelectorTerms ?? [];
        var nodes = terms.SelectMany(NodesOf).Distinct().Take(2).ToList();
        var node = nodes is [var only] ? only : null;
        var former = nodes.Count == 0 ? NamedNode(terms) : null;
        var folder = spec.Local ?? spec.HostPath;
        if ((node ?? former) is null && folder is null)
        {
            return;
        }

        var name = names.Keep(volume.Metadata?.Name);
        var claim = volume.Status?.Phase == "Bound" ? spec.ClaimRef : null;
        var claimName = claim is null ? null : names.Keep($"{claim.Namespace}/{claim.Name}");
        var path = folder is null ? null : names.Keep(folder.Path);
        _onNodes.Add(new(name, claimName, names.Keep(node ?? former), path) { LacksNode = former is not null });
        if (claim is not null && (node is not null || folder is not null))
        {
            _claims[(names.Keep(claim.Namespace), names.Keep(claim.Name))] = (name, node);
        }
    }

    public void Add(WorkloadName owner, string? pod, PlacementPod.PodSpec spec)
    {
        var written = (spec.Containers ?? []).SelectMany(c => c.VolumeMounts ?? []).Where(m => m.ReadOnly != true).ToLookup(m => m.Name);
        foreach (var volume in spec.Volumes ?? [])
        {
            var claim = volume.Ephemeral is null ? volume.PersistentVolumeClaim?.ClaimName : $"{pod}-{volume.Name}";
            if (claim is not null && _claims.TryGetValue((owner.Namespace, claim), out var bound))
            {
                Use(owner, bound.Volume, bound.Node ?? spec.NodeName);
                if (bound.Node is not null && bound.Node == spec.NodeName)
                {
                    _tied.Add((names.Keep($"{owner.Namespace}/{pod}"), bound.Node));
                }
            }
            else if (volume.HostPath is { Type: not ("Socket" or "CharDevice") } folder && written.Contains(volume.Name))
            {
                Use(owner, folder.Path, spec.NodeName);
            }
        }
    }

    /// <summary>Also has the claims that no pod uses at the moment, because their data is there all the same.</summary>
    public IEnumerable<(WorkloadName Owner, string Volume, string Node)> All() =>
        _used.Concat(
            _claims
                .Where(c => c.Value.Node is not null)
                .ExceptBy(_used.Select(u => u.Volume), c => c.Value.Volume)
                .Select(c => (NameOf(c.Key), c.Value.Volume, c.Value.Node!))
        );

    /// <summary>Each claim with the node of its volume, or else with the nodes of the pods that use it.</summary>
    public IEnumerable<(WorkloadName Claim, string Node)> Claims()
    {
        var nodes = All().ToLookup(v => v.Volume, v => v.Node);
        return _claims.SelectMany(c => nodes[c.Value.Volume].Distinct(), (c, node) => (NameOf(c.Key), node));
    }

    /// <summary>Each PersistentVolume with its node. One without an affinity has its data on the nodes of its pods.</summary>
    public IEnumerable<NodeVolume> OnNodes()
    {
        var ofPods = _used.ToLookup(u => u.Volume, u => u.Node);
        return _onNodes.SelectMany(v => v.Node.Length > 0 ? [v] : ofPods[v.Name].Distinct().Select(node => v with { Node = node }));
    }

    // No Node tells any more what the label means, so only its key does. A zone without nodes is no node that has left.
    private static string? NamedNode(IEnumerable<PlacementVolume.Term> terms)
    {
        var named =
            from term in terms
            from required in (term.MatchExpressions ?? []).Concat(term.MatchFields ?? [])
            where required.Operator == "In" && NodeKey().IsMatch(required.Key ?? "")
            from value in required.Values ?? []
            select value;
        return named.Distinct().Take(2).ToList() is [var only] ? only : null;
    }

    private static WorkloadName NameOf((string Namespace, string Name) claim) => new("PersistentVolumeClaim", claim.Namespace, claim.Name);

    private void Use(WorkloadName owner, string? volume, string? node)
    {
        if (node is not null)
        {
            _used.Add((owner, names.Keep(volume), names.Keep(node)));
        }
    }

    // Provisioners name a volume's nodes with In. Other operators only exclude some.
    private HashSet<string> NodesOf(PlacementVolume.Term term)
    {
        HashSet<string>? nodes = null;
        foreach (var required in (term.MatchExpressions ?? []).Concat(term.MatchFields ?? []).Where(r => r.Operator == "In"))
        {
            var labeled = (required.Values ?? []).SelectMany(value => _nodesByLabel.GetValueOrDefault((required.Key, value)) ?? []);
            nodes = [.. nodes is null ? labeled : labeled.Where(nodes.Contains)];
        }

        return nodes ?? [];
    }

    [GeneratedRegex(@"(^metadata\.name|/(hostname|node|nodename|nodeid))\z", RegexOptions.CultureInvariant)]
    private static partial Regex NodeKey();
}
