using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>The floating IP of a cluster's API.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="FloatingIp">A free IPv4 address in the masters' subnet. An empty text removes it.</param>
internal sealed record NewFloatingIp(string? PlanHash, string? FloatingIp) : IChangeBody;

internal sealed class ChangeFloatingIpApi() : ChangeApi<NewFloatingIp>("/floating-ip", "Set, change or remove the floating IP of the API")
{
    public static string? Address(string field, string? given) =>
        given switch
        {
            null => throw new InvalidInputException(field, ApiMessages.AddressMissing(field)),
            "" => null,
            _ => given,
        };

    protected override ClusterChange Change(Cluster cluster, NewFloatingIp body) =>
        new ChangeFloatingIp(cluster.Id, Address("floatingIp", body.FloatingIp));
}
