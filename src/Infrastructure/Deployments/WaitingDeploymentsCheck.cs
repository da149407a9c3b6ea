using ClusterPanel.Core.Engine;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Deployments;

/// <summary>Checks the deployments that wait for an approval or their maintenance window, every two seconds.</summary>
public sealed class WaitingDeploymentsCheck(WaitingDeployments waiting, TimeProvider time, ILogger<WaitingDeploymentsCheck> logger)
    : PeriodicService(Interval, time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    /// <inheritdoc/>
    protected override bool BeginsAtOnce => false;

    /// <inheritdoc/>
    protected override Task RunOnceAsync(CancellationToken cancellationToken) => waiting.CheckAsync(cancellationToken);

    /// <inheritdoc/>
    protected override void LogFailure(Exception e) => Log.WaitingNotChecked(logger, e);
}
