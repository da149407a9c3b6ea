using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>The results of a host.</summary>
/// <param name="HostId">ID of the host.</param>
/// <param name="HostName">Name of the host in the inventory.</param>
/// <param name="Findings">One for each check, in the order of <see cref="PreflightChecks.All"/>.</param>
public sealed record PreflightRow(Guid HostId, string HostName, IReadOnlyList<Finding> Findings)
{
    /// <summary>The checks for which the panel has fixed the host. These fixes can be undone.</summary>
    public IReadOnlyList<Check> Fixed { get; init; } = [];

    /// <summary>The finding of the check with this key.</summary>
    public Finding this[string key] => Findings.First(f => f.Check.Key == key);
}
