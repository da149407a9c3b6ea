using ClusterPanel.Core.Changes;
using ClusterPanel.Web.Api.Changes;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace ClusterPanel.Web.Api;

/// <summary>Clusters that another tool has made.</summary>
internal static class AdoptionsApi
{
    public static void Map(RouteGroupBuilder group)
    {
        group.MapPost("", AdoptAsync).WithSummary("Adopt a cluster, which is then backed up daily; with dryRun=true, only report on it");
        group.MapPost("/hosts", AddHostsAsync).WithSummary("Add the hosts that a report misses, and read their host keys");
    }

    private static async Task<Results<Ok<AdoptionAnswer>, Created<ClusterAnswer>>> AdoptAsync(
        AdoptionBody body,
        bool? dryRun,
        AdoptionService adoptions,
        Core.Hosts.HostService hosts,
        CancellationToken cancellationToken
    )
    {
        var ids = NamedHosts.Find(SettingsBody.WithoutNull("hosts", body.Hosts), await hosts.ListAsync(cancellationToken), "hosts");
        if (dryRun == true)
        {
            return TypedResults.Ok(AdoptionAnswer.Of(await adoptions.ReadAsync(ids, cancellationToken)));
        }

        var cluster = await adoptions.AdoptAsync(body.Name, ids, cancellationToken);
        return TypedResults.Created($"{ApiRoutes.Root}/clusters/{cluster.Id}", cluster.ToContract(Core.Monitoring.ClusterView.Nothing));
    }

    private static async Task<IReadOnlyList<HostAnswer>> AddHostsAsync(
        AdoptionHostsBody body,
        AdoptionService adoptions,
        CancellationToken cancellationToken
    )
    {
        var addresses = SettingsBody.WithoutNull("addresses", body.Addresses) ?? [];
        return [.. (await adoptions.AddHostsAsync(body.HostId ?? Guid.Empty, addresses, cancellationToken)).Select(HostAnswer.Of)];
    }
}
