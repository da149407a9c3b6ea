using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Restarts a master's etcd with the package's <see cref="EtcdUpdate"/> while all members are healthy. If it does not become healthy, the
/// master goes back to its previous manifest, without the panel.
/// </summary>
public sealed class UpdateEtcd : IStep
{
    private const string StateKey = "state",
        UpdateKey = "update",
        RestoreKey = "restore";
    private const string Right = "right",
        Old = "old",
        Begun = "begun";

    /// <inheritdoc/>
    public string Key => "update-etcd";

    /// <inheritdoc/>
    public Message Title => UpgradeStepMessages.UpdateEtcdTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var update = EtcdUpdate.In(input.Package.Manifest)!;
        (string, object)[] patch =
        [
            ("IMAGE", ShellText.Quote(update.Image)),
            ("MINOR", update.Needed.ToString(2)),
            ("PATCH", update.Needed.Build),
        ];
        (string, object)[] restart = [.. patch, ("ADDRESS", target.Address), ("PORT", input.Spec.ApiServerPort)];
        return
        [
            ApiReady.Command(input.Spec.ApiServerPort, onControlPlane: false),
            EtcdCommands.Command,
            PlannedCommand.Read(StateKey, UpgradeStepMessages.CheckEtcdPatch(update.Needed), ShellScript.Text("etcd-update-state", patch)),
            PlannedCommand.Background(
                UpdateKey,
                UpgradeStepMessages.UpdateEtcd(update.Image),
                ShellScript.Text("update-etcd", [.. restart, ("KUBECTL", KubeadmText.Kubectl), ("NODE", target.NodeName)]),
                15
            ),
            PlannedCommand.Change(RestoreKey, UpgradeStepMessages.RestoreEtcdManifest, ShellScript.Text("stop-etcd-update", restart)) with
            {
                Timeout = TimeSpan.FromMinutes(8),
            },
        ];
    }

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var state = "";
        await context.UntilAsync(
            new Wait(UpgradeStepMessages.MembersToBeHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MasterIsDown),
            async token =>
            {
                state = await context.ReadAsync(StateKey, token);
                return state is Right or Begun ? null
                    : state != Old || await EtcdCommands.TryReadAsync(context, context.Target, token) is not { } members
                        ? EtcdStepMessages.EtcdIsUnresponsive
                    : members.All(m => m.Healthy) ? null
                    : EtcdMemberList.Describe(members);
            },
            cancellationToken
        );
        if (state == Right)
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate, cancellationToken);
        }
        else
        {
            await context.RunInBackgroundAsync(UpdateKey, cancellationToken);
        }

        await EtcdCommands.HealthyAsync(context, cancellationToken);
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Key, cancellationToken);
    }

    /// <inheritdoc/>
    public Task AfterStopAsync(StepContext context, CancellationToken cancellationToken) =>
        context.ChangeAsync(RestoreKey, cancellationToken);
}
