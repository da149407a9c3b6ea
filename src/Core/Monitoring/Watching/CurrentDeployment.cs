using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The <see cref="Deployment.Current"/> deployment of a cluster, with its progress.</summary>
/// <param name="Plan">Its plan. Null if it ended more than <see cref="Recent"/> ago, or if this panel cannot read it.</param>
/// <param name="Attempts">Its attempts, oldest first. Empty without a plan.</param>
public sealed record CurrentDeployment(Deployment Deployment, Plan? Plan, IReadOnlyList<Attempt> Attempts)
{
    /// <summary>How long after its end the plan and the attempts stay in memory.</summary>
    public static readonly TimeSpan Recent = TimeSpan.FromMinutes(5);
}
