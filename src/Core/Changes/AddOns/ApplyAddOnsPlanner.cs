using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class ApplyAddOnsPlanner(RunningCluster running, JoiningMembers joining, MemberReader members)
    : ChangePlanner<ApplyAddOns>(DeploymentKind.ApplyAddOns, "cluster.add-ons")
{
    protected override Task ValidateAsync(Cluster cluster, ApplyAddOns change, CancellationToken cancellationToken) =>
        ChooseAsync(cluster, change, cancellationToken);

    protected override async Task<Plan> PlanAsync(Cluster cluster, ApplyAddOns change, CancellationToken cancellationToken)
    {
        var (spec, package, addOns) = await ChooseAsync(cluster, change, cancellationToken);
        var state = await running.ReadStateAsync(cluster, cancellationToken);
        RunningCluster.ThrowIfUpgrading(cluster, spec, [], state);

        var isNewPackage = package.Id != spec.PackageId;
        var updated = spec with { PackageId = package.Id, AddOns = [.. addOns.UnionBy(spec.AddOns ?? [], a => a.Name)] };
        var input = new PlanInput(cluster.Id, updated, package);
        if (addOns.Any(a => a.IsGateway))
        {
            await ThrowIfPortTakenAsync(input.Spec, cancellationToken);
        }

        var master = state.RespondingMaster(spec);
        return ApplyAddOnsPlan.Build(input, master, addOns, change.Overwrite, isNewPackage) with
        {
            Warning = ChangesMessages.Together(
                change.Overwrite ? AddOnMessages.Overwrites : null,
                MasterWorkloads.HasNodeForPods(spec) ? null : AddOnMessages.NoWorker,
                isNewPackage ? AddOnMessages.PackageChanges(package) : null,
                isNewPackage ? await joining.WarningAsync(cluster, input, cancellationToken) : null
            ),
        };
    }

    private async Task<(ClusterSpec, OfflinePackage, IReadOnlyList<AddOn>)> ChooseAsync(
        Cluster cluster,
        ApplyAddOns change,
        CancellationToken cancellationToken
    )
    {
        if (change.Names.Count == 0)
        {
            throw new InvalidInputException(AddOnRules.Field, AddOnMessages.NoneChosen);
        }

        var spec = await running.ReadSpecAsync(cluster, cancellationToken);
        var package = await joining.ChoosePackageAsync(spec, change.PackageId, cancellationToken);
        var errors = new List<FieldError>();
        var addOns = AddOnRules.Choose(package, change.Names, errors);
        InvalidInputException.ThrowIfAny(errors);
        return (spec, package, addOns);
    }

    // A node that does not respond fails in the plan, where a user can skip it.
    private async Task ThrowIfPortTakenAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        var read = await members.ReadAllAsync(
            Traefik.NodesIn(spec),
            async (_, session) => PortListener.Parse(await session.RunAsync(PortListener.Command(Traefik.Ports), cancellationToken)),
            cancellationToken
        );
        InvalidInputException.ThrowIfAny([
            .. from node in read
            from listener in node.Answer ?? []
            where listener.Program != Traefik.Program || listener.Unit is not null
            select new FieldError(AddOnRules.Field, AddOnMessages.PortTaken(listener.Program, listener.Port, node.Member.HostName)),
        ]);
    }
}
