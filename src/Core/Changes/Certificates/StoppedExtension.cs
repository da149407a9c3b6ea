using System.Text.Json;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>After a stopped extension, the files can have the new CAs, while etcd and the pods still run with the old ones.</summary>
internal static class StoppedExtension
{
    // Scheduled backups are deployments too.
    private const int MaxDeployments = 2000;

    /// <summary>The end of the cluster's CA before its last extension. Null if that extension has succeeded, or if there is none.</summary>
    public static async Task<DateTimeOffset?> FindOldEndAsync(IDeploymentStore store, Guid clusterId, CancellationToken cancellationToken)
    {
        var deployments = await store.ListAsync(clusterId, MaxDeployments, cancellationToken);
        foreach (var renewal in deployments.Where(d => d.Kind == DeploymentKind.RenewCertificates))
        {
            var plan = await store.ReadPlanAsync(renewal.Id, cancellationToken);
            var confirmation = plan.Stages.FirstOrDefault(s => s.Step == new ConfirmExtension().Key);
            if (confirmation?.Arguments is not { } arguments)
            {
                continue;
            }

            var before = arguments.Deserialize<ConfirmExtension.Before>(JsonSerializerOptions.Web)!;
            return renewal.Status == DeploymentStatus.Succeeded ? null : new DateTimeOffset(before.End, TimeSpan.Zero);
        }

        return null;
    }
}
