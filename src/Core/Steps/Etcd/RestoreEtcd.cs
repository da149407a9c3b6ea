using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Steps;

/// <summary>Restores etcd from one master's data after a permanent loss of the quorum, and waits for that master's API server.</summary>
internal sealed class RestoreEtcd : IStep
{
    private static readonly CheckCommand NoRestoreBegun = new("unfinished", expected: "no");
    private static readonly BackgroundCommand Restore = new("restore");

    /// <summary>Longer than the five minutes after which kubelet restarts a container that has failed repeatedly.</summary>
    public static Wait ForTheApi { get; } =
        new(EtcdStepMessages.ApiServerOfRestoredEtcd, TimeSpan.FromMinutes(10), EtcdStepMessages.KubeletDelaysRestart);

    public string Key => "restore-etcd";

    public Message Title => EtcdStepMessages.RestoreEtcdTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Restore;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            EtcdCommands.PlanMembers,
            NoRestoreBegun.Plan(EtcdStepMessages.CheckForIncompleteRestore, EtcdRestore.IsUnfinished),
            Restore.Plan(EtcdStepMessages.RestoreAsOnlyMember, EtcdRestore.Script, minutes: EtcdRestore.Minutes),
            ApiReady.Plan(input.Spec),
        ];

    public async Task RunAsync(StepContext context)
    {
        if (await context.HoldsAsync(NoRestoreBegun) && await IsAloneAsync(context))
        {
            await context.SayAsync(EtcdStepMessages.MemberIsAlreadyAlone);
        }
        else
        {
            await context.RunInBackgroundAsync(Restore);
            if (!await IsAloneAsync(context))
            {
                throw context.Failure(EtcdStepMessages.RestoredEtcdDoesNotWork, EtcdStepMessages.RestoredMemberIsNotAlone);
            }
        }

        await context.UntilAsync(ForTheApi, ApiReady.Check);
    }

    private static async Task<bool> IsAloneAsync(StepContext context) =>
        await EtcdCommands.TryReadAsync(context, context.Target) is [{ Healthy: true } member] && member.Serves(context.Target.Address);
}
