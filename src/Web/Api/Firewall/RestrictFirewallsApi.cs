using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>The restriction of the nodes' firewalls.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="Accept">Names of the risks to accept.</param>
internal sealed record RestrictFirewallsBody(string? PlanHash, IReadOnlyList<string>? Accept) : IChangeBody;

internal sealed class RestrictFirewallsApi()
    : ChangeApi<RestrictFirewallsBody>(
        "/firewalls/restrict",
        "Let only members reach etcd, kubelet and pods, where the panel's rules admit everybody"
    )
{
    protected override ClusterChange Change(Cluster cluster, RestrictFirewallsBody body) =>
        new RestrictFirewalls(cluster.Id) { Accepted = body.Accept ?? [] };
}
