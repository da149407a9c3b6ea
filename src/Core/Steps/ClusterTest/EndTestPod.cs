using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Removes a node's <see cref="TestPod"/>, with its web server and files.</summary>
internal sealed class EndTestPod : IStep
{
    private static readonly ChangeCommand End = new("end");

    public string Key => "end-test-pod";

    public Message Title => TrialMessages.EndTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [End.Plan(TrialMessages.End, ShellScript.Text("end-test-pod"))];

    public Task RunAsync(StepContext context) => context.ChangeAsync(End);
}
