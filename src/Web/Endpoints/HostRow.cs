using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Endpoints;

/// <summary>A host with its credential and cluster, as the hosts page and its export show it.</summary>
public sealed record HostRow(Host Host, Credential? Credential, Cluster? Cluster)
{
    public string? User => Host.User ?? Credential?.User;

    public static IReadOnlyList<HostRow> Of(
        IReadOnlyList<Host> hosts,
        IReadOnlyList<Credential> credentials,
        IReadOnlyList<Cluster> clusters
    )
    {
        var credentialOf = credentials.ToDictionary(c => c.Id);
        var clusterOf = Cluster.ByHost(clusters);
        return [.. hosts.Select(h => new HostRow(h, credentialOf.GetValueOrDefault(h.CredentialId), clusterOf.GetValueOrDefault(h.Id)))];
    }
}
