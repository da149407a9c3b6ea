using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Changes;

/// <summary>The nodes that should all have the same value. One node's word must change only that node.</summary>
/// <param name="Responding">Those that have responded.</param>
/// <param name="Count">How many there are.</param>
internal sealed record Witnesses(IReadOnlyList<InstalledOnNode> Responding, int Count)
{
    /// <summary>
    /// True if the record may take a value. A minority that is silent has no vote, because a lost master must be replaceable. A single
    /// worker is never enough.
    /// </summary>
    public bool Confirm(Func<InstalledOnNode, bool> has) =>
        Responding.Count * 2 > Count && Responding is not [{ Node.Role: NodeRole.Worker }] && Responding.All(has);

    /// <summary>True if the nodes with a value are the odd ones: at least as many others lack it.</summary>
    public bool Refute(Func<InstalledOnNode, bool> has) => Responding.Count(n => !has(n)) >= Math.Max(1, Responding.Count(has));

    /// <summary>These witnesses, of which the others count as silent.</summary>
    public Witnesses Hearing(Func<InstalledOnNode, bool> isHeard) => this with { Responding = [.. Responding.Where(isHeard)] };
}
