namespace ClusterPanel.Core.Clusters;

/// <summary>A part of a <see cref="WhatIfReport"/>.</summary>
/// <param name="Outcome">Whether it survives.</param>
/// <param name="Text">The same as a sentence, with the reason.</param>
public sealed record WhatIfFinding(WhatIfOutcome Outcome, Message Text)
{
    /// <summary>The first affected workloads, by namespace and name.</summary>
    public IReadOnlyList<PlacedWorkload> Affected { get; init; } = [];

    /// <summary>How many more there are.</summary>
    public int Omitted { get; init; }
}
