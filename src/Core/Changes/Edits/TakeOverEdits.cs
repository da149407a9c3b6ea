using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Changes;

/// <summary>
/// In a take-over, all that differs from a cluster of the panel counts as an edit by hand, and is kept. One that cannot be a setting stays
/// on its node, because the take-over writes no manifest.
/// </summary>
internal static class TakeOverEdits
{
    public static async Task<EditHandling> ForTakeOverAsync(this FoundEdits found, CancellationToken cancellationToken)
    {
        var cluster = found.Cluster;

        // Nobody has removed this flag. kubelets renew their certificates without it too, so no controller manager restarts for it.
        var unset = cluster.Edits.Where(d => d is { Key: "--cluster-signing-duration", Actual: null }).ToList();

        // Edits of these ConfigMaps are in effect at once, because nodes have no files with their values.
        var ofMaps = cluster.Edits.Where(d => d.Target == Difference.ProxyMap || (d.Target == Difference.ClusterMap && !IsOfPods(d)));
        var edits = NodeEdits.InEffect(cluster).Union(ofMaps).Except(unset).Where(d => !IsReplaced(d));
        var kept = await found.KeepAsync(edits, cluster.Spec.Version, cancellationToken);
        List<string> inPlace = [.. kept.Spec.KeptEdits ?? [], .. unset.Select(d => cluster.Origin(d).Id).Distinct()];
        return found.Complete(kept with { Spec = kept.Spec with { KeptEdits = inPlace.Count > 0 ? inPlace : null } }, []);
    }

    private static bool IsOfPods(Difference edit) => edit.Path.Intersect([ObjectShape.Flags, ObjectShape.Volumes]).Any();

    // What the plan's own steps write or carry over.
    private static bool IsReplaced(Difference edit) =>
        edit switch
        {
            { Target: Difference.Unit } or { Target: Difference.ClusterMap, Field: "controlPlaneEndpoint" } => true,
            { Target: Difference.ProxyMap, Field: "mode" or "ipvs.excludeCIDRs" } => edit.ActualMeaning.Length == 0,
            { Target: Difference.Manifests } => edit.Key.Contains("lvscare", StringComparison.Ordinal),
            _ => edit.AddOn == KubeadmAddOn.KubeProxy && edit.Key == "kubeconfig.conf",
        };
}
