using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Ends a repair soon, with the cause, if a program still exits or the Node's condition does not change.</summary>
internal sealed class AwaitRepair : IStep
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(35);
    private static readonly ReadCommand ReadExits = new("exits");
    private static readonly ReadCommand<string[]> ReadCondition = new("condition", line => line.Split(' ', 3));

    public string Key => "await-repair";

    public Message Title => RepairMessages.AwaitRepairTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ReadExits.Plan(RepairMessages.FindExits, ProgramExits.Script(input.Spec, target)),
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            ReadCondition.Plan(NodeStepMessages.ReadNodeState, KubeadmText.NodeScript("node-condition", target)).OnAnyMaster(),
        ];

    public async Task RunAsync(StepContext context)
    {
        // A unit that exits is active for a moment after each start.
        var calm = context.Time.GetTimestamp();
        await UntilAsync(context, async () =>
        {
            var exit = await FindExitAsync(context);
            calm = exit is null ? calm : context.Time.GetTimestamp();
            return exit?.Text ?? (context.Time.GetElapsedTime(calm) < TimeSpan.FromSeconds(3) ? RepairMessages.Watching : null);
        });
        var master = await context.HealthyControlPlaneAsync();
        var first = await context.ReadAsync(ReadCondition, master);
        await UntilAsync(context, async () => await context.ReadAsync(ReadCondition, master) is [not "True", var since, var message]
            && since == first.ElementAtOrDefault(1)
            // The pod network has its remedy in a later stage.
            && !message.Contains("NetworkPluginNotReady", StringComparison.Ordinal)
                ? (await FindExitAsync(context))?.Text ?? CauseMessages.Condition(message)
                : null);
    }

    // The cause is known, so the failure is no timeout with a likely one.
    private static Task UntilAsync(StepContext context, Func<Task<Message?>> check)
    {
        var start = context.Time.GetTimestamp();
        return context.UntilAsync(
            new Wait(RepairMessages.Recovery(context.Target.NodeName), Patience * 2, RepairMessages.NextStep),
            async () =>
                await check() is not { } cause ? null
                : context.Time.GetElapsedTime(start) < Patience ? cause
                : throw context.Failure(RepairMessages.StillBroken, cause + " " + RepairMessages.NextStep, FailureKind.Configuration)
        );
    }

    // The other static pods can wait for minutes after earlier crashes, and a later stage waits for them.
    private static async Task<ProgramExit?> FindExitAsync(StepContext context)
    {
        var result = await context.FetchAsync(ReadExits);
        var exits = HostAnswer.Read(context.Target.HostName, RepairMessages.FindExits, result.Redactor.Clean(result.Output), text =>
            ProgramExits.Parse(context.Spec, context.Target, HostAnswer.Lines(text))
        );
        return exits.FirstOrDefault(e => !e.IsStaticPod || (e.Program == ChangedComponents.Etcd && e.Words.Length > 0));
    }
}
