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
internal sealed class UpdateEtcd : IStep
{
    private static readonly ReadCommand<UpdateState> State = new("state", HostAnswer.Word<UpdateState>);
    private static readonly BackgroundCommand Update = new("update");
    private static readonly ChangeCommand Restore = new("restore");

    private enum UpdateState
    {
        Unknown,
        Old,
        Begun,
        Right,
    }

    public string Key => "update-etcd";

    public Message Title => UpgradeStepMessages.UpdateEtcdTitle;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var update = EtcdUpdate.In(input.Package.Manifest)!;
        (string, object)[] patch =
        [
            ("IMAGE", ShellText.Quote(update.Image)),
            ("MINOR", update.Needed.ToString(2)),
            ("PATCH", update.Needed.Build),
            ("FLAG", ShellText.Quote(update.NeedsSnapshot ? EtcdUpdate.EarlySnapshot : "")),
        ];
        (string, object)[] restart = [.. patch, ("ADDRESS", target.Address), ("PORT", input.Spec.ApiServerPort)];
        return
        [
            ApiReady.Plan(input.Spec),
            EtcdCommands.PlanMembers,
            State.Plan(UpgradeStepMessages.CheckEtcdPatch(update.Needed), ShellScript.Text("etcd-update-state", patch)),
            Update.Plan(
                UpgradeStepMessages.UpdateEtcd(update.Image),
                ShellScript.Text("update-etcd", [.. restart, ("KUBECTL", KubeadmText.Kubectl), ("NODE", target.NodeName)]),
                minutes: 15
            ),
            Restore.Plan(UpgradeStepMessages.RestoreEtcdManifest, ShellScript.Text("stop-etcd-update", restart), minutes: 8),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        var state = UpdateState.Unknown;
        await context.UntilAsync(
            new Wait(UpgradeStepMessages.MembersToBeHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MasterIsDown),
            async () =>
            {
                state = await context.ReadAsync(State);
                return state is UpdateState.Right or UpdateState.Begun ? null
                    : state != UpdateState.Old || await EtcdCommands.TryReadAsync(context, context.Target) is not { } members
                        ? EtcdStepMessages.EtcdIsUnresponsive
                    : members.All(m => m.Healthy) ? null
                    : EtcdMemberList.Describe(members);
            }
        );
        if (state == UpdateState.Right)
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
        }
        else
        {
            await context.RunInBackgroundAsync(Update);
        }

        await EtcdCommands.HealthyAsync(context);
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
    }

    public Task AfterStopAsync(StepContext context) => context.ChangeAsync(Restore);
}
