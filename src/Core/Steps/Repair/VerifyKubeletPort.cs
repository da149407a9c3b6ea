using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Verifies that an API server reaches the node's kubelet. A node is Ready without that.</summary>
internal sealed class VerifyKubeletPort : IStep
{
    private static readonly CheckCommand IsReached = new("kubelet", expected: "");

    public string Key => "verify-kubelet-port";

    public Message Title => RepairMessages.VerifyKubeletPortTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            IsReached
                .Plan(Title, ShellScript.Text("kubelet-reachable", ("PROBE", KubeletAccess.Probe(input.Spec, target.NodeName))))
                .OnAnyMaster(),
        ];

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        await context.UntilAsync(
            new Wait(
                RepairMessages.KubeletResponse(context.Target.NodeName),
                TimeSpan.FromSeconds(30),
                NodeStepMessages.KubeletPortBlocked
            ),
            async () => await context.WhyNotAsync(IsReached, master)
        );
    }
}
