using ClusterPanel.Core.Changes;

namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A program or add-on of a cluster.</summary>
/// <param name="Name">Its name, such as runc.</param>
/// <param name="Running">Each version that runs.</param>
/// <param name="Offered">The package's version. Null if the package lacks the part, or does not state its version.</param>
/// <param name="IsOutdated">True if the package has a newer version than one that the panel has installed.</param>
/// <param name="Newest">The newest version that the panel has seen. Null for a part whose version the builder does not choose.</param>
/// <param name="NewestAsOf">The day on which a look-up found it, or a package with it was registered. Otherwise null.</param>
/// <param name="NeedsNewerPackage">True if a version that the panel has installed is older than newest, and the package's is too.</param>
/// <param name="Verdict">The result of both comparisons, for people.</param>
/// <param name="Kind">Kubernetes, Runtime, Docker, PodNetwork or AddOn.</param>
internal sealed record ClusterPartAnswer(
    string Name,
    IReadOnlyList<RunningVersionAnswer> Running,
    string? Offered,
    bool IsOutdated,
    string? Newest = null,
    DateOnly? NewestAsOf = null,
    bool NeedsNewerPackage = false,
    string? Verdict = null,
    string? Kind = null
)
{
    public static ClusterPartAnswer Of(ClusterPart part) =>
        new(
            part.Name,
            [.. part.Running.Select(r => new RunningVersionAnswer(r.Version, r.Nodes, r.IsOwners))],
            part.Offered,
            part.State == PartState.Outdated,
            part.Newest,
            part.NewestSeenAt is { } seen ? DateOnly.FromDateTime(seen.UtcDateTime) : null,
            part.NeedsNewerPackage,
            part.Verdict?.English,
            part.Kind.ToString()
        );
}

/// <summary>A version of a part.</summary>
/// <param name="Version">The version, or ? if its program does not print one.</param>
/// <param name="Nodes">The nodes that have it. Empty for a part of the whole cluster.</param>
/// <param name="IsOwn">True if the panel has not installed it, and therefore does not update it.</param>
internal sealed record RunningVersionAnswer(string Version, IReadOnlyList<string> Nodes, bool IsOwn);
