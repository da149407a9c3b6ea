using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class ChangeRuntimePlanner(PlannerServices services)
    : ChangePlanner<ChangeRuntime>(DeploymentKind.ChangeRuntime, "cluster.change-runtime")
{
    private static readonly Containerd Runtime = new();

    protected override void Validate(Cluster cluster, ChangeRuntime change)
    {
        var drain = new DrainOptions(change.DrainMinutes ?? new DrainOptions().Minutes);
        var errors = new List<FieldError>();
        LeavingMembers.CheckDrain(drain, errors);
        InvalidInputException.ThrowIfAny(errors);
        if (cluster.Spec.Runtime != RuntimeKind.Docker)
        {
            throw new ConflictException(RuntimeChangeMessages.HasContainerd(cluster.Name));
        }
    }

    protected override async Task<Plan> PlanAsync(Cluster cluster, ChangeRuntime change, CancellationToken cancellationToken)
    {
        var drain = new DrainOptions(change.DrainMinutes ?? new DrainOptions().Minutes);
        var spec = await services.Running.ReadSpecAsync(cluster, cancellationToken) with { Runtime = RuntimeKind.Containerd };
        var package = await ChoosePackageAsync(spec, cancellationToken);
        var state = await services.Running.ReadStateAsync(cluster, cancellationToken);
        RunningCluster.ThrowIfUpgrading(cluster, spec, [], state);
        var nodes = await ReadNodesAsync(spec, cancellationToken);
        var stopped = await new StoredRequests(services.Deployments, cluster.Id).FindStoppedRuntimeChangeAsync(cancellationToken);
        var (shared, odd) = DockerRisks.Sort(spec, nodes, stopped);
        var (registries, lost) = DockerRisks.Merge(spec, shared);
        AcceptedRisks.Require(DockerRisks.Of(spec, nodes, lost, odd), change);
        spec = spec with { PackageId = package.Id, Registries = registries.Count > 0 ? registries : spec.Registries };
        var wave = WorkerWaves.Plan(spec.Members, state.Nodes, 1, null);
        return ChangeRuntimePlan.Build(new(cluster.Id, spec, package), WorkerWaves.Order(spec.Workers, state.Nodes), wave, drain) with
        {
            Warning = ChangesMessages.Together(
                spec.ControlPlane.Count() < 3 ? ChangesMessages.ApiInterrupted : null,
                spec.Members.Count == 1 ? RuntimeChangeMessages.AllPodsRestart : null,
                package.Manifest.Version == spec.Version ? null : RuntimeChangeMessages.UpgradeNext($"{spec.Version}"),
                RuntimeChangeMessages.LogsDiffer
            ),
        };
    }

    // The package is usually of the next version, because Sealos' packages have containerd from 1.20 on, and the builder's from 1.24.
    private async Task<OfflinePackage> ChoosePackageAsync(ClusterSpec spec, CancellationToken cancellationToken) =>
        (await services.Upgrades.ListFittingAsync(spec, cancellationToken))
            .Where(p => p.Obstacle is null && p.Manifest.Version >= spec.Version && p.Manifest.Version.Minor <= spec.Version.Minor + 1)
            .Where(p => IsUsable(p.Manifest.ContainerdVersion ?? "", spec))
            .MinBy(p => p.Manifest.Version)
        ?? throw new ConflictException(RuntimeChangeMessages.NoPackage($"{spec.Version}", spec.Version.Minor + 1));

    private async Task<List<(string Name, DockerNode Found)>> ReadNodesAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        var read = await services.Members.RunAsync(
            spec.Members,
            RuntimeChangeMessages.ReadDocker,
            _ => DockerNode.Script(spec),
            (node, result) => HostAnswer.Read(node.HostName, RuntimeChangeMessages.ReadDocker, result.Output, DockerNode.Parse),
            cancellationToken
        );
        var usable = RuntimeMessages.UsableContainerd(spec.Version.Release.OldestContainerd, spec.Version.Release.FirstUnusableContainerd);
        var obstacles = new List<Message>();
        foreach (var (node, found, error) in read)
        {
            if (found is null)
            {
                obstacles.Add(RuntimeChangeMessages.NodeUnreadable(node.NodeName, error!.Reason));
            }
            else if (found.Containerd is { } own && !IsUsable(own, spec))
            {
                obstacles.Add(RuntimeChangeMessages.OwnContainerd(node.NodeName, own, usable));
            }
        }

        if (obstacles.Count > 0)
        {
            throw new ConflictException(Message.Join(" ", obstacles));
        }

        return [.. read.Select(r => (r.Member.NodeName, r.Answer!))];
    }

    private static bool IsUsable(string version, ClusterSpec spec) => Runtime.IsUsable(new(Runtime.Program, version, ""), spec.Version);
}
