using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>A program that should run on a node, and does not.</summary>
/// <param name="Program">kubelet, the container runtime, or a static pod of the control plane.</param>
/// <param name="Words">Its last error, without secrets. Empty if it has logged none.</param>
public sealed record ProgramExit(ClusterMember Node, string Program, string Words)
{
    /// <summary>True for a static pod, false for a unit of systemd.</summary>
    public bool IsStaticPod => KubeadmPatches.StaticPods.Contains(Program);

    /// <summary>The sentence for users.</summary>
    public Message Text => Words.Length == 0 ? CauseMessages.DoesNotRun(Program) : CauseMessages.Exits(Program, Words);
}
