using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Api.Changes;

internal sealed class RestoreApi : ChangeApi
{
    /// <summary>A restore of one of the cluster's backups.</summary>
    /// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
    /// <param name="Name">Name of the cluster, to confirm the restore.</param>
    /// <param name="Backup">ID of the backup.</param>
    /// <param name="Masters">Hosts that replace all masters, by ID, name, address or range. Default: the restore is in place.</param>
    /// <param name="Addresses">IPv4 address that other nodes use, by host.</param>
    /// <param name="AcceptedWarnings">As for adding nodes: with this list, the panel first runs preflight on the new masters.</param>
    /// <param name="Accept">Names of accepted risks, such as take-over if another panel has managed the nodes. Also in the dry run.</param>
    internal sealed record Restore(
        string? PlanHash,
        string? Name,
        Guid? Backup,
        IReadOnlyList<string>? Masters,
        IReadOnlyDictionary<string, string>? Addresses,
        IReadOnlyList<string>? AcceptedWarnings,
        IReadOnlyList<string>? Accept
    ) : INodesDefinition
    {
        IReadOnlyList<string>? INodesDefinition.Workers => null;

        IReadOnlyDictionary<string, IReadOnlyList<string>>? INodesDefinition.Labels => null;
    }

    public override void Map(RouteGroupBuilder group)
    {
        var restore = group.MapGroup("/restore").WithMetadata(new NeedsRole(Core.Access.Role.Administrator));
        restore.MapPost("", RestoreAsync).WithSummary("Restore a backup, in place or onto new masters");
        restore.MapPost("/preflight", PreflightAsync).WithSummary("Run preflight checks on the new masters of a restore");
    }

    private static async Task<PlanOrDeployment> RestoreAsync(
        Guid id,
        Restore body,
        bool? dryRun,
        ClusterService clusters,
        ClusterChangeService changes,
        ClusterResolver resolver,
        BackupService backups,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        if (dryRun != true && body.Name != cluster.Name)
        {
            throw new InvalidInputException("name", ApiMessages.ConfirmationMissing(cluster.Name));
        }

        var masters = await MastersAsync(cluster, body, resolver, backups, cancellationToken);
        var change = new RestoreCluster(id, body.Backup!.Value)
        {
            MasterHostIds = masters.MasterHostIds,
            Addresses = masters.Addresses,
            Accepted = body.Accept ?? [],
        };
        var accepted = masters.MasterHostIds.Count > 0 ? body.AcceptedWarnings : null;
        return await JoinAsync(change, masters, body.PlanHash, accepted, dryRun, changes, resolver, cancellationToken);
    }

    private static async Task<PreflightReport> PreflightAsync(
        Guid id,
        Restore body,
        ClusterService clusters,
        ClusterResolver resolver,
        BackupService backups,
        CancellationToken cancellationToken
    )
    {
        var masters = await MastersAsync(
            await ClustersApi.RequireAsync(id, clusters, cancellationToken),
            body,
            resolver,
            backups,
            cancellationToken
        );
        return PreflightReport.Of(await resolver.CheckAsync(masters, cancellationToken));
    }

    private static async Task<ClusterRequest> MastersAsync(
        Cluster cluster,
        Restore body,
        ClusterResolver resolver,
        BackupService backups,
        CancellationToken cancellationToken
    )
    {
        var backup = (await backups.ListAsync(null, cancellationToken)).FirstOrDefault(b => b.Id == body.Backup)
            ?? throw new InvalidInputException("backup", ApiMessages.BackupUnknown);
        return await resolver.ResolveAsync(ClusterResolver.WithoutMasters(cluster, backup), body, cancellationToken);
    }
}
