namespace ClusterPanel.Core.Changes;

/// <summary>A program or add-on of a cluster, with its running versions and that of a package.</summary>
/// <param name="Kind">Which change updates it.</param>
/// <param name="Name">Its name, such as <c>runc</c>.</param>
/// <param name="Running">Each version that runs. Empty if none does, or none could be read.</param>
/// <param name="Offered">The package's version. Null if the package lacks the part, or does not state its version.</param>
public sealed record ClusterPart(ClusterPartKind Kind, string Name, IReadOnlyList<RunningVersion> Running, string? Offered)
{
    /// <summary>The newest version that the panel has seen. Null for a part whose version the builder does not choose.</summary>
    public string? Newest { get; init; }

    /// <inheritdoc cref="Builds.SeenVersion.At"/>
    public DateTimeOffset? NewestSeenAt { get; init; }

    /// <summary>The result of both comparisons, for people.</summary>
    public Message? Verdict { get; init; }

    /// <summary>True if the panel has installed an older version than <see cref="Newest"/>, and the package does not have that.</summary>
    public bool NeedsNewerPackage =>
        PartVersion.Number(Newest) is { } newest
        && Running.Any(r => !r.IsOwners && PartVersion.Number(r.Version) is { } running && running < newest)
        && (PartVersion.Number(Offered) is not { } offered || offered < newest);

    /// <summary>The most important of the comparisons between the package and what runs.</summary>
    public PartState State => Running.Select(Compare).DefaultIfEmpty(PartState.Absent).Min();

    /// <summary>The running versions that an update replaces, or may replace.</summary>
    public IEnumerable<RunningVersion> Replaced(bool allowsDowngrade) =>
        Running.Where(r =>
            Compare(r) switch
            {
                PartState.Outdated => true,
                PartState.Newer => allowsDowngrade,
                // Each node compares the versions of its runtime's programs during the update.
                PartState.Unknown => Kind == ClusterPartKind.Runtime,
                _ => false,
            }
        );

    private PartState Compare(RunningVersion running)
    {
        if (running.IsOwners)
        {
            return PartState.Owners;
        }

        if (Offered == running.Version)
        {
            return PartState.Current;
        }

        var old = PartVersion.Number(running.Version);
        var offered = PartVersion.Number(Offered);
        if (old is null || offered is null)
        {
            return PartState.Unknown;
        }

        if (old > offered)
        {
            return PartState.Newer;
        }

        return old < offered ? PartState.Outdated : PartState.Current;
    }
}

/// <summary>A version of a part.</summary>
/// <param name="Version">The version, or <c>?</c> if its program does not print one.</param>
/// <param name="Nodes">The names of the nodes that have it. Empty for a part of the whole cluster.</param>
/// <param name="IsOwners">True if the panel has not installed it.</param>
public sealed record RunningVersion(string Version, IReadOnlyList<string> Nodes, bool IsOwners = false);

/// <summary>What a part belongs to.</summary>
public enum ClusterPartKind
{
    /// <summary>Kubernetes and etcd, which only an upgrade changes.</summary>
    Kubernetes,

    /// <summary>containerd, runc and the CNI plugins.</summary>
    Runtime,

    /// <summary>Docker, which the panel replaces with containerd instead of updating it.</summary>
    Docker,

    /// <summary>The pod network.</summary>
    PodNetwork,

    /// <summary>An add-on.</summary>
    AddOn,
}

/// <summary>How a running part compares with that of a package, the most important first.</summary>
public enum PartState
{
    /// <summary>The package's version is newer.</summary>
    Outdated,

    /// <summary>The running version or the package's is not known.</summary>
    Unknown,

    /// <summary>The running version is newer.</summary>
    Newer,

    /// <summary>The owner has installed the part.</summary>
    Owners,

    /// <summary>The running part has the package's version.</summary>
    Current,

    /// <summary>The part does not run.</summary>
    Absent,
}
