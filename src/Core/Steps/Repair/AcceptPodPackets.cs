using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>Runs the script for the node's network, which otherwise only runs before kubelet. It adds the rules that are missing.</summary>
internal sealed class AcceptPodPackets : IStep
{
    private static readonly ChangeCommand Accept = new("accept");

    public string Key => "pod-packets";

    public Message Title => RepairMessages.AcceptPodPacketsTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [Accept.Plan(RepairMessages.AcceptPodPackets(input.Spec.PodSubnet), InstallKubernetes.Network(input.Spec, target))];

    public Task RunAsync(StepContext context) => context.ChangeAsync(Accept);
}
