using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>
/// A cluster's record with what its nodes have got since. The record changes only when a deployment succeeds, and a restored database or
/// an imported backup has an older one. Planners start from this, so that no plan rolls a node back.
/// </summary>
/// <param name="Recorded">The record as it is stored.</param>
/// <param name="Spec">The record with all that is newer.</param>
internal sealed record CaughtUpRecord(ClusterSpec Recorded, ClusterSpec Spec)
{
    /// <summary>The nodes that were asked, and have responded.</summary>
    public IReadOnlyList<InstalledOnNode> Nodes { get; init; } = [];

    /// <summary>The settings to which a change leads that only a part of the cluster has. Null if there is none.</summary>
    public ClusterSpec? Unfinished { get; init; }

    /// <summary>The plan's sentences about what was newer than the record.</summary>
    public IReadOnlyList<Message> Notices { get; init; } = [];

    /// <summary>Asks the masters and the first workers, which every change reaches first, and the nodes that are to be repaired.</summary>
    public static async Task<CaughtUpRecord> ReadAsync(
        PlannerServices services,
        Cluster cluster,
        ClusterChange change,
        DeploymentKind kind,
        CancellationToken cancellationToken
    )
    {
        var spec = cluster.Spec;
        if (!StoresSpec(kind) || cluster.Status != ClusterStatus.Ready || spec.Adopted is not null)
        {
            return new(spec, spec);
        }

        var repaired = spec.Members.IntersectBy((change as RepairNodes)?.HostIds ?? [], m => m.HostId);
        var state = services.Running.FindStateAsync(cluster, cancellationToken);
        var read = await services.Members.RunAsync<InstalledOnNode[]>(
            spec.ControlPlane.Concat(spec.Workers.Take(SharedIp.MaxWorkers)).Union(repaired),
            InstalledMessages.Read,
            _ => InstalledOnNode.Script,
            (node, result) => Parse(spec, node, result) is { } installed ? [installed] : [],
            cancellationToken
        );
        var record = new CaughtUpRecord(spec, spec) { Nodes = [.. read.SelectMany(r => r.Answer ?? [])] };
        var requests = new StoredRequests(services.Deployments, cluster.Id);
        record = await new NewerMembers(services, cluster.Id, requests).AddAsync(record, await state, cancellationToken);
        record = await NewerImages.AddAsync(record, requests, services, cancellationToken);
        record = await NewerAddresses.AddAsync(record, requests, cancellationToken);
        return await new NewerFlags(services, cluster.Id, requests).AddAsync(record, change is RestoreCluster, cancellationToken);
    }

    public CaughtUpRecord Taking(ClusterSpec newer, Message notice) => this with { Spec = newer, Notices = [.. Notices, notice] };

    // True if the deployment stores a spec, in the record or in a backup, for nodes that stay in the cluster.
    private static bool StoresSpec(DeploymentKind kind) =>
        kind == DeploymentKind.BackUp
        || (kind.SupersedesStopped() && kind is not (DeploymentKind.ResetCluster or DeploymentKind.CleanHosts));

    private static InstalledOnNode? Parse(ClusterSpec spec, ClusterMember node, CommandResult result) =>
        HostAnswer.Read(node.HostName, InstalledMessages.Read, result.Output, text =>
            InstalledOnNode.Parse(spec, node, HostAnswer.Lines(text))
        );
}
