namespace ClusterPanel.Core.Monitoring;

/// <summary>What one judgement passes on to the next.</summary>
internal sealed class HealthMemory
{
    /// <summary>Since when each finding lowers the health, by key.</summary>
    public Dictionary<string, DateTimeOffset> Alarms { get; } = [];

    /// <summary>The keys of those alarms that have included configuration drift, which only SSH can read.</summary>
    public HashSet<string> Drifted { get; } = [];

    /// <summary>The keys of those alarms that have outlasted a failed repair.</summary>
    public HashSet<string> Unrepaired { get; } = [];

    /// <summary>Since when the readings show each trouble that counts only if it lasts, by key.</summary>
    public Dictionary<string, DateTimeOffset> Suspicions { get; } = [];

    /// <summary>When a deployment was last seen waiting or stopped.</summary>
    public (Guid Deployment, DateTimeOffset At) Pause { get; set; }

    /// <summary>The last work on each host. The next deployment can begin before a node has recovered from it.</summary>
    public Dictionary<Guid, PlannedWork> Work { get; } = [];
}
