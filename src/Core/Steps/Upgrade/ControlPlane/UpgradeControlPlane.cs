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
public sealed class UpgradeControlPlane : IStep<ControlPlaneUpgrade>
{
    private const string Right = "right";
    private const string StateKey = "state",
        UpgradeKey = "upgrade",
        RestoreKey = "restore",
        RemovedKey = "removed-masters",
        PodsKey = "pods";

    // None of kubeadm's exit codes.
    private const int WentBack = 10;

    private static readonly Wait ForRemovedMasters = new(
        UpgradeStepMessages.RemovedMastersToBeGone,
        TimeSpan.FromMinutes(5),
        UpgradeStepMessages.PodsOfRemovedMastersStay
    );

    /// <inheritdoc/>
    public string Key => "upgrade-control-plane";

    /// <inheritdoc/>
    public Message Title => UpgradeStepMessages.UpgradeControlPlaneTitle;

    /// <inheritdoc/>
    public ControlPlaneUpgrade DefaultArguments(PlanInput input) => new(true, input.Spec.ControlPlane.First().Address);

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, ControlPlaneUpgrade arguments)
    {
        var (version, port) = (input.Spec.Version, input.Spec.ApiServerPort);
        return
        [
            ApiReady.Command(port, onControlPlane: false),
            EtcdCommands.Command,
            PlannedCommand.Read(
                RemovedKey,
                UpgradeStepMessages.CheckRemovedMasters,
                ShellScript.Text("removed-masters-gone", ("KUBECTL", KubeadmText.Kubectl))
            ),
            PlannedCommand.Read(
                StateKey,
                UpgradeStepMessages.CheckControlPlane(version),
                ShellScript.Text("control-plane-state", ("VERSION", version), ("KUBECTL", KubeadmText.Kubectl))
            ),
            PlannedCommand.Background(
                UpgradeKey,
                arguments.IsFirst ? UpgradeStepMessages.UpgradeFirst(version) : UpgradeStepMessages.UpgradeOther,
                EtcdPatch.Write(input.Spec)
                    + ShellScript.Text(
                        "upgrade-control-plane",
                        ("VERSION", version),
                        ("PORT", port),
                        ("ADDRESS", target.Address),
                        ("NODE", target.NodeName),
                        ("KUBECTL", KubeadmText.Kubectl),
                        ("NEXT_LEADER", arguments.NextLeader),
                        ("KUBEADM", HostDirectories.Unpacked(input.Package) + "/bin/kubeadm"),
                        ("ARGUMENTS", KubeadmText.Upgrade(input.Spec, arguments.IsFirst) + EtcdPatch.UpgradeArgument(input.Spec)),
                        ("WENT_BACK", WentBack)
                    ),
                60
            ),
            PlannedCommand.Change(
                RestoreKey,
                UpgradeStepMessages.RestoreControlPlane,
                ShellScript.Text("restore-control-plane", ("PORT", port))
            ) with
            {
                Timeout = TimeSpan.FromMinutes(8),
            },
            ControlPlanePods.Command(PodsKey, target),
        ];
    }

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        // The pods of a removed master stay for a minute. kubeadm takes them for a master that is upgraded later, and leaves kube-proxy
        // and CoreDNS to that one.
        await context.UntilAsync(ForRemovedMasters, RemovedKey, cancellationToken);
        if (await context.ReadAsync(StateKey, cancellationToken) == Right)
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate, cancellationToken);
        }
        else
        {
            await EtcdCommands.OthersHealthyAsync(context, cancellationToken);
            await UpgradeAsync(context, cancellationToken);
        }

        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Key, cancellationToken);
        await EtcdCommands.HealthyAsync(context, cancellationToken);
    }

    /// <inheritdoc/>
    public Task AfterStopAsync(StepContext context, CancellationToken cancellationToken) =>
        context.ChangeAsync(RestoreKey, cancellationToken);

    private static async Task UpgradeAsync(StepContext context, CancellationToken cancellationToken)
    {
        try
        {
            await context.RunInBackgroundAsync(UpgradeKey, cancellationToken);
        }
        catch (CommandFailedException e) when (e.Kind == FailureKind.Permanent && e.ExitCode != WentBack && context.IsOf(UpgradeKey, e))
        {
            await context.SayAsync(
                UpgradeStepMessages.UpgradeRepeated(e.Reason, await DescribeAsync(context, cancellationToken)),
                cancellationToken
            );
            await context.ForgetBackgroundAsync(UpgradeKey, cancellationToken);
            await context.RunInBackgroundAsync(UpgradeKey, cancellationToken);
        }

        if (await context.ReadAsync(StateKey, cancellationToken) is var state && state != Right)
        {
            throw new CommandFailedException(context.Target.HostName, HostStepMessages.ChangeHadNoEffect, 1, [state]);
        }
    }

    private static async Task<Message> DescribeAsync(StepContext context, CancellationToken cancellationToken)
    {
        var result = await context.TryReadAsync(PodsKey, cancellationToken);
        try
        {
            return result.Succeeded
                ? string.Join("; ", ControlPlanePods.Parse(context.Target.HostName, result).Select(p => p.ToString()))
                : UpgradeStepMessages.PodsUnknown;
        }
        catch (HostAnswerException e)
        {
            // The list only explains the failure.
            return e.Reason;
        }
    }
}
