namespace ClusterPanel.Core.Preflight;

/// <summary>The results of a host.</summary>
/// <param name="HostId">ID of the host.</param>
/// <param name="HostName">Name of the host in the inventory.</param>
/// <param name="Results">One result for each check, in the order of the report's titles.</param>
public sealed record PreflightRow(Guid HostId, string HostName, IReadOnlyList<CheckResult> Results)
{
    /// <summary>Titles of the checks for which the panel has fixed the host. These fixes can be undone.</summary>
    public IReadOnlyList<Message> Fixes { get; init; } = [];
}
