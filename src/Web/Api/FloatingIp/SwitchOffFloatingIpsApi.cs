using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>Hosts that left a cluster without being cleaned.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="Hosts">IDs or names of the hosts.</param>
/// <param name="Accept">take-over if another panel has managed the hosts, which needs an Administrator. Also in the dry run.</param>
internal sealed record FormerHosts(string? PlanHash, IReadOnlyList<string>? Hosts, IReadOnlyList<string>? Accept) : IChangeBody;

internal sealed class SwitchOffFloatingIpsApi()
    : ChangeApi<FormerHosts>("/nodes/switch-off-ips", "Switch the floating IPs off on hosts that left without being cleaned")
{
    protected override ClusterChange Change(Cluster cluster, FormerHosts body) =>
        new SwitchOffFloatingIps(cluster.Id, NamedHosts.Left(body.Hosts, cluster, "hosts")) { Accepted = body.Accept ?? [] };
}
