using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class ReplaceMasterPlanner(PlannerServices services)
    : ChangePlanner<ReplaceMaster>(DeploymentKind.ReplaceMaster, "master.replace")
{
    protected override Task ValidateAsync(Cluster cluster, ReplaceMaster change, CancellationToken cancellationToken) =>
        ExtendAsync(cluster, change, cancellationToken);

    protected override async Task<Plan> PlanAsync(Cluster cluster, ReplaceMaster change, CancellationToken cancellationToken)
    {
        var (spec, input) = await ExtendAsync(cluster, change, cancellationToken);
        var old = LeavingMembers.Choose(spec, [change.HostId], NodeRole.ControlPlane, "name", []);
        var isReinstalled = change.NewHostId == change.HostId;
        Guid[] poweredOff = change.PoweredOff ? [change.HostId] : [];
        var remaining = LeavingMembers.Without(spec, old, poweredOff);
        var without = new PlanInput(cluster.Id, remaining, null);
        try
        {
            var responding = change.PoweredOff ? remaining.Members : spec.Members;
            var edits = await services.KeepEditsAsync(change, input.Spec, responding, cancellationToken);
            input = new(cluster.Id, edits.Spec, input.Package);
            input = WithPatchesOf(old[0], input, change.NewHostId);
            var hasTwin = input.Spec.TwinOf(old[0]) is not null;
            var ordering = OrderAsync(spec, old[0], change.PoweredOff, hasTwin, cancellationToken);
            // A reinstalled host responds, although the old master no longer exists.
            var powerCheck = isReinstalled ? Task.CompletedTask : services.Leaving.CheckPowerAsync(old, poweredOff, cancellationToken);
            await Task.WhenAll(powerCheck, ordering);
            var order = await ordering;
            await services.Joining.CheckNodesAsync(cluster, input.Spec, [.. input.Spec.Members.Except(spec.Members)], cancellationToken);
            var repeatsTest = await services.HasFailedTestAsync(cluster.Id, cancellationToken);
            return ReplaceMasterPlan.Build(without, input, old[0], change.Drain, order, edits, repeatsTest) with
            {
                Warning = ChangesMessages.Together(
                    order == ReplacedMaster.LeavesAfterPreparation ? WhyLeavesFirst(old[0], hasTwin) : null,
                    await services.Joining.WarningAsync(cluster, input, cancellationToken),
                    edits.Notice
                ),
            };
        }
        catch (InvalidInputException e)
        {
            throw WithOwnFields(e);
        }
    }

    private async Task<(ClusterSpec Spec, PlanInput Extended)> ExtendAsync(
        Cluster cluster,
        ReplaceMaster change,
        CancellationToken cancellationToken
    )
    {
        var spec = await services.Running.ReadSpecAsync(cluster, cancellationToken);
        var errors = new List<FieldError>();
        var old = LeavingMembers.Choose(spec, [change.HostId], NodeRole.ControlPlane, "name", errors);
        if (spec.ControlPlane.Count() == 1 && change.PoweredOff)
        {
            errors.Add(new("name", ChangesMessages.LastMasterReplaced));
        }

        // A host can replace itself after a reinstallation, with its old name and address.
        var isReinstalled = change.NewHostId == change.HostId;
        if (isReinstalled && !change.PoweredOff)
        {
            errors.Add(new("with", ChangesMessages.MasterNotReinstalled(old.FirstOrDefault())));
        }

        LeavingMembers.CheckDrain(change.Drain, errors);
        InvalidInputException.ThrowIfAny(errors);
        var remaining = LeavingMembers.Without(spec, old, change.PoweredOff ? [change.HostId] : []);
        try
        {
            var input = await services.Joining.ExtendAsync(
                cluster.Id,
                isReinstalled ? remaining with { NotCleaned = spec.NotCleaned } : remaining,
                [change.NewHostId],
                [],
                ForHost(change.NewHostId, change.Address),
                ForHost(change.NewHostId, old[0].Labels),
                cancellationToken
            );
            return (spec, input);
        }
        catch (InvalidInputException e)
        {
            throw WithOwnFields(e);
        }
    }

    // The shared checks name the fields of a request that adds several masters.
    private static InvalidInputException WithOwnFields(InvalidInputException e) =>
        new([
            .. e.Errors.Select(f =>
                f.Field switch
                {
                    "masters" => f with { Field = "with" },
                    "addresses" => f with { Field = "address" },
                    _ => f,
                }
            ),
        ]);

    private static Dictionary<Guid, string> ForHost(Guid hostId, string? value) => value is null ? [] : new() { [hostId] = value };

    private static Message WhyLeavesFirst(ClusterMember old, bool hasTwin) =>
        hasTwin ? ChangesMessages.TwinLeavesFirst(old) : ChangesMessages.UnhealthyMasterLeavesFirst(old);

    // A patch with the old address, such as one for --bind-address, would keep the new master from starting.
    private static PlanInput WithPatchesOf(ClusterMember old, PlanInput input, Guid newHostId)
    {
        var name = input.Spec.Members.Single(m => m.HostId == newHostId).NodeName;
        var patches = input.Spec.Patches?.Select(p =>
            p.Nodes is { } nodes && p.AppliesTo(old) && !p.Text.Contains(old.Address, StringComparison.Ordinal)
                ? p with
                {
                    Nodes = [.. nodes.Union([name])],
                }
                : p
        );
        return new PlanInput(input.ClusterId, input.Spec with { Patches = patches?.ToList() }, input.Package);
    }

    private async Task<ReplacedMaster> OrderAsync(
        ClusterSpec spec,
        ClusterMember old,
        bool isOff,
        bool hasTwin,
        CancellationToken cancellationToken
    )
    {
        var members = await services.Health.ReadEtcdAsync(spec, cancellationToken);
        var whyNotAdd = EtcdQuorum.WhyNotAdd(members);
        if (!isOff && !hasTwin && whyNotAdd is null)
        {
            return ReplacedMaster.LeavesAfterJoin;
        }

        if (spec.ControlPlane.Count() == 1)
        {
            throw new InvalidInputException("name", whyNotAdd ?? ChangesMessages.LastMasterReplaced);
        }

        LeavingMembers.CheckQuorum(members, spec, [old], "name");
        // After that check, etcd can only be read-only because the old master has wrong data.
        if (isOff || EtcdQuorum.WhyReadOnly(members) is not null)
        {
            return ReplacedMaster.LeavesAtOnce;
        }

        // A healthy master must not leave for a join that another one prevents.
        if (whyNotAdd is not null && EtcdQuorum.Leaving(members, old, spec.ControlPlane) is { Healthy: true })
        {
            throw new InvalidInputException("name", ChangesMessages.MasterNotAddable(whyNotAdd));
        }

        return ReplacedMaster.LeavesAfterPreparation;
    }
}
