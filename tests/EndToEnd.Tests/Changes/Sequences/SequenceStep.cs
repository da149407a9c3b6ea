namespace ClusterPanel.EndToEnd.Tests;

internal enum SequenceChange
{
    Settings,
    Hardening,
    Images,
    FloatingIp,
    GatewayIp,
    Join,
    Removal,
    Repair,
    Rebuild,
    Backup,
    Restore,
}

internal enum Mishap
{
    None,
    Stopped,
    WorkerOff,
    OlderDatabase,
}

/// <summary>A change of a cluster, and what goes wrong around it.</summary>
/// <param name="Choice">Chooses among the values or nodes that the change can have.</param>
internal sealed record SequenceStep(SequenceChange Change, Mishap Mishap = Mishap.None, int Choice = 0)
{
    private const int Length = 6;

    /// <summary>Different changes, of which one is followed by an older database, and one or two have each of the other mishaps.</summary>
    public static IReadOnlyList<SequenceStep> Draw(int seed)
    {
        var random = new Random(seed);
        var changes = Enum.GetValues<SequenceChange>();
        Mishap[] mishaps =
        [
            Mishap.OlderDatabase,
            Mishap.Stopped,
            Mishap.WorkerOff,
            Mishap.None,
            Pick(Mishap.Stopped),
            Pick(Mishap.WorkerOff),
        ];
        random.Shuffle(changes);
        random.Shuffle(mishaps);
        return [.. changes.Take(Length).Zip(mishaps, (change, mishap) => new SequenceStep(change, mishap, random.Next(100)))];

        Mishap Pick(Mishap mishap) => random.Next(2) == 0 ? mishap : Mishap.None;
    }

    public override string ToString() => $"{Change} {Choice} {Mishap}";
}
