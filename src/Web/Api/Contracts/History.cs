namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A time with the same health and findings, or a deployment.</summary>
/// <param name="From">When it began.</param>
/// <param name="To">When it ended, or null while it lasts.</param>
/// <param name="Level">The health, or null for a deployment. Unknown without findings if the panel was off.</param>
/// <param name="Findings">What was wrong, worst first.</param>
/// <param name="Deployment">The deployment, or null.</param>
internal sealed record HistoryAnswer(
    DateTimeOffset From,
    DateTimeOffset? To,
    HealthLevel? Level,
    IReadOnlyList<HealthFinding> Findings,
    DeploymentAnswer? Deployment
)
{
    public static HistoryAnswer Of(Core.Monitoring.HistoryEntry entry) =>
        new(
            entry.From,
            entry.To,
            entry.Level?.ToContract(),
            [.. entry.Findings.Select(f => f.ToContract())],
            entry.Deployment?.ToContract()
        );
}
