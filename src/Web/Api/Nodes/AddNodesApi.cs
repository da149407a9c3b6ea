using ClusterPanel.Core.Changes;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Api.Changes;

internal sealed class AddNodesApi : ChangeApi
{
    /// <summary>Hosts to add, by ID, name, address or range.</summary>
    /// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
    /// <param name="Masters">Hosts that become masters, in join order.</param>
    /// <param name="Workers">Hosts that become workers.</param>
    /// <param name="Addresses">
    /// IPv4 address that other nodes use, by host. Default: the one that the panel connects to, if the host has it.
    /// </param>
    /// <param name="Labels">Labels and taints of the nodes, by host, as for kubectl: disk=ssd, gpu=true:NoSchedule.</param>
    /// <param name="AcceptedWarnings">
    /// warningCodes or warnings of preflight to accept. With this list, even an empty one, the panel runs the checks again, and starts
    /// only if none fails and there are no other warnings. Default: it does not run them.
    /// </param>
    /// <param name="Accept">Names of the risks that you accept, and IDs of the edits by hand that may be lost, also in dry runs.</param>
    internal sealed record Add(
        string? PlanHash,
        IReadOnlyList<string>? Masters,
        IReadOnlyList<string>? Workers,
        IReadOnlyDictionary<string, string>? Addresses,
        IReadOnlyDictionary<string, IReadOnlyList<string>>? Labels,
        IReadOnlyList<string>? AcceptedWarnings,
        IReadOnlyList<string>? Accept
    ) : INodesDefinition;

    public override void Map(RouteGroupBuilder group)
    {
        group.MapPost("/nodes", AddAsync).WithSummary("Add masters and workers");
        group
            .MapPost("/nodes/preflight", PreflightAsync)
            .WithSummary("Run preflight checks on hosts to add; to replace a master, send one host in masters");
    }

    private static async Task<PlanOrDeployment> AddAsync(
        Guid id,
        Add body,
        bool? dryRun,
        ClusterService clusters,
        ClusterChangeService changes,
        ClusterResolver resolver,
        CancellationToken cancellationToken
    )
    {
        var joining = await resolver.ResolveAsync(await ClustersApi.RequireAsync(id, clusters, cancellationToken), body, cancellationToken);
        var change = new AddNodes(id, joining.MasterHostIds, joining.WorkerHostIds)
        {
            Addresses = joining.Addresses,
            Labels = joining.Labels,
            Accepted = body.Accept ?? [],
        };
        return await JoinAsync(change, joining, body.PlanHash, body.AcceptedWarnings, dryRun, changes, resolver, cancellationToken);
    }

    private static async Task<PreflightReport> PreflightAsync(
        Guid id,
        Add body,
        ClusterService clusters,
        ClusterResolver resolver,
        CancellationToken cancellationToken
    )
    {
        var joining = await resolver.ResolveAsync(await ClustersApi.RequireAsync(id, clusters, cancellationToken), body, cancellationToken);
        return PreflightReport.Of(await resolver.CheckAsync(joining, cancellationToken));
    }
}
