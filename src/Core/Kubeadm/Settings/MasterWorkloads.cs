using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>The labels and taints for <see cref="ClusterSettings.WorkloadsOnMasters"/>.</summary>
/// <remarks>See "Control plane node isolation" in kubeadm's guide to creating a cluster.</remarks>
internal static class MasterWorkloads
{
    /// <summary>Load balancers such as MetalLB send no traffic to a node with this label.</summary>
    public static readonly NodeLabel Exclusion = new("node.kubernetes.io/exclude-from-external-load-balancers", "", null, false);

    private const string OldTaint = "node-role.kubernetes.io/master=:NoSchedule";
    private const string NewTaint = "node-role.kubernetes.io/control-plane=:NoSchedule";

    // Both taints count in every version, because a master can have the other one during an upgrade, or from another tool.
    private static readonly IReadOnlyList<NodeLabel> RoleTaints = NodeLabels.Read($"{OldTaint} {NewTaint}");

    /// <summary>True if kubeadm gives masters the label <see cref="Exclusion"/>.</summary>
    public static bool HasExclusion(KubernetesVersion version) => version.IsAtLeast(1, 21);

    /// <summary>The taints that kubeadm gives a master, in the form of kubectl.</summary>
    public static IReadOnlyList<string> InitialTaints(ClusterSpec spec) =>
        OwnConfiguration.MasterTaints(spec)
        ?? spec.Version.Minor switch
        {
            < 24 => [OldTaint],
            24 => [OldTaint, NewTaint],
            _ => [NewTaint],
        };

    /// <summary>What to change on a node after it has joined or registered again.</summary>
    public static IReadOnlyList<NodeLabel> LabelsOf(ClusterSpec spec, ClusterMember node) =>
        [.. NodeLabels.Read(node.Labels), .. spec.WorkloadsOnMasters && node.Role == NodeRole.ControlPlane ? Switch(spec, node) : []];

    /// <summary>What to change on a master that had the other value of the setting. Empty if its own taints decide.</summary>
    public static IReadOnlyList<NodeLabel> Switch(ClusterSpec spec, ClusterMember master)
    {
        var own = NodeLabels.Read(master.Labels);
        NodeLabel[] exclusion = HasExclusion(spec.Version) ? [Exclusion] : [];
        if (spec.WorkloadsOnMasters)
        {
            var removed = RoleTaints.Concat(exclusion).Select(l => l with { IsRemoved = true });
            return own.Any(l => IsRoleTaint(l) && !l.IsRemoved) ? [] : Without(removed, own);
        }

        var taints = Without(ReadInitialTaints(spec).Where(IsRoleTaint), own);
        return taints.Count == 0 ? [] : [.. taints, .. Without(exclusion, own)];
    }

    /// <summary>True if the spec gives a master no taint that keeps ordinary pods away.</summary>
    public static bool TakesPods(ClusterSpec spec, ClusterMember master) =>
        !LabelsOf(spec, master).UnionBy(ReadInitialTaints(spec), l => l.Name).Any(Repels);

    /// <summary>True if none of a Node's present taints keeps ordinary pods away.</summary>
    public static bool TakesPods(IEnumerable<string> present) => !present.Select(NodeLabel.Parse).OfType<NodeLabel>().Any(Repels);

    /// <summary>True if the cluster has a worker, or a master that takes ordinary pods.</summary>
    public static bool HasNodeForPods(ClusterSpec spec) => spec.Workers.Any() || spec.ControlPlane.Any(m => TakesPods(spec, m));

    private static IEnumerable<NodeLabel> ReadInitialTaints(ClusterSpec spec) =>
        InitialTaints(spec).Select(NodeLabel.Parse).OfType<NodeLabel>();

    private static bool IsRoleTaint(NodeLabel label) => RoleTaints.Any(t => t.Name == label.Name);

    // Kubernetes' own taints pass, such as that of a cordon.
    private static bool Repels(NodeLabel label) =>
        label is { Effect: "NoSchedule" or "NoExecute", IsRemoved: false, IsOfKubernetes: false };

    private static List<NodeLabel> Without(IEnumerable<NodeLabel> labels, IEnumerable<NodeLabel> own) =>
        [.. labels.ExceptBy(own.Select(l => l.Name), l => l.Name)];
}
