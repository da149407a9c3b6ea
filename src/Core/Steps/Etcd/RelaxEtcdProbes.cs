using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Prevents kubelet from restarting a master's etcd while an alarm is active. Works without a quorum, because these restarts may have
/// interrupted it.
/// </summary>
internal sealed class RelaxEtcdProbes : IStep
{
    private static readonly ReadCommand<(bool AreRelaxed, string? Container)> Probes = new("probes", ParseProbes);
    private static readonly ChangeCommand Relax = new("relax");

    public string Key => "etcd-probes";

    public Message Title => EtcdStepMessages.RelaxEtcdProbesTitle;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            EtcdCommands.PlanMembers,
            EtcdCommands.PlanAlarms,
            Probes.Plan(EtcdStepMessages.CheckProbes, EtcdText.Probes),
            Relax.Plan(EtcdStepMessages.RelaxProbes, EtcdText.RelaxProbes(target.Address, input.Spec.ApiServerPort), minutes: 12),
            ApiReady.Plan(input.Spec),
        ];

    public async Task RunAsync(StepContext context)
    {
        var wasServing = false;
        var before = await context.ReadAsync(Probes);
        if (before.AreRelaxed)
        {
            await context.SayAsync(EtcdStepMessages.ProbesAreAlreadyRelaxed);
        }
        else
        {
            // During an alarm, kubelet restarts all members anyway until their probes are changed.
            if (!await EtcdCommands.HasAlarmAsync(context))
            {
                await EtcdCommands.OthersHealthyAsync(context);
                wasServing = (await context.TryReadAsync(ApiReady.Check)).Succeeded;
            }

            await context.ChangeAsync(Relax);
            await context.UntilAsync(
                new Wait(EtcdStepMessages.EtcdRunsWithNewProbes, TimeSpan.FromMinutes(5), EtcdStepMessages.KubeletIsBusy),
                async () =>
                    await context.ReadAsync(Probes) is (true, { } container) && container != before.Container
                        ? null
                        : EtcdStepMessages.EtcdIsNotRestartedYet
            );
        }

        await HealthyAsync(context);
        if (wasServing)
        {
            // The API server connects to the new etcd only after a pause, during which the next master must keep serving.
            await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        }
    }

    private static (bool, string?) ParseProbes(string line)
    {
        var words = line.Split(' ');
        return (words[0] == "relaxed", words is [_, var container] ? container : null);
    }

    // Without a quorum no member is healthy, and it may need the masters that follow in this stage.
    private static Task HealthyAsync(StepContext context)
    {
        var start = context.Time.GetTimestamp();
        return context.UntilAsync(
            new Wait(EtcdStepMessages.MemberIsHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MemberIsCopyingData),
            async () =>
                await EtcdCommands.TryReadAsync(context, context.Target) is not { } members ? EtcdStepMessages.EtcdIsUnresponsive
                : EtcdMemberList.Of(members, context.Target) is { Started: true, Healthy: true } ? null
                : EtcdQuorum.WhyLost(members) is not null && context.Time.GetElapsedTime(start) > TimeSpan.FromMinutes(1) ? null
                : EtcdMemberList.Describe(members)
        );
    }
}
