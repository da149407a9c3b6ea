using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Gives kubelet the owner's flags that <see cref="ResetNode"/> has saved.</summary>
internal sealed class KeepKubeletFlags : IStep
{
    private static readonly ChangeCommand Keep = new("keep");

    public string Key => "keep-kubelet-flags";

    public Message Title => CleanupMessages.KeepKubeletFlagsTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [Keep.Plan(CleanupMessages.KeepKubeletFlags, ShellScript.Text("keep-kubelet-flags"), minutes: 3)];

    public Task RunAsync(StepContext context) => context.ChangeAsync(Keep);
}
