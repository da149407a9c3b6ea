using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Restores etcd from one master's data after a permanent loss of the quorum, and waits for that master's API server.</summary>
public sealed class RestoreEtcd : IStep
{
    /// <summary>Longer than the five minutes after which kubelet restarts a container that has failed repeatedly.</summary>
    internal static Wait ForTheApi { get; } =
        new(EtcdStepMessages.ApiServerOfRestoredEtcd, TimeSpan.FromMinutes(10), EtcdStepMessages.KubeletDelaysRestart);

    /// <inheritdoc/>
    public string Key => "restore-etcd";

    /// <inheritdoc/>
    public Message Title => EtcdStepMessages.RestoreEtcdTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            EtcdCommands.Command,
            PlannedCommand.Read("unfinished", EtcdStepMessages.CheckForIncompleteRestore, EtcdRestore.IsUnfinished),
            PlannedCommand.Background("restore", EtcdStepMessages.RestoreAsOnlyMember, EtcdRestore.Script, EtcdRestore.Minutes),
            ApiReady.Command(input.Spec.ApiServerPort, onControlPlane: false),
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        if (await context.ReadAsync("unfinished", cancellationToken) == "no" && await IsAloneAsync(context, cancellationToken))
        {
            await context.SayAsync(EtcdStepMessages.MemberIsAlreadyAlone, cancellationToken);
        }
        else
        {
            await context.RunInBackgroundAsync("restore", cancellationToken);
            if (!await IsAloneAsync(context, cancellationToken))
            {
                throw new CommandFailedException(
                    context.Target.HostName,
                    EtcdStepMessages.RestoredEtcdDoesNotWork,
                    1,
                    EtcdStepMessages.RestoredMemberIsNotAlone
                );
            }
        }

        await context.UntilAsync(ForTheApi, ApiReady.Key, cancellationToken);
    }

    private static async Task<bool> IsAloneAsync(StepContext context, CancellationToken cancellationToken) =>
        await EtcdCommands.TryReadAsync(context, context.Target, cancellationToken) is [{ Healthy: true } member]
        && member.Serves(context.Target.Address);
}
