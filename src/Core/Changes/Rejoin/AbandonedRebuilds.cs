using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Once a rebuild has deleted a Node, only its stored plan has the labels and taints that somebody has set with kubectl.</summary>
internal static class AbandonedRebuilds
{
    // The limit is high because scheduled backups are deployments too.
    private const int MaxDeployments = 2000;

    /// <summary>
    /// The labels and taints that a rebuild has taken from a host's Node and not given back, unless the host has joined since.
    /// </summary>
    public static async Task<IReadOnlyList<string>> FindLostLabelsAsync(
        this IDeploymentStore store,
        Guid clusterId,
        Guid hostId,
        CancellationToken cancellationToken
    )
    {
        var sinceAbandoned = (await store.ListAsync(clusterId, MaxDeployments, cancellationToken))
            .Reverse()
            .SkipWhile(d => !IsAbandoned(d));
        foreach (var deployment in sinceAbandoned.Reverse().Where(d => d.Kind.ChangesSpec()))
        {
            var plan = await store.ReadPlanAsync(deployment.Id, cancellationToken);
            if (plan.Joining().FirstOrDefault(m => m.HostId == hostId) is not { } node)
            {
                continue;
            }

            if (deployment.Status == DeploymentStatus.Succeeded)
            {
                break;
            }

            var attempts = await store.ListAttemptsAsync(deployment.Id, cancellationToken);
            if (IsAbandoned(deployment) && attempts.Any(a => a.Stage == new DeleteNode().Key))
            {
                var labeling = plan.Stages.FirstOrDefault(s => s.Step == new SetNodeLabels().Key)?.Key;
                return attempts.Any(a => a.Stage == labeling && a.Status == StepStatus.Succeeded) ? [] : NodeLabels.Words(node.Labels);
            }
        }

        return [];
    }

    private static bool IsAbandoned(Deployment deployment) =>
        deployment is { Kind: DeploymentKind.RebuildNode, Status: not DeploymentStatus.Succeeded };
}
