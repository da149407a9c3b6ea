using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Ends a master's static pods in a cluster without a quorum. It does not wait, because they need the other masters.</summary>
internal sealed class RestartWithNewCertificates : IStep
{
    private static readonly ChangeCommand Stop = new("stop");

    public string Key => "restart-with-new-certificates";

    public Message Title => RepairMessages.RestartWithNewCertificatesTitle;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [Stop.Plan(RepairMessages.StopStaticPods, ShellScript.Text("stop-static-pods"))];

    public Task RunAsync(StepContext context) => context.ChangeAsync(Stop);
}
