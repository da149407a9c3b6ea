using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Ends a remedy with the verdict of health about its nodes, from new readings. It waits only while the findings change. The stage's host
/// only gives it a place in the plan.
/// </summary>
internal sealed class JudgeRemedy : IStep
{
    // With the reading that ends it, a failure that repeats unchanged takes less than a minute.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(45);

    public string Key => "judge-remedy";

    public Message Title => RepairMessages.JudgeRemedyTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Verify;

    /// <summary>The nodes that a plan repairs, rebuilds or joins. Empty in a test of the cluster.</summary>
    public static List<ClusterMember> NodesOf(StepContext context) =>
        [.. context.Members.IntersectBy(context.HostsOf(new VerifyNode().Key).Select(m => m.HostId), m => m.HostId)];

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => [];

    public Task RunAsync(StepContext context)
    {
        HashSet<string> seen = [];
        var changedAt = context.Time.GetTimestamp();
        var wasClean = true;
        return context.UntilAsync(new Wait(RepairMessages.EndOfFindings, Patience * 20, NodePartMessages.NextIsDiagnosis), async () =>
        {
            var findings = await context.ReadFindingsAsync(NodesOf(context));
            if (findings.Count == 0)
            {
                // A program that exits works for a moment after each start.
                var isConfirmed = wasClean;
                wasClean = true;
                return isConfirmed ? null : RepairMessages.Watching;
            }

            wasClean = false;
            if (seen.Add(string.Join(' ', findings.Select(f => f.Key))))
            {
                changedAt = context.Time.GetTimestamp();
            }

            return context.Time.GetElapsedTime(changedAt) < Patience
                ? findings[0].Text
                : throw context.Failure(RepairMessages.StillBroken, findings[0].Text, FailureKind.Configuration);
        });
    }
}
