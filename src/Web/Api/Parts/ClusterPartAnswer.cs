using ClusterPanel.Core.Changes;

namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A program or add-on of a cluster.</summary>
/// <param name="Name">Its name, such as runc.</param>
/// <param name="Running">Each version that runs.</param>
/// <param name="Offered">The package's version. Null if the package lacks the part, or does not state its version.</param>
/// <param name="IsOutdated">True if the package has a newer version than one that the panel has installed.</param>
internal sealed record ClusterPartAnswer(string Name, IReadOnlyList<RunningVersionAnswer> Running, string? Offered, bool IsOutdated)
{
    public static ClusterPartAnswer Of(ClusterPart part) =>
        new(
            part.Name,
            [.. part.Running.Select(r => new RunningVersionAnswer(r.Version, r.Nodes, r.IsOwners))],
            part.Offered,
            part.State == PartState.Outdated
        );
}

/// <summary>A version of a part.</summary>
/// <param name="Version">The version, or ? if its program does not print one.</param>
/// <param name="Nodes">The nodes that have it. Empty for a part of the whole cluster.</param>
/// <param name="IsOwn">True if the panel has not installed it, and therefore does not update it.</param>
internal sealed record RunningVersionAnswer(string Version, IReadOnlyList<string> Nodes, bool IsOwn);
