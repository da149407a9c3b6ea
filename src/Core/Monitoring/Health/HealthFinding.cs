using System.Text.Json.Serialization;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Monitoring;

/// <summary>A cause of trouble in a cluster.</summary>
/// <param name="Key">Stays the same while the cause lasts, even if the text changes. Unique within a report.</param>
/// <param name="Level">The health that it leads to. With <see cref="HealthLevel.Healthy"/>, it is only worth knowing.</param>
/// <param name="Text">One line: what is wrong, and why.</param>
public sealed record HealthFinding(string Key, HealthLevel Level, Message Text)
{
    /// <summary>The key of the finding about certificates that end soon, or have ended.</summary>
    public const string CertificatesKey = "certificates";

    /// <summary>The key of the finding about a change that has stopped halfway.</summary>
    public const string DeploymentKey = "deployment";

    /// <summary>The key of the note about a version of Kubernetes that gets no more patches.</summary>
    public const string VersionKey = "version";

    /// <summary>The key of the note about Secrets that etcd has in plain text.</summary>
    public const string PlainSecretsKey = "secrets/plain";

    /// <summary>The key of the note about nodes that a deployment restarts.</summary>
    public const string WorkKey = "work";

    /// <summary>The key of the note that the API is unavailable during such a restart.</summary>
    public const string PlannedOutageKey = "work/outage";

    /// <summary>True if the only trouble is an API that a deployment has taken down on purpose.</summary>
    public static bool IsPlannedOutage(HealthLevel? level, IEnumerable<HealthFinding> findings) =>
        level == HealthLevel.Healthy && findings.Any(f => f.Key == PlannedOutageKey);

    /// <summary>False for the notes that only inform: of a deployment's restarts, of the version's age, and of plain Secrets.</summary>
    [JsonIgnore]
    public bool IsProblem => Key is not (WorkKey or VersionKey or PlainSecretsKey);

    /// <summary>The action that helps, or null if the panel has none.</summary>
    public Remedy? Remedy { get; init; }

    /// <summary>The host that it is about, or null.</summary>
    public Guid? HostId { get; init; }

    /// <summary>All nodes that it is about, or that run the failing part, if they are more than that host.</summary>
    internal IReadOnlyList<ClusterMember> Nodes { get; init; } = [];

    /// <summary>True if that host is dead, or is a master whose API server or etcd fails.</summary>
    public bool IsHostLost { get; init; }

    /// <summary>The deployment that it is about, or null.</summary>
    public Guid? DeploymentId { get; init; }
}
