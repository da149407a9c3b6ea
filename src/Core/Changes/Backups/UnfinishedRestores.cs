using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>What a restore that has not succeeded means for its cluster's backups.</summary>
public static class UnfinishedRestores
{
    /// <summary>
    /// True for a restore that has ended between its own backup and the stop of the control plane. If it were resumed, that backup would
    /// lack all that was written in the meantime.
    /// </summary>
    public static bool IsOutdated(Deployment deployment, IReadOnlyList<Attempt> attempts) =>
        deployment is { Kind: DeploymentKind.Restore, CanRetry: true }
        && attempts.Any(a => a.Stage == new SaveBackup().Key && a.Status == StepStatus.Succeeded)
        && !attempts.Any(a => a.Stage == new StopForRestore().Key);

    internal static async Task<bool> IsOutdatedAsync(
        this IDeploymentStore store,
        Deployment deployment,
        CancellationToken cancellationToken
    ) =>
        deployment.Kind == DeploymentKind.Restore
        && IsOutdated(deployment, await store.ListAttemptsAsync(deployment.Id, cancellationToken));

    /// <summary>True while a restore runs or can be resumed. It needs its backup, and so does whoever wants to undo it.</summary>
    internal static async Task<bool> IsRestoringAsync(this IDeploymentStore store, Guid clusterId, CancellationToken cancellationToken) =>
        await store.FindCurrentAsync(clusterId, cancellationToken)
            is { Kind: DeploymentKind.Restore, Status: not DeploymentStatus.Succeeded } restore
        && !await store.IsOutdatedAsync(restore, cancellationToken);
}
