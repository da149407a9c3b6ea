using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>Fails a test of the cluster at its end. The stages before it are optional, so that one failure hides no other.</summary>
internal sealed class JudgeTests : IStep
{
    public string Key => "judge-tests";

    public Message Title => TrialMessages.JudgeTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => [];

    public Task RunAsync(StepContext context) =>
        context.Failures is [var first, ..] failures
            ? throw new TestFailedException(
                context.Target.HostName,
                TrialMessages.TestsFailed(failures.Count, first.Host.NodeName, first.Why)
            )
            : Task.CompletedTask;
}
