using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>Tests whether a join's token could read and request what it needs.</summary>
internal sealed class TestJoin : IStep
{
    public string Key => "test-join";

    public Message Title => NodeStepMessages.AllowJoinsTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => JoinToken.Plan(input.Spec);

    public async Task RunAsync(StepContext context)
    {
        if (await JoinToken.WhyNotAsync(context, context.Target) is { } why)
        {
            throw new TestFailedException(context.Target.HostName, why + " " + TrialMessages.RepairCreatesJoinObjects);
        }
    }
}
