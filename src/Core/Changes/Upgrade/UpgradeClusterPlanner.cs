using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class UpgradeClusterPlanner(PlannerServices services)
    : ChangePlanner<UpgradeCluster>(DeploymentKind.UpgradeCluster, "cluster.upgrade")
{
    protected override Task ValidateAsync(Cluster cluster, UpgradeCluster change, CancellationToken cancellationToken) =>
        ChooseAsync(cluster, change, cancellationToken);

    protected override async Task<Plan> PlanAsync(Cluster cluster, UpgradeCluster change, CancellationToken cancellationToken)
    {
        var (spec, state, packages, drain) = await ChooseAsync(cluster, change, cancellationToken);
        var nodes = state.Nodes;
        var etcd = await services.Health.ReadEtcdStateAsync(spec, cancellationToken);
        var found = await services.ReadEditsAsync(cluster.Id, spec, cancellationToken);
        var repositories = await services.Upgrades.ListRepositoriesAsync(cancellationToken);
        var version = packages[^1].Manifest.Version;
        var edits = await found.ForUpgradeAsync(services.Health, change, version, repositories, cancellationToken);
        var running = change.UpdatesParts ? await RunningParts.ReadAsync(spec, state, services.Members, cancellationToken) : null;
        var parts = running is null ? null : PartsChoice.Of(spec, running, packages[^1].Manifest, change.AllowDowngrade);
        var current = edits.Spec with { AllowsCgroupV1 = spec.AllowsCgroupV1 || change.AllowCgroupV1 };
        var mastersWithLeaderLast = spec.ControlPlane.OrderBy(m => etcd.Any(e => e.Leader && e.Member.Serves(m.Address))).ToList();
        var workers = WorkerWaves.Order(spec.Workers, nodes);
        var wave = WorkerWaves.Plan(spec.Members, nodes, change.WorkersAtOnce, change.MaxUnavailable);
        var backsUp = !spec.IsSimulator;
        return UpgradeClusterPlan.Build(
            cluster.Id,
            current,
            packages,
            mastersWithLeaderLast,
            workers,
            wave,
            drain,
            edits,
            backsUp,
            parts
        ) with
        {
            Warning = ChangesMessages.Together(
                spec.ControlPlane.Count() < 3 ? ChangesMessages.ApiInterrupted : null,
                KubernetesReleases.Notice(version),
                AddOnRules.MissingImages(parts?.In(spec) ?? spec, packages[^1]),
                parts is null && spec.Runtime == RuntimeKind.Containerd ? PartMessages.PartsStay : parts?.Notice,
                edits.Notice
            ),
        };
    }

    private async Task<(ClusterSpec, ClusterState, IReadOnlyList<OfflinePackage>, DrainOptions)> ChooseAsync(
        Cluster cluster,
        UpgradeCluster change,
        CancellationToken cancellationToken
    )
    {
        var spec = await services.Running.ReadSpecAsync(cluster, cancellationToken);
        var errors = new List<FieldError>();
        WorkerWaves.Check(change.WorkersAtOnce, UpgradeCluster.MaxWorkersAtOnce, change.MaxUnavailable, errors);
        var drain = new DrainOptions(change.DrainMinutes ?? new DrainOptions().Minutes);
        LeavingMembers.CheckDrain(drain, errors);
        var state = await services.Running.ReadStateAsync(cluster, cancellationToken);
        var nodes = state.Nodes;
        if (spec.Runtime == RuntimeKind.Docker && nodes.Any(n => n.UsesContainerd && spec.Members.Any(m => m.NodeName == n.Name)))
        {
            throw new ConflictException(AdoptionMessages.RuntimesDiffer);
        }

        var packages = await services.Upgrades.ChooseAsync(spec, nodes, change.PackageIds, errors, cancellationToken);
        if (change.AllowCgroupV1 && packages.FirstOrDefault(p => p.Manifest.Version.Release.Cgroups == CgroupSupport.OnlyV2) is { } without)
        {
            errors.Add(new("allowCgroupV1", ChangesMessages.CgroupV1NotSupported(without.Manifest.Version)));
        }

        InvalidInputException.ThrowIfAny(errors);
        return (spec, state, packages, drain);
    }
}
