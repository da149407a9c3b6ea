namespace ClusterPanel.Core.Monitoring;

/// <summary>A time in which a cluster had the same health and findings. Between periods, no panel watched it.</summary>
/// <param name="Findings">What was wrong, worst first, in the words of the period's beginning.</param>
/// <param name="From">When it began.</param>
/// <param name="ConfirmedAt">When a panel last saw it. This is its end, unless it still lasts.</param>
public sealed record HealthPeriod(
    Guid ClusterId,
    HealthLevel Level,
    IReadOnlyList<HealthFinding> Findings,
    DateTimeOffset From,
    DateTimeOffset ConfirmedAt
)
{
    /// <summary>How long periods are kept after their end.</summary>
    public const int KeptDays = 90;

    /// <summary>A panel that has not confirmed its period for this long counts as stopped.</summary>
    public static readonly TimeSpan Lapse = TimeSpan.FromSeconds(30);

    /// <summary>Given by the store. A cluster's later periods have higher ones.</summary>
    public long Id { get; init; }

    /// <summary>False once the cluster has a later period.</summary>
    public bool IsLatest { get; init; } = true;

    /// <summary>The panel process that confirms it, or null if none does.</summary>
    public Guid? Writer { get; init; }

    /// <summary>True if a panel still confirms it.</summary>
    public bool Lasts(DateTimeOffset now) => Writer is not null && now - ConfirmedAt <= Lapse;

    /// <summary>True for the same health and causes. A figure in a finding's text, such as the days left, makes no difference.</summary>
    public bool Describes(HealthLevel level, IReadOnlyList<HealthFinding> findings) =>
        Level == level && Findings.SelectMany(Sentences).SequenceEqual(findings.SelectMany(Sentences));

    // A later reading can add the cause to a finding.
    private static IEnumerable<(string, HealthLevel, string?)> Sentences(HealthFinding finding) =>
        (finding.Text is { Key: null, Arguments: [_, ..] joined } ? joined : [finding.Text]).Select(s =>
            (finding.Key, finding.Level, s.Code)
        );
}
