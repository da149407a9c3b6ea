using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>
/// Brings a cluster's patches to hosts. kubeadm applies those for static pods. kubectl applies all others, because most versions of kubeadm
/// lack their targets, and some upload one node's patch of kubelet for all (https://github.com/kubernetes/kubeadm/issues/3008).
/// </summary>
/// <remarks>
/// kubeadm has patches since Kubernetes 1.19. Up to 1.21, an argument names the folder. Since 1.22, it is in the configuration, and 1.23
/// accepts that argument no longer (https://github.com/kubernetes/kubernetes/pull/104065). Earlier versions have kustomize instead, which
/// only the panel's own patch of etcd uses.
/// </remarks>
public static class KubeadmPatches
{
    /// <summary>The target for kubelet's configuration.</summary>
    public const string Kubelet = "kubeletconfiguration";

    private const string Folder = HostDirectories.Root + "/kubeadm/patches";

    /// <summary>The targets that only masters have.</summary>
    public static IReadOnlyList<string> StaticPods { get; } = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"];

    /// <summary>All that a patch can change.</summary>
    public static IReadOnlyList<string> Targets { get; } = [Kubelet, .. StaticPods, .. KubeadmAddOn.All.SelectMany(a => a.Targets)];

    /// <summary>Lines of a script after which the folder has exactly the patches for a master's static pods.</summary>
    internal static string Write(ClusterSpec spec, ClusterMember master, string folder = Folder)
    {
        if (KustomizesEtcd(spec))
        {
            return $"rm -rf {folder}\n{ShellScript.Text("kustomize-etcd", ("FOLDER", folder))}\n";
        }

        // kubeadm applies them in the order of their names.
        var files = Of(spec, master)
            .Where(p => StaticPods.Contains(p.Target))
            .Select((p, i) => FormattableString.Invariant($"printf %s {Quote(p)} > {folder}/{p.Target}{i:D4}+{Type(p)}.yaml\n"));
        var first = PatchesEtcd(spec) ? ShellScript.Text("patch-etcd", ("FOLDER", folder)) : $"mkdir -p {folder}";
        return $"rm -rf {folder}\n" + (HasFolder(spec) ? $"{first}\n{string.Concat(files)}" : "");
    }

    /// <summary>The argument that names the folder for kubeadm's phases and upgrades, or an empty text.</summary>
    internal static string Argument(ClusterSpec spec, string folder = Folder) =>
        HasFolder(spec) ? $" --{(spec.Version.IsAtLeast(1, 22) ? "" : "experimental-")}patches {folder}" : "";

    /// <summary>The argument that names the folder for an init or join whose configuration has no <see cref="Field"/>.</summary>
    internal static string ArgumentOfNewMaster(ClusterSpec spec) =>
        spec.Version.IsAtLeast(1, 22) ? ""
        : KustomizesEtcd(spec) ? $" --experimental-kustomize {Folder}"
        : Argument(spec);

    /// <summary>The field of InitConfiguration and JoinConfiguration that names the folder, or an empty text.</summary>
    internal static string Field(ClusterSpec spec) =>
        HasFolder(spec) && spec.Version.IsAtLeast(1, 22) ? $"\npatches:\n  directory: \"{Folder}\"" : "";

    /// <summary>Lines of a script that define <c>patch_file TARGET FILE</c>, for kubelet and the add-ons.</summary>
    internal static string Function(ClusterSpec spec, ClusterMember node)
    {
        var calls = Of(spec, node).Where(p => !StaticPods.Contains(p.Target)).Select(p => $"next_patch {p.Target} {Type(p)} {Quote(p)}");
        if (HardenedSettings.ReservesMemory(spec))
        {
            // Each host knows its own size.
            calls = calls.Prepend(ShellScript.Text("reserve-memory", ("RESERVED", HardenedSettings.ReservationFunction)));
        }

        return ShellScript.Text("patch-functions", ("CALLS", string.Join("\n  ", calls.DefaultIfEmpty(":")))) + "\n";
    }

    /// <summary>What changes one target on a node, in order.</summary>
    internal static IEnumerable<(PatchType Type, string Text)> For(string target, ClusterSpec spec, ClusterMember node) =>
        Of(spec, node).Where(p => p.Target == target).Select(p => (p.Type, p.Text));

    /// <summary>True if a target on a node gets other patches.</summary>
    internal static bool Differ(string target, SettingsChange change, ClusterMember node) =>
        !For(target, change.Before, node).SequenceEqual(For(target, change.After, node));

    private static IEnumerable<KubeadmPatch> Of(ClusterSpec spec, ClusterMember node) =>
        new[] { HardenedSettings.KubeletPatch(spec) }.OfType<KubeadmPatch>().Concat((spec.Patches ?? []).Where(p => p.AppliesTo(node)));

    // A line of the text must not end the here-document in which a background command reaches its host.
    private static string Quote(KubeadmPatch patch) =>
        ShellText.Quote(patch.Text).Replace("\nCLUSTERPANEL", "\n''CLUSTERPANEL", StringComparison.Ordinal);

    // kubectl has no schema of kubelet's configuration. None of its lists is merged, so both types do the same there.
    private static string Type(KubeadmPatch patch) =>
        patch is { Target: Kubelet, Type: PatchType.Strategic } ? "merge" : patch.Type.ToString().ToLowerInvariant();

    private static bool HasPatches(ClusterSpec spec) => spec.Version.IsAtLeast(1, 19);

    // The lab has no real 1.16 to show that it takes this argument beside a configuration.
    private static bool KustomizesEtcd(ClusterSpec spec) => spec.Version.IsAtLeast(1, 17) && !HasPatches(spec);

    private static bool HasFolder(ClusterSpec spec) =>
        PatchesEtcd(spec) || (HasPatches(spec) && spec.Patches?.Any(p => StaticPods.Contains(p.Target)) == true);

    // With the panel's own patch, etcd's probes ignore alarms from the beginning, and no new master restarts it for EtcdText.RelaxProbes.
    // The pod also requests no ephemeral storage, because of which a new kubelet could reject it (EtcdText.Watch). Only kubeadm 1.20 and
    // 1.21 request it (https://github.com/kubernetes/kubernetes/pull/102673).
    private static bool PatchesEtcd(ClusterSpec spec) => spec.Version.Release.RestartsEtcdOnAlarm && HasPatches(spec);
}
