using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Changes;

/// <summary>Edits by hand in joins, repairs and recoveries. These write no configuration of an existing node.</summary>
internal static class NodeEdits
{
    /// <summary>Keeps the edits in a change that rebuilds no node.</summary>
    public static Task<EditHandling> KeepEditsAsync(
        this PlannerServices services,
        ClusterChange change,
        ClusterSpec spec,
        IReadOnlyList<ClusterMember> present,
        CancellationToken cancellationToken
    ) => services.KeepEditsAsync(change, spec, present, null, cancellationToken);

    /// <summary>Keeps the edits, so that new nodes get them.</summary>
    /// <param name="services">The planner's services.</param>
    /// <param name="spec">The cluster after the change.</param>
    /// <param name="present">The members to read. The spec's others join.</param>
    /// <param name="rebuilt">A present member that is read, and then joins again. Null if there is none.</param>
    /// <exception cref="ConflictException">A new master would lack an edit that all others have.</exception>
    /// <exception cref="InvalidInputException">A new master lacks a path that an edit needs.</exception>
    public static async Task<EditHandling> KeepEditsAsync(
        this PlannerServices services,
        ClusterChange change,
        ClusterSpec spec,
        IReadOnlyList<ClusterMember> present,
        ClusterMember? rebuilt,
        CancellationToken cancellationToken
    )
    {
        // Joins, repairs and recoveries overwrite no edit, so kubeadm runs only on nodes whose files differ from the last comparison.
        var nodes = spec with { Members = present };
        var found = await FoundEdits.ReadAsync(
            change.ClusterId,
            nodes,
            services.Members,
            services.Secrets,
            cancellationToken,
            services.Edits
        );
        var cluster = found.Cluster;
        // A join can have stopped before kubelet got its patches.
        var unpatched = cluster.Edits.Where(d => d is { Target: KubeadmPatches.Kubelet, Expected: not null } && EditPatch.MaySet(spec, d));
        var harmful = await HarmfulEdits.FindAsync(services.Health, cluster, change is RepairNodes, cancellationToken);
        var kept = await found.KeepAsync(InEffect(cluster).Except(unpatched).Except(harmful), spec.Version, cancellationToken);
        List<ClusterMember> masters = [.. spec.ControlPlane.Where(m => m == rebuilt || !present.Contains(m))];
        if (masters.Count > 0)
        {
            var missed = found.Refused.Where(d => KubeadmPatches.StaticPods.Contains(d.Target) && !d.IsImage && cluster.IsEverywhere(d));
            var isBlind = cluster.Nodes.All(n => n.Node.Role == NodeRole.Worker || n.Problem is not null);
            found.ThrowUnlessAccepted([.. missed], n => isBlind && n.Role == NodeRole.ControlPlane, change);
            await NewPaths.CheckAsync(new(spec, kept.Spec with { Members = masters }), services.Members, cancellationToken);
        }

        // The plan only names the lost edits of the rebuilt node, and needs no acceptance: they can be the damage that the rebuild heals.
        var ofRebuilt = cluster.Nodes.Where(n => n.Node == rebuilt).SelectMany(n => n.Differences).Select(d => d.Id);
        var lost = found
            .Refused.IntersectBy(ofRebuilt, d => d.Id)
            .Where(d => KubeadmPatches.StaticPods.Contains(d.Target) && !d.IsDeletedManifest);
        var unkept = harmful.Select(d => EditMessages.Harmful(cluster.Describe(d).Text, d.Id));
        var edits = found.Complete(kept with { Spec = kept.Spec with { Members = spec.Members } }, []);
        return edits with { Notice = ChangesMessages.Together([edits.Notice, .. lost.Select(d => found.Loss(d).What), .. unkept]) };
    }

    /// <summary>An edit of a ConfigMap that nodes have yet to get stays there. As a setting, it would make them look edited.</summary>
    public static IEnumerable<Difference> InEffect(ClusterComparison cluster)
    {
        var applied = cluster.Edits.Where(d => !d.IsOfMap && cluster.IsEverywhere(d)).Select(d => cluster.Origin(d).Id).ToHashSet();
        return cluster.Edits.Where(d => IsInEffect(cluster.Origin(d)));

        bool IsInEffect(Difference origin) => !origin.IsOfMap || applied.Contains(origin.Id);
    }
}
