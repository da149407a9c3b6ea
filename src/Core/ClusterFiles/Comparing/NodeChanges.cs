using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>The changes of a running cluster's nodes that a file asks for.</summary>
internal sealed class NodeChanges
{
    public const string DeadMastersKey = "remove-dead-masters";

    private readonly Cluster _cluster;
    private readonly DrainOptions _drain;
    private readonly List<(FileHost Entry, ClusterMember Member)> _staying;
    private readonly List<ClusterMember> _leaving;
    private readonly List<ClusterMember> _off;

    public NodeChanges(ClusterFile file, Cluster cluster, IReadOnlyList<FileHost> hosts, ApplyRequest request)
    {
        (_cluster, _drain) = (cluster, new(request.DrainMinutes ?? new DrainOptions().Minutes));
        _staying = [.. hosts.Join(cluster.Spec.Members, h => h.Host?.Id, m => m.HostId, (h, m) => (h, m))];
        Joining = [.. hosts.Except(_staying.Select(s => s.Entry))];
        var unlisted = cluster.Spec.Members.Except(_staying.Select(s => s.Member)).ToList();
        _leaving = unlisted.FindAll(m => request.Prune && (m.Role == NodeRole.ControlPlane || file.Spec.Workers is not null));
        var kept = unlisted.Except(_leaving).Select(m => m.HostName).ToList();
        Note =
            kept.Count == 0 ? null
            : request.Prune ? ApplyMessages.WorkersNotListed(kept)
            : ApplyMessages.NotPruned(kept);

        // Hosts that have left are still known, so that the same request can be repeated.
        _off = [.. cluster.Spec.Members.IntersectBy(NamedHosts.All(request.PoweredOff, cluster, "poweredOff"), m => m.HostId)];
        List<FieldError> errors =
        [
            .. _off.Except(_leaving).Select(m => new FieldError("poweredOff", ClusterFileMessages.PoweredOffStays(m.HostName))),
        ];
        LeavingMembers.CheckDrain(_drain, errors);
        foreach (var (entry, member) in _staying)
        {
            if (entry.Role != member.Role)
            {
                errors.Add(file.At(entry.Path, ClusterFileMessages.RoleChanged(entry.Name)));
            }

            if (entry.NodeAddress is { } address && address != member.Address)
            {
                errors.Add(file.At($"{entry.Path}.nodeAddress", ClusterFileMessages.Immutable(member.Address)));
            }
        }

        InvalidInputException.ThrowIfAny(errors);
    }

    public IReadOnlyList<FileHost> Joining { get; }

    public Message? Note { get; }

    /// <summary>The members between the joins and the last removal, as far as they are known.</summary>
    public IReadOnlyList<ClusterMember> Members =>
        [
            .. _cluster.Spec.Members.Except(DeadMasters),
            .. Joining.Select(h => new ClusterMember(
                h.Host?.Id ?? Guid.Empty,
                h.Name,
                h.Host?.Facts is { } facts ? ClusterMember.NodeNameOf(facts) : h.Name,
                h.NodeAddress ?? h.Host?.Address ?? h.Wanted.Address,
                h.Role
            )),
        ];

    private List<ClusterMember> DeadMasters => _off.FindAll(m => m.Role == NodeRole.ControlPlane);

    public static string Line(FileHost host) =>
        $"{Line(host.Role, host.Name, host.NodeAddress ?? host.Host?.Address ?? host.Wanted.Address)} {host.Labels}".TrimEnd();

    public bool Leaves(ClusterMember member) => _leaving.Exists(m => m.HostId == member.HostId);

    public FileChange? RemoveDeadMasters() => Remove(DeadMastersKey, ApplyMessages.RemovePoweredOff, DeadMasters);

    public FileChange? RemoveOthers() => Remove("remove", DeploymentKind.RemoveNodes.Text(), [.. _leaving.Except(DeadMasters)]);

    public FileChange? Add()
    {
        var living = _cluster.Spec with { Members = [.. _cluster.Spec.Members.Except(DeadMasters)] };
        var request = FileHosts.Choose(new(living) { ClusterId = _cluster.Id }, Joining);
        return Joining.Count == 0
            ? null
            : new("add", DeploymentKind.AddNodes.Text(), FileChange.Lines([], Joining.Select(Line)))
            {
                Joining = request,
                Change = new AddNodes(_cluster.Id, request.MasterHostIds, request.WorkerHostIds)
                {
                    Addresses = request.Addresses,
                    Labels = request.Labels,
                },
            };
    }

    /// <summary>Nodes whose labels change in the same way share a change.</summary>
    public IEnumerable<FileChange> Label(bool workloadsOnMasters) =>
        from node in _staying
        where node.Entry.Labels is not null
        let before = NodeLabels.Words(node.Member.Labels)
        let wanted = NodeLabels.Change(null, node.Entry.Labels!)
        // The removal of the masters' taint is a word too. Without a word for that taint, the setting decides.
        let restored = NodeLabels.Read(node.Member.Labels).Where(l => l.IsRemoved).Select(l => l with { IsRemoved = workloadsOnMasters })
        let kept = NodeLabels.Read(node.Member.Labels).Where(l => !workloadsOnMasters && l is { IsOfMasters: true, IsRemoved: false })
        let after = NodeLabels.Change(string.Join(' ', restored.Concat(kept)), wanted ?? "")
        let change = NodeLabels.Difference(before, after)
        where change != ""
        let lines = FileChange.Lines(
            Named(node.Member, before.Except(NodeLabels.Words(after))),
            Named(node.Member, NodeLabels.Words(after).Except(before))
        )
        group (node.Member.HostId, lines) by change into same
        select new FileChange($"label {same.Key}", DeploymentKind.ChangeNodeLabels.Text(), string.Concat(same.Select(n => n.lines)))
        {
            Change = new ChangeNodeLabels(_cluster.Id, [.. same.Select(n => n.HostId)], same.Key),
        };

    private FileChange? Remove(string key, Message title, List<ClusterMember> members) =>
        members.Count == 0
            ? null
            : new(key, title, FileChange.Lines(members.Select(m => Line(m.Role, m.HostName, m.Address)), []))
            {
                Change = new RemoveNodes(
                    _cluster.Id,
                    [.. members.Where(m => m.Role == NodeRole.ControlPlane).Select(m => m.HostId)],
                    [.. members.Where(m => m.Role == NodeRole.Worker).Select(m => m.HostId)],
                    [.. members.Intersect(_off).Select(m => m.HostId)],
                    _drain
                ),
            };

    private static IEnumerable<string> Named(ClusterMember node, IEnumerable<string> labels) => labels.Select(l => $"{node.HostName}: {l}");

    private static string Line(NodeRole role, string name, string address) =>
        $"{(role == NodeRole.Worker ? "worker" : "master")}: {name} ({address})";
}
