using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>Applies the remedy of a part that fails its test. If a later stage can still heal it, <see cref="TestParts"/> judges.</summary>
internal sealed class RepairPart(NodePart part) : IStep
{
    // The part may just have started.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(8);

    public string Key => $"repair-part-{part.Key}";

    public Message Title => NodePartMessages.RepairTitle(part.Name);

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [PartTests.Plan(input.Spec, target, part), .. part.PlanRemedy(input.Spec, target)];

    public async Task RunAsync(StepContext context)
    {
        var faults = await PartTests.WatchAsync(context, part, Grace, isRepair: true);
        if (faults.Count == 0)
        {
            await context.SayAsync(NodePartMessages.Passes);
            return;
        }

        await context.SayAsync(Message.Join(" ", faults.Select(f => f.Text)));
        if (faults.Any(f => f.IsForRepair))
        {
            await part.RemedyAsync(context, faults);
            faults = await PartTests.WatchAsync(context, part, part.Recovery, isRepair: true);
        }

        if (faults.FirstOrDefault(f => f.EndsRepair) is { } lasting)
        {
            throw TestParts.StillBroken(context, [new(context.Target, part, lasting)]);
        }
    }
}
