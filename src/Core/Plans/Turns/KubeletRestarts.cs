using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>A kubelet that restarts takes its pods out of their Services for some seconds, so only a few may restart together.</summary>
internal static class KubeletRestarts
{
    /// <summary>Runs a step that restarts kubelets. A node keeps its place in the wave until its pods are Ready again.</summary>
    /// <param name="suffix">The end of the stages' keys.</param>
    public static void ThenRestartKubelets<T>(
        this PlanBuilder plan,
        IStep<T> step,
        T arguments,
        IReadOnlyList<ClusterMember> nodes,
        WorkerWave wave,
        string suffix = ""
    )
        where T : class
    {
        plan.Then().Run(step, arguments).On(nodes).StartsWave(wave).Suffixed(suffix);
        plan.Run(new AwaitReadyPods()).On(nodes).Suffixed(suffix);
    }
}
