using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Verifies the cluster: its nodes are the planned ones, and its masters are healthy etcd members.</summary>
internal sealed class VerifyCluster : IStep
{
    private static readonly ReadCommand<string[]> NodeNames = new("nodes", line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries));

    public string Key => "verify-cluster";

    public Message Title => NodeStepMessages.VerifyClusterTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Verify;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Plan(input.Spec),
            NodeNames.Plan(NodeStepMessages.ReadNodeNames, $"{KubeadmText.Kubectl} get nodes -o 'jsonpath={{.items[*].metadata.name}}'"),
            EtcdCommands.PlanMembers,
        ];

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);

        // A skipped worker may have joined before.
        var planned = context.Members.Select(m => m.NodeName).Order(StringComparer.Ordinal).ToList();
        var skipped = context.Spec.Members.Select(m => m.NodeName).Except(planned).ToList();
        var nodes = (await context.ReadAsync(NodeNames)).Except(skipped).Order(StringComparer.Ordinal).ToList();

        // The owner of an adopted cluster joins nodes without the panel.
        if (context.Spec.Adopted is null ? !planned.SequenceEqual(nodes) : planned.Except(nodes).Any())
        {
            throw context.Failure(NodeStepMessages.NodesDifferFromPlan, NodeStepMessages.PlannedAndFoundNodes(planned, nodes));
        }

        await context.UntilAsync(
            new Wait(NodeStepMessages.EtcdHealthOfAllMasters, TimeSpan.FromMinutes(5), NodeStepMessages.EtcdMemberStartingOrOverloaded),
            async () =>
            {
                var members = await EtcdCommands.ReadAsync(context, context.Target);
                var peers = members.Where(m => m is { Started: true, Healthy: true }).Select(m => m.Name).ToHashSet();
                return members.Count == context.Spec.ControlPlane.Count() && context.Spec.ControlPlane.All(m => peers.Contains(m.NodeName))
                    ? null
                    : EtcdMemberList.Describe(members);
            }
        );
        await context.SayAsync(NodeStepMessages.ClusterHealthy(nodes.Count, context.Spec.ControlPlane.Count()));
        if (context.Spec is { HasOwnNetwork: true, TakenOver: null })
        {
            await context.SayAsync(NodeStepMessages.OwnPodNetworkNeeded(context.Spec.PodSubnet));
        }
    }
}
