using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Ends what was only needed while a host joined again, and reports all that it could not keep in place.</summary>
internal sealed class FinishRejoin : IStep
{
    private static readonly ChangeCommand Finish = new("finish");

    public string Key => "finish-rejoin";

    public Message Title => CleanupMessages.FinishRejoinTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [Finish.Plan(CleanupMessages.FinishRejoin, ShellScript.Text("finish-rejoin")), KeptFiles.Plan];

    public async Task RunAsync(StepContext context)
    {
        await context.ChangeAsync(Finish);
        await KeptFiles.ReportAsync(context);
    }
}
