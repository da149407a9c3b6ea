namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Finds the volumes whose data is on one node. It needs the nodes first, then the PersistentVolumes, then the pods.</summary>
internal sealed class LocalVolumes(KeptNames names)
{
    private readonly Dictionary<(string? Key, string? Value), List<string>> _nodesByLabel = [];

    // Without a node, the data is wherever the pod runs.
    private readonly Dictionary<(string Namespace, string Name), (string Volume, string? Node)> _claims = [];
    private readonly HashSet<(WorkloadName Owner, string Volume, string Node)> _used = [];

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
        if (volume is not { Spec: { ClaimRef: { } claim } spec, Status.Phase: "Bound" })
        {
            return;
        }

        // CSI drivers for local disks have labels of their own, so the affinity says more than the type.
        var terms = spec.NodeAffinity?.Required?.NodeSelectorTerms ?? [];
        var node = terms.SelectMany(NodesOf).Distinct().Take(2).ToList() is [var only] ? only : null;
        if (node is not null || (spec.Local ?? spec.HostPath) is not null)
        {
            _claims[(names.Keep(claim.Namespace), names.Keep(claim.Name))] = (names.Keep(volume.Metadata?.Name), node);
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
}
