using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>Fails a test of the cluster at its end. The stages before it are optional, so that one failure hides no other.</summary>
internal sealed class JudgeTests : IStep
{
    public string Key => IDeploymentStore.VerdictOfTest;

    public Message Title => TrialMessages.JudgeTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => [];

    public Task RunAsync(StepContext context)
    {
        var remedied = JudgeRemedy.NodesOf(context).ConvertAll(m => m.HostId);
        var failures = context.Failures.OrderByDescending(f => remedied.Contains(f.Host.HostId)).ToList();
        if (failures is not [var first, ..])
        {
            return Task.CompletedTask;
        }

        // A remedy does not fail for other nodes. Its remark keeps the finding about the test.
        var summary = TrialMessages.TestsFailed(failures.Count, first.Host.NodeName, first.Why);
        if (remedied.Count == 0 || remedied.Contains(first.Host.HostId))
        {
            throw new TestFailedException(context.Target.HostName, summary);
        }

        context.Remark(summary);
        return Task.CompletedTask;
    }
}
