using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// Changes the record of a cluster right before a plan changes the cluster. A deployment that ends earlier leaves the record as it was.
/// </summary>
/// <param name="run">The state of the deployment.</param>
/// <param name="recorded">The spec in the record when this run began.</param>
/// <param name="steps">The panel's steps.</param>
internal sealed class RecordKeeper(DeploymentRun run, Plan plan, ClusterSpec recorded, StepCatalog steps)
{
    /// <summary>Returns why the stages cannot run, or null.</summary>
    public async Task<Message?> BeforeAsync(IReadOnlyList<Stage> group, CancellationToken cancellationToken)
    {
        if (IsFirst(group, s => steps.ImpactOf(s) != StepImpact.Prepares))
        {
            var spec = plan.Stages.Any(Replaces) ? recorded with { Members = plan.Spec.Members, HasKeptMasters = false } : plan.Spec;
            try
            {
                await run.Leases.BeginAsync(run.Lease, WithoutKeptEdits(spec), plan.NeededPackageId(), cancellationToken);
            }
            catch (ConflictException e)
            {
                return e.Reason;
            }
        }

        if (IsFirst(group, Replaces))
        {
            await run.Leases.ReachAsync(run.Lease, plan.Spec.WithLeavingOf(recorded), plan.NeededPackageId(), cancellationToken);
        }

        return null;
    }

    /// <summary>Completes the record if only stages that follow the change have failed, or were stopped.</summary>
    public async Task AfterFailureAsync(CancellationToken cancellationToken)
    {
        if (run.HasBegun(plan.Stages.Where(s => s.FollowsChange)))
        {
            await run.Leases.CompleteAsync(run.Lease, WithoutKeptEdits(new DeploymentResult(run, plan).Spec), cancellationToken);
        }
    }

    private ClusterSpec WithoutKeptEdits(ClusterSpec spec) =>
        run.Kind.StoresEditsOnSuccess()
            ? spec with
            {
                Patches = recorded.Patches,
                Files = recorded.Files,
                KubeadmConfiguration = recorded.KubeadmConfiguration,
                KeptEdits = recorded.KeptEdits,
            }
            : spec;

    private bool Replaces(Stage stage) => steps.ImpactOf(stage) == StepImpact.ReplacesControlPlane;

    // True if the first such stage is about to begin.
    private bool IsFirst(IReadOnlyList<Stage> group, Func<Stage, bool> isSuch) =>
        run.Requests.CanceledBy is null && group.Any(isSuch) && !run.HasBegun(plan.Stages.Where(isSuch));
}
