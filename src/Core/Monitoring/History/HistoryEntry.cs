using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Monitoring;

/// <summary>A period of health or a deployment on a cluster's time line.</summary>
/// <param name="From">When it began.</param>
/// <param name="To">When it ended, or null while it lasts.</param>
/// <param name="Level">The health, or null for a deployment.</param>
/// <param name="Findings">What was wrong, worst first. An unknown health has none if no panel watched the cluster.</param>
/// <param name="Deployment">The deployment, or null.</param>
public sealed record HistoryEntry(
    DateTimeOffset From,
    DateTimeOffset? To,
    HealthLevel? Level,
    IReadOnlyList<HealthFinding> Findings,
    Deployment? Deployment = null
)
{
    /// <summary>The entry of a deployment.</summary>
    public static HistoryEntry Of(Deployment deployment) =>
        new(deployment.StartedAt ?? deployment.CreatedAt, deployment.HasEnded ? deployment.EndedAt : null, null, [], deployment);

    /// <summary>The entries of a cluster's periods, and of the unknown times between and after them. Both lists are oldest first.</summary>
    public static IEnumerable<HistoryEntry> Of(IReadOnlyList<HealthPeriod> periods, DateTimeOffset now)
    {
        foreach (var (index, period) in periods.Index())
        {
            var next = periods.ElementAtOrDefault(index + 1)?.From;
            var lasts = next is null && period.Lasts(now);
            yield return new(period.From, lasts ? null : period.ConfirmedAt, period.Level, period.Findings);
            if (!lasts && period.ConfirmedAt < (next ?? now))
            {
                yield return new(period.ConfirmedAt, next, HealthLevel.Unknown, []);
            }
        }
    }
}
