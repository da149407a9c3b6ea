using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class UpdatePartsPlanner(PlannerServices services)
    : ChangePlanner<UpdateParts>(DeploymentKind.UpdateParts, "cluster.update-parts")
{
    protected override void Validate(Cluster cluster, UpdateParts change)
    {
        var drain = new DrainOptions(change.DrainMinutes ?? new DrainOptions().Minutes);
        var errors = new List<FieldError>();
        WorkerWaves.Check(change.WorkersAtOnce, UpgradeCluster.MaxWorkersAtOnce, change.MaxUnavailable, errors);
        LeavingMembers.CheckDrain(drain, errors);
        InvalidInputException.ThrowIfAny(errors);
    }

    protected override async Task<Plan> PlanAsync(Cluster cluster, UpdateParts change, CancellationToken cancellationToken)
    {
        var drain = new DrainOptions(change.DrainMinutes ?? new DrainOptions().Minutes);
        var spec = await services.Running.ReadSpecAsync(cluster, cancellationToken);
        var package = await services.Joining.ChoosePackageAsync(spec, change.PackageId, cancellationToken);
        var state = await services.Running.ReadStateAsync(cluster, cancellationToken);
        RunningCluster.ThrowIfUpgrading(cluster, spec, [], state);

        var running = await RunningParts.ReadAsync(spec, state, services.Members, cancellationToken);
        var update = PartsChoice.Of(spec, running, package.Manifest, change.AllowDowngrade);
        if (update is { Nodes: [], AddOns: [] })
        {
            throw new ConflictException(ChangesMessages.Together(PartMessages.NothingToUpdate(package.FileName), update.Notice)!);
        }

        var input = new PlanInput(cluster.Id, update.In(spec) with { PackageId = package.Id }, package);
        var wave = WorkerWaves.Plan(spec.Members, state.Nodes, change.WorkersAtOnce, change.MaxUnavailable);
        return UpdatePartsPlan.Build(input, update with { Nodes = WorkerWaves.Order(update.Nodes, state.Nodes) }, wave, drain) with
        {
            Warning = ChangesMessages.Together(
                update.Notice,
                update.Nodes.Masters().Count > 0 && spec.ControlPlane.Count() < 3 ? PartMessages.MastersRestart : null,
                package.Id == spec.PackageId ? null : AddOnMessages.PackageChanges(package),
                package.Id == spec.PackageId ? null : await services.Joining.WarningAsync(cluster, input, cancellationToken)
            ),
        };
    }
}
