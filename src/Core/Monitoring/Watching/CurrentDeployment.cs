using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The <see cref="Deployment.Current"/> deployment of a cluster, with its progress.</summary>
/// <param name="Plan">Its plan. Null if it <see cref="IsOld"/>, or if this panel cannot read it.</param>
/// <param name="Attempts">Its attempts, oldest first. Empty without a plan.</param>
public sealed record CurrentDeployment(Deployment Deployment, Plan? Plan, IReadOnlyList<Attempt> Attempts)
{
    /// <summary>How long after its end the plan and the attempts stay in memory.</summary>
    public static readonly TimeSpan Recent = TimeSpan.FromMinutes(5);

    /// <summary>True if health no longer needs its plan. That of a stopped rebuild or replacement says who is missing.</summary>
    public static bool IsOld(Deployment deployment, DateTimeOffset now) =>
        deployment.IsFinished
        && now - deployment.EndedAt > Recent
        && deployment is not { IsHalfway: true, Kind: DeploymentKind.RebuildNode or DeploymentKind.ReplaceMaster };

    /// <summary>The hosts that were joining or leaving when a reading began, by ID. The value is true for those that join.</summary>
    public IReadOnlyDictionary<Guid, bool> MovingAt(DateTimeOffset seenAt)
    {
        if (
            Plan is not { } plan
            || (Deployment.IsFinished && !(Deployment.Status == DeploymentStatus.Succeeded && seenAt < Deployment.EndedAt))
        )
        {
            return new Dictionary<Guid, bool>();
        }

        var moving = plan.Joining().Concat(plan.Members().Where(plan.IsLeaving));
        return moving.DistinctBy(m => m.HostId).ToDictionary(m => m.HostId, m => !plan.IsLeaving(m));
    }
}
