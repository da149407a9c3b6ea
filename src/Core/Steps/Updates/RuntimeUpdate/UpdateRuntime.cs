using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Gives a drained node the package's containerd, runc and CNI plugins, and leaves their settings. If a new pod does not start with them,
/// the node rolls back to its previous programs, also without the panel.
/// </summary>
internal sealed class UpdateRuntime : IStep<RuntimeUpdateOptions>
{
    private static readonly BackgroundCommand Update = new("update");
    private static readonly ChangeCommand RollBack = new("roll-back");
    private static readonly ChangeCommand ForgetCopies = new("forget-copies");

    public string Key => "update-runtime";

    public Message Title => RuntimeUpdateMessages.UpdateTitle;

    public bool Restarts => true;

    public RuntimeUpdateOptions DefaultArguments(PlanInput input) => new();

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, RuntimeUpdateOptions arguments)
    {
        var change = $"runtime-{input.Package.Sha256[..16]}";
        var kubelet = ConfigureKubelet.Arguments(target, change);
        var rollBack = ShellScript.Text("roll-back-runtime", [.. kubelet, .. CommonArguments(input)]);
        return
        [
            .. target.Role == NodeRole.ControlPlane ? [EtcdCommands.PlanMembers] : Array.Empty<PlannedCommand>(),
            Update.Plan(
                RuntimeUpdateMessages.Update,
                ShellScript.Text("update-runtime", [.. kubelet, .. Arguments(input, arguments)]),
                minutes: 20
            ),
            ForgetCopies.Plan(RuntimeUpdateMessages.ForgetCopies, ShellScript.Text("forget-copies", ("CHANGE", change))),
            RollBack.Plan(RuntimeUpdateMessages.RollBack, rollBack, minutes: 10),
            .. new UncordonNode().Commands(input, target),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        await RuntimeRestart.RunOrRollBackAsync(this, context, () => UpdateAsync(context), RuntimeUpdateMessages.RolledBack);
        await context.ChangeAsync(ForgetCopies);
    }

    public async Task AfterStopAsync(StepContext context)
    {
        await context.ChangeAsync(RollBack);
        await RuntimeRestart.UntilMasterServesAsync(context);
        await new UncordonNode().RunAsync(context);
    }

    /// <summary>For scripts that include <c>runtime-update-functions.sh</c>.</summary>
    public static (string, object)[] Arguments(PlanInput input, RuntimeUpdateOptions options) =>
        [.. Containerd.BundleArguments(input), .. CommonArguments(input), ("DOWNGRADES", options.AllowsDowngrade ? "true" : "false")];

    private static (string, object)[] CommonArguments(PlanInput input) =>
        [("MARK", new Containerd().Mark()), ("PAUSE", PackageImages.Pause(input.Package.Manifest))];

    private static async Task UpdateAsync(StepContext context)
    {
        await context.RunInBackgroundAsync(Update);
        await RuntimeRestart.UntilMasterServesAsync(context);
    }
}
