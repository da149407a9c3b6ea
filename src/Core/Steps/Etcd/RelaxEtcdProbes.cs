using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Prevents kubelet from restarting a master's etcd while an alarm is active. Works without a quorum, because these restarts may have
/// interrupted it.
/// </summary>
public sealed class RelaxEtcdProbes : IStep
{
    private const string ProbesKey = "probes";
    private const string RelaxKey = "relax";
    private const string Relaxed = "relaxed";

    /// <inheritdoc/>
    public string Key => "etcd-probes";

    /// <inheritdoc/>
    public Message Title => EtcdStepMessages.RelaxEtcdProbesTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            EtcdCommands.Command,
            EtcdCommands.Alarms,
            PlannedCommand.Read(ProbesKey, EtcdStepMessages.CheckProbes, EtcdText.Probes),
            PlannedCommand.Change(RelaxKey, EtcdStepMessages.RelaxProbes, EtcdText.RelaxProbes),
            ApiReady.Command(input.Spec.ApiServerPort, onControlPlane: false),
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var wasServing = false;
        var before = await context.ReadAsync(ProbesKey, cancellationToken);
        if (before.Split(' ')[0] == Relaxed)
        {
            await context.SayAsync(EtcdStepMessages.ProbesAreAlreadyRelaxed, cancellationToken);
        }
        else
        {
            // During an alarm, kubelet restarts all members anyway until their probes are changed.
            if (!await EtcdCommands.HasAlarmAsync(context, cancellationToken))
            {
                await EtcdCommands.OthersHealthyAsync(context, cancellationToken);
                wasServing = (await context.TryReadAsync(ApiReady.Key, cancellationToken)).Succeeded;
            }

            await context.ChangeAsync(RelaxKey, cancellationToken);
            await context.UntilAsync(
                new Wait(EtcdStepMessages.EtcdRunsWithNewProbes, TimeSpan.FromMinutes(5), EtcdStepMessages.KubeletIsBusy),
                async token =>
                    (await context.ReadAsync(ProbesKey, token)).Split(' ') is [Relaxed, var container]
                    && !before.EndsWith(container, StringComparison.Ordinal)
                        ? null
                        : EtcdStepMessages.EtcdIsNotRestartedYet,
                cancellationToken
            );
        }

        await HealthyAsync(context, cancellationToken);
        if (wasServing)
        {
            // It connects to the new etcd only after a pause, during which the next master must keep serving.
            await context.UntilAsync(ApiReady.ForOwn, ApiReady.Key, cancellationToken);
        }
    }

    // Without a quorum no member is healthy, and it may need the masters that follow in this stage.
    private static Task HealthyAsync(StepContext context, CancellationToken cancellationToken)
    {
        var start = context.Time.GetTimestamp();
        return context.UntilAsync(
            new Wait(EtcdStepMessages.MemberIsHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MemberIsCopyingData),
            async token =>
                await EtcdCommands.TryReadAsync(context, context.Target, token) is not { } members ? EtcdStepMessages.EtcdIsUnresponsive
                : EtcdMemberList.Of(members, context.Target) is { Started: true, Healthy: true } ? null
                : EtcdQuorum.WhyLost(members) is not null && context.Time.GetElapsedTime(start) > TimeSpan.FromMinutes(1) ? null
                : EtcdMemberList.Describe(members),
            cancellationToken
        );
    }
}
