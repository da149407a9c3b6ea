using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>The floating IP of a cluster's gateway.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="GatewayIp">A free IPv4 address in the subnet of the nodes that run workloads. An empty text removes it.</param>
internal sealed record NewGatewayIp(string? PlanHash, string? GatewayIp) : IChangeBody;

internal sealed class ChangeGatewayIpApi() : ChangeApi<NewGatewayIp>("/gateway-ip", "Set, change or remove the floating IP of the gateway")
{
    protected override ClusterChange Change(Cluster cluster, NewGatewayIp body) =>
        new ChangeFloatingIp(cluster.Id, ChangeFloatingIpApi.Address("gatewayIp", body.GatewayIp), OfGateway: true);
}
