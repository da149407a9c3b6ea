using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Gives kubelet the panel's unit and endpoint. It keeps its flags, in kubeadm's own file, and the unit's other settings, in a drop-in.
/// Pods keep running. A kubelet that does not connect is rolled back, long before its pods would be evicted.
/// </summary>
internal sealed class TakeOverKubelet : IStep
{
    private static readonly CheckCommand IsTakenOver = new("kubelet");
    private static readonly BackgroundCommand TakeOver = new("take-over-kubelet");

    public string Key => "take-over-kubelet";

    public Message Title => TakeOverMessages.KubeletTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.ConfigureNodes;

    public StageEffect Effect => StageEffect.Converts;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var (spec, unit) = (input.Spec, InstallKubernetes.UnitFunctions(input.Spec, target));
        return
        [
            IsTakenOver.Plan(
                TakeOverMessages.CheckKubelet,
                ShellScript.Text("kubelet-taken-over", ("UNIT_FUNCTIONS", unit), ("ENDPOINT", spec.ControlPlaneEndpoint))
            ),
            TakeOver.Plan(
                TakeOverMessages.Kubelet(spec.ControlPlaneEndpoint),
                ShellScript.Text(
                    "take-over-kubelet",
                    ("UNIT_FUNCTIONS", unit),
                    ("ENDPOINT", spec.ControlPlaneEndpoint),
                    ("NODE", target.NodeName),
                    ("ADDRESS", $"{ConfigureApiServerName.ApiAddress(spec, target)}:{spec.ApiServerPort}")
                ),
                minutes: 5
            ),
        ];
    }

    public Task RunAsync(StepContext context) => context.EnsureAsync(IsTakenOver, TakeOver);
}
