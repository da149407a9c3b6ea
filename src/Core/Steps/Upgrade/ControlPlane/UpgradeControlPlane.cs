using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Upgrades the static pods of a master with kubeadm, while all other etcd members are healthy. kubeadm can run again after every
/// interruption. If a new static pod does not start, the master goes back to the manifests that kubeadm has kept, without the panel.
/// </summary>
/// <remarks>
/// kubeadm also gives up when kubelet reports a new static pod late ("static Pod hash did not change after 5m0s"). The next run succeeds:
/// https://github.com/kubernetes/kubernetes/issues/121776
/// </remarks>
internal sealed class UpgradeControlPlane : IStep<ControlPlaneUpgrade>
{
    // The value differs from all of kubeadm's exit codes.
    private const int WentBack = 10;

    private static readonly ReadCommand CheckRemovedMasters = new("removed-masters");
    private static readonly CheckCommand IsUpgraded = new("state");
    private static readonly BackgroundCommand Upgrade = new("upgrade");
    private static readonly ChangeCommand Restore = new("restore");

    private static readonly Wait ForRemovedMasters = new(
        UpgradeStepMessages.RemovedMastersToBeGone,
        TimeSpan.FromMinutes(5),
        UpgradeStepMessages.PodsOfRemovedMastersStay
    );

    public string Key => "upgrade-control-plane";

    public Message Title => UpgradeStepMessages.UpgradeControlPlaneTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.UpgradeMasters;

    public bool Restarts => true;

    public string ReliesOn => CheckEdits.Name;

    public ControlPlaneUpgrade DefaultArguments(PlanInput input) => new(true, input.Spec.ControlPlane.First().Address);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, ControlPlaneUpgrade arguments)
    {
        var (version, port) = (input.Spec.Version, input.Spec.ApiServerPort);
        return
        [
            ApiReady.Plan(input.Spec),
            EtcdCommands.PlanMembers,
            CheckRemovedMasters.Plan(
                UpgradeStepMessages.CheckRemovedMasters,
                ShellScript.Text("removed-masters-gone", ("KUBECTL", KubeadmText.Kubectl))
            ),
            IsUpgraded.Plan(
                UpgradeStepMessages.CheckControlPlane(version),
                ShellScript.Text("control-plane-state", ("VERSION", version), ("KUBECTL", KubeadmText.Kubectl))
            ),
            Upgrade.Plan(
                arguments.IsFirst ? UpgradeStepMessages.UpgradeFirst(version) : UpgradeStepMessages.UpgradeOther,
                KubeadmPatches.Write(input.Spec, target)
                    + KubeadmPatches.Function(input.Spec, target)
                    + KubeadmText.NodeScript(
                        "upgrade-control-plane",
                        target,
                        ("VERSION", version),
                        ("PORT", port),
                        ("ADDRESS", target.Address),
                        ("NEXT_LEADER", arguments.NextLeader),
                        ("KUBEADM", HostDirectories.Unpacked(input.Package) + "/bin/kubeadm"),
                        ("ARGUMENTS", KubeadmText.Upgrade(input.Spec, arguments.IsFirst) + KubeadmPatches.Argument(input.Spec)),
                        ("CHANGE", version),
                        ("WENT_BACK", WentBack)
                    ),
                minutes: 60
            ),
            Restore.Plan(
                UpgradeStepMessages.RestoreControlPlane,
                ShellScript.Text("restore-control-plane", ("ADDRESS", target.Address), ("PORT", port), ("CHANGE", version)),
                minutes: 8
            ),
            ControlPlanePods.Plan(target),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        // The pods of a removed master stay for a minute. kubeadm takes them for a master that is upgraded later, and leaves kube-proxy
        // and CoreDNS to that one.
        await context.UntilAsync(ForRemovedMasters, CheckRemovedMasters);
        if (await context.HoldsAsync(IsUpgraded))
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
        }
        else
        {
            await EtcdCommands.OthersHealthyAsync(context);
            await UpgradeAsync(context);
        }

        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await EtcdCommands.HealthyAsync(context);
    }

    public Task AfterStopAsync(StepContext context) => context.ChangeAsync(Restore);

    private static async Task UpgradeAsync(StepContext context)
    {
        try
        {
            await context.RunInBackgroundAsync(Upgrade);
        }
        catch (CommandFailedException e) when (e.Kind == FailureKind.Permanent && e.ExitCode != WentBack && e.CommandKey == Upgrade.Key)
        {
            await context.SayAsync(UpgradeStepMessages.UpgradeRepeated(e.Reason, await DescribeAsync(context)));
            await context.ForgetBackgroundAsync(Upgrade);
            await context.RunInBackgroundAsync(Upgrade);
        }

        if (await context.WhyNotAsync(IsUpgraded) is { } state)
        {
            throw new CommandFailedException(context.Target.HostName, HostStepMessages.ChangeHadNoEffect, 1, [state]);
        }
    }

    private static async Task<Message> DescribeAsync(StepContext context)
    {
        var result = await context.TryReadAsync(ControlPlanePods.List);
        try
        {
            return result.Succeeded
                ? Message.Join("; ", ControlPlanePods.Parse(context.Target.HostName, result).Select(p => p.Describe()))
                : UpgradeStepMessages.PodsUnknown;
        }
        catch (HostAnswerException e)
        {
            // The list only explains the failure.
            return e.Reason;
        }
    }
}
