using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Verifies the cluster: its nodes are the planned ones, and its masters are healthy etcd members.</summary>
public sealed class VerifyCluster : IStep
{
    /// <inheritdoc/>
    public string Key => "verify-cluster";

    /// <inheritdoc/>
    public Message Title => NodeStepMessages.VerifyClusterTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Command(input.Spec.ApiServerPort, onControlPlane: false),
            PlannedCommand.Read(
                "nodes",
                NodeStepMessages.ReadNodeNames,
                $"{KubeadmText.Kubectl} get nodes -o 'jsonpath={{.items[*].metadata.name}}'"
            ),
            EtcdCommands.Command,
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Key, cancellationToken);

        // A skipped worker may have joined before.
        var planned = context.Members.Select(m => m.NodeName).Order(StringComparer.Ordinal).ToList();
        var skipped = context.Spec.Members.Select(m => m.NodeName).Except(planned).ToList();
        var nodes = (await context.ReadAsync("nodes", cancellationToken))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Except(skipped)
            .Order(StringComparer.Ordinal)
            .ToList();
        if (!planned.SequenceEqual(nodes))
        {
            throw new CommandFailedException(
                context.Target.HostName,
                NodeStepMessages.NodesDifferFromPlan,
                1,
                NodeStepMessages.PlannedAndFoundNodes(planned, nodes)
            );
        }

        await context.UntilAsync(
            new Wait(NodeStepMessages.EtcdHealthOfAllMasters, TimeSpan.FromMinutes(5), NodeStepMessages.EtcdMemberStartingOrOverloaded),
            async token =>
            {
                var members = await EtcdCommands.ReadAsync(context, context.Target, token);
                var peers = members.Where(m => m is { Started: true, Healthy: true }).Select(m => m.Name).ToHashSet();
                return members.Count == context.Spec.ControlPlane.Count() && context.Spec.ControlPlane.All(m => peers.Contains(m.NodeName))
                    ? null
                    : EtcdMemberList.Describe(members);
            },
            cancellationToken
        );
        await context.SayAsync(NodeStepMessages.ClusterHealthy(nodes.Count, context.Spec.ControlPlane.Count()), cancellationToken);
        if (context.Spec.HasOwnNetwork)
        {
            await context.SayAsync(NodeStepMessages.OwnPodNetworkNeeded(context.Spec.PodSubnet), cancellationToken);
        }
    }
}
