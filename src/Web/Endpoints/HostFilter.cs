using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Endpoints;

/// <summary>The filters of the hosts page, as they are in its address. Null and empty texts select all hosts.</summary>
/// <param name="Search">Words that must all occur in a host's row.</param>
/// <param name="State">Name of a <see cref="HostCondition"/>.</param>
/// <param name="Cluster">ID of a cluster, or <see cref="NoCluster"/>.</param>
/// <param name="Credential">ID of a credential.</param>
/// <param name="Label">A label.</param>
public sealed record HostFilter(string? Search, string? State, string? Cluster, string? Credential, string? Label)
{
    /// <summary>Selects hosts that are in no cluster.</summary>
    public const string NoCluster = "none";

    public bool Matches(HostRow row) =>
        Is(State, row.Host.Condition)
        && (row.Cluster is { } cluster ? Is(Cluster, cluster.Id) : Is(Cluster, NoCluster))
        && Is(Credential, row.Host.CredentialId)
        && (string.IsNullOrEmpty(Label) || HostLabels.Read(row.Host.Labels).Contains(Label, StringComparer.OrdinalIgnoreCase))
        && (Search ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries).All(word => Contains(row, word));

    private static bool Is<T>(string? wanted, T value) =>
        string.IsNullOrEmpty(wanted) || wanted.Equals($"{value}", StringComparison.OrdinalIgnoreCase);

    private static bool Contains(HostRow row, string word) =>
        new[]
        {
            row.Host.Name,
            Core.ShownNames.Current.Of(row.Host.Name),
            row.Host.Endpoint,
            row.User,
            row.Credential?.Name,
            row.Cluster?.Name,
            row.Host.Facts?.HostName,
            row.Host.Facts?.OperatingSystem,
            row.Host.Facts?.Architecture,
            row.Host.Labels,
            row.Host.LastError?.English,
        }.Any(v => v?.Contains(word, StringComparison.OrdinalIgnoreCase) == true);
}
