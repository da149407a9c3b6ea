using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Checks hosts that will join a cluster.</summary>
internal sealed class JoiningMembers(RunningCluster running, MemberReader reader, IHostStore hosts, IPackageStore packages)
{
    /// <summary>Adds members to a cluster's spec and selects their package.</summary>
    /// <exception cref="InvalidInputException">A host cannot be a member.</exception>
    public async Task<PlanInput> ExtendAsync(
        Guid id,
        ClusterSpec spec,
        IEnumerable<Guid> masters,
        IEnumerable<Guid> workers,
        IReadOnlyDictionary<Guid, string> addresses,
        IReadOnlyDictionary<Guid, string> labels,
        CancellationToken cancellationToken
    )
    {
        var package = await PackageAsync(spec, cancellationToken);
        return new PlanInput(
            id,
            ClusterSpecBuilder.Extend(spec, masters, workers, await hosts.ListAsync(cancellationToken), package, addresses, labels),
            package
        );
    }

    /// <inheritdoc cref="PackageChoice.ChooseAsync"/>
    public Task<OfflinePackage?> PackageAsync(ClusterSpec spec, CancellationToken cancellationToken) =>
        packages.ChooseAsync(spec, hosts, cancellationToken);

    /// <summary>The packages from which the cluster's nodes could be installed, its own first.</summary>
    public async Task<IEnumerable<OfflinePackage>> FittingPackagesAsync(ClusterSpec spec, CancellationToken cancellationToken) =>
        (await packages.ListFittingAsync(spec, hosts, cancellationToken)).OfVersionOf(spec);

    /// <summary>The fitting package with this ID. Without an ID, the first that fits.</summary>
    /// <exception cref="InvalidInputException">The package does not fit, or cannot be used.</exception>
    public async Task<OfflinePackage> ChoosePackageAsync(ClusterSpec spec, Guid? id, CancellationToken cancellationToken)
    {
        var fitting = await FittingPackagesAsync(spec, cancellationToken);
        var package = fitting.FirstOrDefault(p => id is null || p.Id == id)
            ?? throw new InvalidInputException("packageId", AddOnMessages.PackageUnfit(spec));
        if (package.Obstacle is { } obstacle)
        {
            throw new InvalidInputException("packageId", obstacle);
        }

        return package;
    }

    /// <summary>A firewall's rules are written as a whole, and only the package knows the ports of the pod network.</summary>
    /// <exception cref="InvalidInputException">No such package is registered.</exception>
    public async Task<OfflinePackage> PackageForFirewallsAsync(ClusterSpec spec, CancellationToken cancellationToken) =>
        (await FittingPackagesAsync(spec, cancellationToken)).FirstOrDefault()
        ?? throw new InvalidInputException([ClusterSpecBuilder.NoPackage(spec)]);

    /// <summary>A warning if new nodes lack plugins or images of the pod network or of add-ons, or null.</summary>
    public async Task<Message?> WarningAsync(Cluster cluster, PlanInput input, CancellationToken cancellationToken)
    {
        var missing = await FindMissingImagesAsync(cluster, input, cancellationToken);
        return ChangesMessages.Together(
            PodNetworkRules.MissingPlugins(input.Spec, input.Package.Manifest),
            missing.Count == 0 ? null : PodNetworkMessages.ImagesMissingForJoin(missing),
            AddOnRules.MissingImages(input.Spec, input.Package)
        );
    }

    /// <summary>Refuses new members with the name or address of an existing Node, because they would take over that Node.</summary>
    /// <exception cref="InvalidInputException">A new member has such a name or address.</exception>
    public async Task CheckNodesAsync(
        Cluster cluster,
        ClusterSpec spec,
        IReadOnlyList<ClusterMember> added,
        CancellationToken cancellationToken
    )
    {
        var state = await running.ReadStateAsync(cluster, cancellationToken);
        RunningCluster.ThrowIfUpgrading(cluster, spec, added, state);
        var unmanaged = state.Nodes.Where(n => cluster.Spec.Members.All(m => m.NodeName != n.Name)).ToList();
        var errors = new List<FieldError>();
        foreach (var member in added)
        {
            var field = member.Role == NodeRole.ControlPlane ? "masters" : "workers";
            foreach (var node in unmanaged.Where(n => n.Name == member.NodeName || n.Address == member.Address))
            {
                var left = cluster.Spec.NotCleaned.FirstOrDefault(m => m.NodeName == node.Name);
                var why = left is null ? ChangesMessages.NodeNotManaged(member, node) : ChangesMessages.NodeReturned(member, node, left);
                errors.Add(new(field, why));
            }
        }

        InvalidInputException.ThrowIfAny(errors);
    }

    /// <summary>The images of the running pod network that a package lacks. Empty if the master cannot tell.</summary>
    public async Task<IReadOnlyList<string>> FindMissingImagesAsync(Cluster cluster, PlanInput input, CancellationToken cancellationToken)
    {
        var master = (await running.ReadStateAsync(cluster, cancellationToken)).RespondingMaster(cluster.Spec);
        var results = await reader.RunAsync(
            [master],
            PodNetworkMessages.ReadRunning,
            _ => RunningPodNetwork.Script,
            (_, result) =>
                HostAnswer
                    .Read(master.HostName, PodNetworkMessages.Running, result.Output, RunningPodNetwork.Parse)
                    .MissingIn(input)
                    .Select(result.Redactor.Clean)
                    .ToList(),
            cancellationToken
        );
        return results[0].Answer ?? [];
    }
}
