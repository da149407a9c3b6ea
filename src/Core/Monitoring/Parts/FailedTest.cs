using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The last test of a cluster, if it has failed. It stays a finding until a later one passes.</summary>
/// <param name="Summary">How many tests have failed, and the first of them.</param>
public sealed record FailedTest(Guid DeploymentId, Message Summary)
{
    internal HealthFinding Finding =>
        new("test", HealthLevel.Degraded, TrialMessages.LastTestFailed(Summary))
        {
            Remedy = Remedy.TestCluster,
            DeploymentId = DeploymentId,
        };

    /// <summary>Null if the cluster has had no test, or if the last one has passed.</summary>
    /// <param name="known">The previous result, which spares a query.</param>
    public static async Task<FailedTest?> FindAsync(
        Guid clusterId,
        FailedTest? known,
        IDeploymentStore store,
        CancellationToken cancellationToken
    )
    {
        var test = await store.FindLastTestAsync(clusterId, cancellationToken);
        if (test is null or { Kind: DeploymentKind.TestCluster, Status: DeploymentStatus.Succeeded })
        {
            return null;
        }

        // The retry of a remedy repeats its test.
        if (known?.DeploymentId == test.Id && test.Kind == DeploymentKind.TestCluster)
        {
            return known;
        }

        var attempts = await store.ListAttemptsAsync(test.Id, cancellationToken);
        var verdict = attempts.LastOrDefault(a => a is { Stage: IDeploymentStore.VerdictOfTest, EndedAt: not null });
        var summary = verdict is { Status: StepStatus.Succeeded } ? verdict.Activity : verdict?.Failure?.Message ?? test.Reason ?? "";
        return summary is null ? null : new(test.Id, summary);
    }
}
