using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Changes;

/// <summary>Finds the edits by hand with which a node fails a test. As settings, they would outlast every remedy.</summary>
internal static class HarmfulEdits
{
    /// <param name="suspectsAll">
    /// True to suspect every edit of a program that fails. That loses none unnoticed in a repair, which leaves it on its node, or in an
    /// upgrade, which asks first. A joining node would lack it.
    /// </param>
    public static async Task<IReadOnlyList<Difference>> FindAsync(
        HostsHealthService health,
        ClusterComparison cluster,
        bool suspectsAll,
        CancellationToken cancellationToken
    )
    {
        var places = cluster.Edits.SelectMany(d => cluster.ById[d.Id]).Where(d => d.Node is not null).ToList();
        var readings = await health.ReadNodesAsync(cluster.Spec, places.Select(d => d.Node!).Distinct(), null, cancellationToken);
        var harmful =
            from place in places
            from reading in readings
            where reading.Member == place.Node && reading.Answer is { } answer && Breaks(place, answer, suspectsAll)
            select cluster.Origin(place).Id;
        var origins = harmful.ToHashSet();
        return [.. cluster.Edits.Where(d => origins.Contains(cluster.Origin(d).Id))];
    }

    private static bool Breaks(Difference edit, NodeReading node, bool suspectsAll)
    {
        var program = edit.Target == KubeadmPatches.Kubelet ? "kubelet" : edit.Target;
        var field = edit.Target == KubeadmPatches.Kubelet && edit.Path is [var first, ..] ? first : null;
        var exits = node.Exits.Where(exit => exit.Program == program).ToList();
        var isNamed =
            node.FailedParts.Any(f => field is not null && f.Fault.KubeletField == field)
            || exits.Exists(exit => edit.Key.Length > 0 && exit.Words.Contains(edit.Key, StringComparison.Ordinal));
        var fails = exits.Count > 0 || node.FailedParts.Any(f => f.Part.Key == program || f.Fault.Subject == program);
        return isNamed || (suspectsAll && fails);
    }
}
