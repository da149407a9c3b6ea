namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>How often a group of clusters is read. Each group has its own paces, so that a large one does not delay the others.</summary>
/// <param name="Probes">The interval of a master's probes.</param>
/// <param name="Nodes">The interval of the readings through the API.</param>
/// <param name="ProbePace">The pace of probes.</param>
/// <param name="NodePace">The pace of readings through the API.</param>
/// <param name="LoginPace">The pace of readings of hosts that have no open connection.</param>
internal sealed record Attention(TimeSpan Probes, TimeSpan Nodes, ReadingPace ProbePace, ReadingPace NodePace, ReadingPace LoginPace)
{
    /// <summary>For clusters that a page shows.</summary>
    public static Attention Shown() => new(Seconds(3), Seconds(5), new(Seconds(0.05)), new(Seconds(0.1)), new(Seconds(0.25)));

    /// <summary>For clusters that are not healthy, or in which something happens.</summary>
    public static Attention Unsettled() => new(Seconds(10), Seconds(5), new(Seconds(0.25)), new(Seconds(0.5)), new(Seconds(1)));

    /// <summary>For the others. Masters and nodes of a hundred clusters then have their turn every 85 s.</summary>
    public static Attention Quiet() => new(Seconds(15), Seconds(15), new(Seconds(0.28)), new(Seconds(0.85)), new(Seconds(4)));

    private static TimeSpan Seconds(double count) => TimeSpan.FromSeconds(count);
}
