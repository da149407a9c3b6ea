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
        if (await store.FindLastTestAsync(clusterId, cancellationToken) is not { Status: DeploymentStatus.Failed } test)
        {
            return null;
        }

        if (known?.DeploymentId == test.Id)
        {
            return known;
        }

        var attempts = await store.ListAttemptsAsync(test.Id, cancellationToken);
        return new(test.Id, attempts.LastOrDefault(a => a.Stage == new JudgeTests().Key)?.Failure?.Message ?? test.Reason ?? "");
    }
}
