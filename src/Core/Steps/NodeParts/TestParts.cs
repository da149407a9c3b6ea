using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Tests all parts of a node, and fails with those that do not work.</summary>
/// <param name="endsRepair">True to start a trial pod too, and to name the next remedy.</param>
internal sealed class TestParts(bool endsRepair) : IStep
{
    // A program that has just restarted can fail once.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(8);

    public string Key => endsRepair ? "test-repaired-parts" : "test-parts";

    public Message Title => NodePartMessages.TestPartsTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Verify;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            .. PartsOf(input.Spec, target).Select(part => PartTests.Plan(input.Spec, target, part)),
            .. endsRepair ? PodNetworkPart.PlanTrial(input.Spec) : [],
        ];

    public async Task RunAsync(StepContext context)
    {
        List<FailedPart> failed = [];
        foreach (var part in PartsOf(context.Spec, context.Target).Where(part => PartTests.IsPlanned(context, part)))
        {
            var faults = await PartTests.WatchAsync(context, part, Patience, endsRepair);
            failed.AddRange(faults.Select(fault => new FailedPart(context.Target, part, fault)));
            if (faults.Any(f => f.ExplainsLaterParts))
            {
                break;
            }
        }

        if (failed.Count == 0)
        {
            return;
        }

        throw endsRepair ? StillBroken(context, failed) : new TestFailedException(context.Target.HostName, Describe(failed));
    }

    /// <summary>The failure of a repair, with the next remedy.</summary>
    public static CommandFailedException StillBroken(StepContext context, IReadOnlyList<FailedPart> failed) =>
        context.Failure(RepairMessages.StillBroken, Describe(failed) + " " + NextRemedy(failed[0]), FailureKind.Configuration);

    private static Message Describe(IEnumerable<FailedPart> failed) => Message.Join(" ", failed.Select(f => f.Fault.Text));

    // A pod resolves a name instead, because a NetworkPolicy can keep the host from it.
    private static IEnumerable<NodePart> PartsOf(ClusterSpec spec, ClusterMember node) =>
        AllParts.On(spec, node).Where(part => part is not DnsPart);

    private static Message NextRemedy(FailedPart failed) =>
        failed switch
        {
            { Fault.KubeletField: not null } => RepairMessages.NextIsRevert,
            { Fault.NeedsRebuild: true } or { Part.RebuildCanHelp: true } => RepairMessages.NextStep,
            _ => NodePartMessages.NextIsDiagnosis,
        };
}
