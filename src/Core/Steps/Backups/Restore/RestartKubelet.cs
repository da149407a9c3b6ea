using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Restarts kubelet, which would otherwise keep pods that the restored data does not have. The others keep running.</summary>
internal sealed class RestartKubelet : IStep
{
    private static readonly ChangeCommand Restart = new("restart");

    public string Key => "restart-kubelet";

    public Message Title => RestoreStepMessages.RestartKubeletTitle;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [Restart.Plan(RestoreStepMessages.RestartKubelet, ShellScript.Text("restart-kubelet"))];

    public Task RunAsync(StepContext context) => context.ChangeAsync(Restart);
}
