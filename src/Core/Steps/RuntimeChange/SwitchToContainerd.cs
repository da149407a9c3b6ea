using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Ends the pods in Docker on a drained node, and starts its kubelet with containerd. If they do not start there, the node rolls back to
/// Docker, also without the panel. Docker and its other containers keep running.
/// </summary>
internal sealed class SwitchToContainerd : IStep
{
    private const string Change = "runtime";

    private static readonly BackgroundCommand Switch = new("switch");
    private static readonly ReadCommand UsesContainerd = new("node-runtime");
    private static readonly ChangeCommand RollBack = new("roll-back");
    private static readonly ChangeCommand ForgetCopies = new("forget-copies");

    public string Key => "switch-runtime";

    public Message Title => RuntimeChangeMessages.SwitchTitle;

    public bool Restarts => true;

    public StageEffect Effect => StageEffect.Converts;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var kubelet = ConfigureKubelet.Arguments(target, Change);
        var script = ShellScript.Text("switch-to-containerd", [.. kubelet, ("CGROUP_DRIVER", Containerd.NameOf(input.Spec.CgroupDriver))]);
        return
        [
            .. target.Role == NodeRole.ControlPlane ? [EtcdCommands.PlanMembers] : Array.Empty<PlannedCommand>(),
            Switch.Plan(RuntimeChangeMessages.Switch, script, minutes: 20),
            UsesContainerd.Plan(RuntimeChangeMessages.ReadNodeRuntime, KubeadmText.NodeScript("node-runtime", target)).OnAnyMaster(),
            ForgetCopies.Plan(KubeletStepMessages.ForgetCopies, ShellScript.Text("forget-copies", ("CHANGE", Change))),
            .. SocketAnnotation.Plan(input.Spec, [target]),
            RollBack.Plan(RuntimeChangeMessages.RollBack, ShellScript.Text("return-to-docker", kubelet), minutes: 10),
            .. new UncordonNode().Commands(input, target),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        await RuntimeRestart.RunOrRollBackAsync(this, context, () => SwitchAsync(context), RuntimeChangeMessages.RolledBack);
        await context.ChangeAsync(ForgetCopies);
        await SocketAnnotation.RestoreAsync(context, await context.HealthyControlPlaneAsync());
    }

    public async Task AfterStopAsync(StepContext context)
    {
        await context.ChangeAsync(RollBack);
        await RuntimeRestart.UntilMasterServesAsync(context);
        await new UncordonNode().RunAsync(context);
    }

    private static async Task SwitchAsync(StepContext context)
    {
        await context.RunInBackgroundAsync(Switch);
        await RuntimeRestart.UntilMasterServesAsync(context);
        var master = await context.HealthyControlPlaneAsync();
        await context.UntilAsync(
            new Wait(RuntimeChangeMessages.NodeReady, TimeSpan.FromMinutes(3), UpgradeStepMessages.KubeletRestartsSlowly),
            async () => await context.TryReadAsync(UsesContainerd, master) is { Succeeded: false } result ? result.LastLine : null
        );
    }
}
