using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>The stages that configure kubelets.</summary>
internal static class KubeletStages
{
    private const string Kubelet = "kubelet";

    /// <summary>For nodes that kubeadm has just configured.</summary>
    public static void PatchKubelets(this PlanBuilder plan, IReadOnlyList<ClusterMember> nodes, string suffix = "")
    {
        var patched = nodes.Where(n => KubeadmPatches.For(KubeadmPatches.Kubelet, plan.Input.Spec, n).Any());
        plan.Harden(nodes).Suffixed(suffix);
        plan.Run(new ConfigureKubelet()).On(patched).Suffixed(suffix);
    }

    /// <summary>After kubelet's files were written anew, and before it first starts with the settings of hardening.</summary>
    public static StageBuilder Harden(this PlanBuilder plan, IEnumerable<ClusterMember> nodes) =>
        plan.Run(new HardenHost()).On(nodes).When(plan.Input.Spec.Hardening is not null);

    /// <summary>
    /// A single worker tries the settings first. The masters follow one by one, and then a tenth of the other workers at a time.
    /// </summary>
    /// <param name="suffix">For a plan that also hardens single nodes.</param>
    public static void ConfigureKubelets(this PlanBuilder plan, SettingsChange change, string suffix = "")
    {
        var nodes = change.After.Members.Where(n => Changes(n, change)).ToList();
        var workers = nodes.Workers();
        var before = new EarlierSettings(change.Before.KubeadmConfiguration);
        plan.Then().Harden(nodes).Suffixed(suffix);
        plan.ThenRestartKubelets(new ConfigureKubelet(), before, [.. workers.Take(1)], WorkerWave.OneByOne, "-first");
        plan.ThenRestartKubelets(new ConfigureKubelet(), before, nodes.Masters(), WorkerWave.OneByOne, "-masters");
        plan.ThenRestartKubelets(new ConfigureKubelet(), before, [.. workers.Skip(1)], WorkerWave.TenthOf(workers.Count));
        plan.Then();
        if (nodes.Count > 0)
        {
            plan.Restarts(ChangeSettingsMessages.Restart(Kubelet, nodes));
        }
    }

    public static bool Changes(ClusterMember node, SettingsChange change) => SettingsMap.Kubelet.Differs(change) || Differs(node, change);

    private static bool Differs(ClusterMember node, SettingsChange change)
    {
        var (before, after) = change;
        return change.Rewritten.Contains((node.NodeName, Kubelet))
            || KubeadmPatches.Differ(KubeadmPatches.Kubelet, change, node)
            || !ConfigureKubelet
                .Flags(before.KubeadmConfiguration, before, node)
                .SequenceEqual(ConfigureKubelet.Flags(after.KubeadmConfiguration, after, node));
    }
}
