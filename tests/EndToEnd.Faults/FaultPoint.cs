namespace ClusterPanel.EndToEnd.Faults;

/// <summary>A point in a deployment at which a panel process is disturbed, once.</summary>
/// <param name="Stage">Key of the stage.</param>
/// <param name="Host">Inventory name of the host.</param>
/// <param name="When">The moment in the stage's work on that host.</param>
/// <param name="Action">What happens.</param>
public sealed record FaultPoint(string Stage, string Host, FaultMoment When, FaultAction Action)
{
    /// <summary>For <see cref="FaultMoment.During"/>: a part of the command's script.</summary>
    public string Command { get; init; } = "";

    /// <summary>
    /// True if masters do the stage's work for the host, such as a drain. <see cref="Command"/> must then occur in no other work, and
    /// <see cref="FaultMoment.Before"/> is the moment before that command.
    /// </summary>
    public bool OnMaster { get; init; }

    /// <summary>For <see cref="FaultMoment.During"/>: how long the command has run.</summary>
    public TimeSpan After { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Name of the files with which panel and test communicate.</summary>
    public string Name => $"{Stage}-{Host}-{When}-{Action}".ToLowerInvariant();
}
