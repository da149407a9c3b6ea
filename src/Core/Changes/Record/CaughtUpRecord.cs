using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;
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

    /// <summary>The plan's sentences about what was newer than the record, and what is disputed.</summary>
    public IReadOnlyList<Message> Notices { get; init; } = [];

    /// <summary>The addresses for which the nodes prove neither the record nor another value. A repair leaves them.</summary>
    public IReadOnlyList<SharedIp> DisputedAddresses { get; init; } = [];

    /// <summary>Like <see cref="DisputedAddresses"/>, for the owner's images.</summary>
    public bool HasDisputedImages { get; init; }

    /// <summary>Like <see cref="DisputedAddresses"/>, for the hardening, the audit log and the encryption.</summary>
    public bool HasDisputedFlags { get; init; }

    /// <summary>The nodes with registries or a proxy that are newer than <see cref="Spec"/>, and that it cannot take over.</summary>
    public Dictionary<PullSetting, List<ClusterMember>> Ahead { get; init; } = [];

    public Witnesses Masters => Among(Spec.ControlPlane);

    // In a restore and in a recovery of etcd, the masters that respond are all that the cluster still has.
    private bool SilentMastersLeave { get; init; }

    /// <summary>Asks the <see cref="FirstNodes"/>, and the nodes that are to be repaired.</summary>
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

        var state = services.Running.FindStateAsync(cluster, cancellationToken);
        var repaired = spec.Members.IntersectBy((change as RepairNodes)?.HostIds ?? [], m => m.HostId);
        var record = new CaughtUpRecord(spec, spec)
        {
            Nodes = await ReadNodesAsync(services, spec, FirstNodes(spec).Union(repaired), cancellationToken),
            SilentMastersLeave = change is RestoreCluster or RecoverEtcd,
        };
        var requests = new StoredRequests(services.Deployments, cluster.Id);
        record = await new NewerMembers(services, cluster.Id, requests).AddAsync(record, await state, cancellationToken);
        var added = await ReadNodesAsync(services, record.Spec, FirstNodes(record.Spec).Except(spec.Members), cancellationToken);
        record = record with { Nodes = [.. record.Nodes, .. added] };
        record = await new NewerImages(services, requests).AddAsync(record, cancellationToken);
        record = await new NewerAddresses(requests).AddAsync(record, cancellationToken);
        record = await new NewerPullSettings(services, cluster.Id, requests).AddAsync(record, change is ChangeSettings, cancellationToken);
        return await new NewerFlags(services, cluster.Id, requests).AddAsync(record, change is RestoreCluster, cancellationToken);
    }

    /// <summary>The nodes that every change reaches first.</summary>
    public static IEnumerable<ClusterMember> FirstNodes(ClusterSpec spec) =>
        spec.ControlPlane.Concat(spec.Workers.Take(SharedIp.MaxWorkers));

    public Witnesses Among(IEnumerable<ClusterMember> members)
    {
        var all = members.ToList();
        var responding = Nodes.IntersectBy(all.Select(m => m.HostId), n => n.Node.HostId).ToList();
        var leaving = SilentMastersLeave ? all.Masters().Count(m => responding.TrueForAll(n => n.Node.HostId != m.HostId)) : 0;
        return new(responding, all.Count - leaving);
    }

    public CaughtUpRecord Noting(Message notice) => this with { Notices = [.. Notices, notice] };

    public CaughtUpRecord Taking(ClusterSpec newer, Message notice) => Noting(notice) with { Spec = newer };

    // True if the deployment stores a spec, in the record or in a backup, for nodes that stay in the cluster.
    private static bool StoresSpec(DeploymentKind kind) =>
        kind == DeploymentKind.BackUp
        || (kind.SupersedesStopped() && kind is not (DeploymentKind.ResetCluster or DeploymentKind.CleanHosts));

    private static async Task<IReadOnlyList<InstalledOnNode>> ReadNodesAsync(
        PlannerServices services,
        ClusterSpec spec,
        IEnumerable<ClusterMember> nodes,
        CancellationToken cancellationToken
    )
    {
        var read = await services.Members.RunAsync<InstalledOnNode[]>(
            nodes,
            InstalledMessages.Read,
            _ => InstalledOnNode.Script,
            (node, result) => Parse(spec, node, result) is { } installed ? [installed] : [],
            cancellationToken
        );
        return [.. read.SelectMany(r => r.Answer ?? [])];
    }

    private static InstalledOnNode? Parse(ClusterSpec spec, ClusterMember node, CommandResult result) =>
        HostAnswer.Read(node.HostName, InstalledMessages.Read, result.Output, text =>
            InstalledOnNode.Parse(spec, node, HostAnswer.Lines(text))
        );
}
