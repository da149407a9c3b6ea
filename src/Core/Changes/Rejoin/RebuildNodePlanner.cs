using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class RebuildNodePlanner(PlannerServices services) : ChangePlanner<RebuildNode>(DeploymentKind.RebuildNode, "node.rebuild")
{
    protected override void Validate(Cluster cluster, RebuildNode change)
    {
        if (cluster.Spec.Members.All(m => m.HostId != change.HostId))
        {
            throw new InvalidInputException("host", ChangesMessages.ChosenHostNotMember);
        }

        var errors = new List<FieldError>();
        LeavingMembers.CheckDrain(change.Drain, errors);
        if (change.Address is { } chosen && !Ipv4Networks.IsIPv4(chosen))
        {
            errors.Add(new("address", RepairMessages.AddressInvalid));
        }

        InvalidInputException.ThrowIfAny(errors);
        cluster.ThrowUnlessReady();
    }

    protected override async Task<Plan> PlanAsync(Cluster cluster, RebuildNode change, CancellationToken cancellationToken)
    {
        var old = cluster.Spec.Members.First(m => m.HostId == change.HostId);
        await CheckQuorumAsync(cluster.Spec, old, cancellationToken);

        var spec = await services.Running.ReadSpecAsync(cluster, cancellationToken);
        var node = old with { Address = await ChooseAddressAsync(spec, old, change.Address, cancellationToken) };
        // Once the host is clean, it is too late to find that the package is for another architecture or runtime.
        var fitting = await services.Joining.FittingPackagesAsync(spec, cancellationToken);
        var package = fitting.FirstOrDefault(p => p.Obstacle is null)
            ?? throw new InvalidInputException([ClusterSpecBuilder.NoPackage(spec)]);
        var state = await services.Running.ReadStateAsync(cluster, cancellationToken);
        RunningCluster.ThrowIfUpgrading(cluster, spec, [old], state);
        var isReady = state.Nodes.Any(n => n.Name == old.NodeName && n.Ready == true) && node.Address == old.Address;
        var edits = await services.KeepEditsAsync(change, spec, spec.Members, old, cancellationToken);
        var members = edits.Spec.Members.Select(m => m.HostId == node.HostId ? node : m);
        var input = new PlanInput(cluster.Id, edits.Spec with { Members = [.. members], PackageId = package.Id }, package);
        var (withRoom, unread) = await new RejoinCheck(services.Members, input).RunAsync([node], change, cancellationToken);
        await ThrowIfPathMissingAsync(input.Spec, node, cancellationToken);
        var lost = await new StoredRequests(services.Deployments, cluster.Id).FindLostLabelsAsync(old.HostId, cancellationToken);
        var present = await services.Running.ReadLabelsAsync(cluster, old, cancellationToken);
        var labels = Labels(old, [.. present, .. lost]);
        var tester = await services.HasFailedTestAsync(cluster.Id, cancellationToken) ? state.RespondingMaster(input.Spec) : null;
        return RebuildNodePlan.Build(input, old, labels, isReady ? change.Drain : null, withRoom.Count > 0, edits, tester) with
        {
            Warning = ChangesMessages.Together(
                node.Address == old.Address ? null : RepairMessages.NewAddress(old.NodeName, old.Address, node.Address),
                isReady ? null : RepairMessages.NotDrained(old.NodeName),
                await services.Joining.WarningAsync(cluster, input, cancellationToken),
                unread,
                edits.Notice
            ),
        };
    }

    // Includes the labels and taints that somebody has set with kubectl, because they are deleted with the Node.
    private static string? Labels(ClusterMember node, IEnumerable<string> present)
    {
        var chosen = NodeLabels.Read(node.Labels);
        var own = present.Select(NodeLabel.Parse).OfType<NodeLabel>().Where(l => !l.IsOfKubernetes && !l.IsOfMasters);
        var all = own.Concat(chosen).DistinctBy(l => l.Name).Select(l => l.ToString()).Order(StringComparer.Ordinal);
        var text = string.Join(' ', all);
        return text.Length > 0 ? text : null;
    }

    private async Task ThrowIfPathMissingAsync(ClusterSpec spec, ClusterMember node, CancellationToken cancellationToken)
    {
        var needed = new[] { node }.Masters().ToDictionary(m => m, m => ComponentPaths.NeededWithVolumes(spec, spec.Version, m).ToList());
        var missing = await NewPaths.FindMissingAsync(needed, services.Members, cancellationToken);
        if (missing.Count > 0)
        {
            var why = PreflightMessages.MountedPathsMissing([.. missing.Select(m => m.Path)]);
            throw new ConflictException(RejoinMessages.CannotJoin(node.NodeName, why));
        }
    }

    private async Task CheckQuorumAsync(ClusterSpec spec, ClusterMember old, CancellationToken cancellationToken)
    {
        if (old.Role == NodeRole.Worker)
        {
            return;
        }

        if (spec.ControlPlane.Count() == 1)
        {
            throw new InvalidInputException("host", RepairMessages.OnlyMaster);
        }

        var members = await services.Health.ReadEtcdAsync(spec, cancellationToken);
        if (EtcdQuorum.WhyLost(members) is { } lost)
        {
            throw new InvalidInputException("host", RepairMessages.WithoutQuorum(lost));
        }

        LeavingMembers.CheckQuorum(members, spec, [old], "host");
        var own = EtcdQuorum.Leaving(members, old, spec.ControlPlane);
        if (members.Any(m => m != own && !m.Healthy) && EtcdQuorum.WhyNotAdd([.. members.Where(m => m != own)]) is { } why)
        {
            throw new InvalidInputException("host", ChangesMessages.MasterNotAddable(why));
        }
    }

    // The connection proves that the host at a new address has the approved key.
    private async Task<string> ChooseAddressAsync(ClusterSpec spec, ClusterMember old, string? chosen, CancellationToken cancellationToken)
    {
        var (_, address, error) = (await services.Members.ReadAllAsync([old], ChooseAsync, cancellationToken))[0];
        return address ?? throw new InvalidInputException("host", HealthMessages.HostUnreachable(old, error!.Reason));

        async Task<string> ChooseAsync(ClusterMember node, IHostSession session)
        {
            var read = new HostCommand(MonitoringMessages.ReadNodeState, NodeAddressPart.ListOthers(node), TimeSpan.FromSeconds(30));
            var output = (await session.RunAsync(read, cancellationToken)).Output;
            var others = HostAnswer.Read(node.HostName, MonitoringMessages.NodeAnswer, output, NodeAddressPart.ParseOthers);
            var free = others.Count == 0 ? [node.Address] : others.Except(spec.Members.Select(m => m.Address)).ToList();
            var wanted = chosen ?? (free is [var only] ? only : session.Host.Address);
            if (!free.Contains(wanted))
            {
                throw new InvalidInputException("address", RepairMessages.ChooseAddress(free));
            }

            return wanted;
        }
    }
}
