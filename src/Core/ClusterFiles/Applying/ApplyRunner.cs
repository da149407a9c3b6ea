using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>Starts the next change of an apply when the previous one has succeeded. Any number of panels can do so at once.</summary>
public sealed class ApplyRunner(
    IApplyStore store,
    IDeploymentStore deployments,
    IClusterStore clusters,
    FileComparer comparer,
    FilePlanner planner,
    Delegation delegation,
    TimeProvider time
)
{
    /// <summary>How long a refused change is tried again. A cluster needs a moment after the previous one.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    /// <summary>Does what is due, and waits for nothing. It acts as the apply's user, so it needs a scope of its own.</summary>
    public async Task AdvanceAsync(Apply apply, CancellationToken cancellationToken)
    {
        if (!apply.IsOpen)
        {
            return;
        }

        delegation.Actor = apply.By;
        var change = apply.Changes[apply.Done];
        var current = await deployments.FindCurrentAsync(apply.ClusterId, cancellationToken);
        var next = await deployments.FindAsync(change.DeploymentId, cancellationToken) switch
        {
            null when current is { IsFinished: false } => apply,
            null when apply.Status == ApplyStatus.AwaitingApproval => await EndIfSettledAsync(apply, cancellationToken),
            null => await TryStartAsync(apply, current, cancellationToken),
            { Status: DeploymentStatus.Succeeded } => await AfterSuccessAsync(apply, change, cancellationToken),
            { CanRetry: false } => apply with { Status = ApplyStatus.Running, Reason = null },
            var stopped when current?.CreatedAt > stopped.CreatedAt && current.Kind.SupersedesStopped() => apply with
            {
                Status = ApplyStatus.Canceled,
                Reason = ApplyMessages.Superseded(change.Title),
            },
            _ => apply with { Status = ApplyStatus.Stopped, Reason = ApplyMessages.DeploymentStopped(change.Title) },
        };
        if (next != apply)
        {
            await store.TryUpdateAsync(next, null, cancellationToken);
        }
    }

    // The approval counted on all hosts: the next change may remove the nodes that the skipped ones were to replace.
    private async Task<Apply> AfterSuccessAsync(Apply apply, ApprovedChange change, CancellationToken cancellationToken)
    {
        var next = Completed(apply);
        return
            next.IsOpen
            && (await deployments.ListRequestsAsync(change.DeploymentId, cancellationToken)).Any(r => r.Kind == RequestKind.Skip)
            ? Awaiting(next, ApplyMessages.HostsSkipped(change.Title))
            : next;
    }

    // Instead of approving, people can make the changes on the pages, or reset the cluster.
    private async Task<Apply> EndIfSettledAsync(Apply apply, CancellationToken cancellationToken)
    {
        if (await clusters.FindAsync(apply.ClusterId, cancellationToken) is not { Status: ClusterStatus.Ready })
        {
            return apply with { Status = ApplyStatus.Canceled, Reason = ApplyMessages.ClusterGone };
        }

        try
        {
            return
                await store.OpenRequestAsync(apply.Id, cancellationToken) is { } request
                && (await comparer.CompareAsync(request, cancellationToken)).Changes is []
                ? Completed(apply with { Done = apply.Changes.Count - 1 })
                : apply;
        }
        catch (Exception e) when (e is ConflictException or InvalidInputException)
        {
            return apply;
        }
    }

    private async Task<Apply> TryStartAsync(Apply apply, Deployment? current, CancellationToken cancellationToken)
    {
        try
        {
            return await store.OpenRequestAsync(apply.Id, cancellationToken) is { } request
                ? await StartAsync(apply, request, current, cancellationToken)
                : apply;
        }
        catch (Exception e) when (e is RefusedException or InvalidInputException or NotFoundException or HostException)
        {
            return Refused(apply, e);
        }
    }

    private async Task<Apply> StartAsync(Apply apply, ApplyRequest request, Deployment? current, CancellationToken cancellationToken)
    {
        var approved = apply.Changes[apply.Done];
        var comparison = await comparer.CompareAsync(request, cancellationToken);
        var change = comparison.Changes.FirstOrDefault(c => c.Key == approved.Key);
        if (comparison.Cluster?.Id != apply.ClusterId || (change is not null && change.Difference != approved.Difference))
        {
            return Awaiting(apply, ApplyMessages.DifferenceChanged);
        }

        if (change is null)
        {
            // Somebody else has made this change, or it needed no deployment.
            return Completed(apply);
        }

        if (current is { Status: not DeploymentStatus.Succeeded })
        {
            return Awaiting(apply, ApplyMessages.OtherDeploymentOpen(current.Kind.Text()));
        }

        if (comparison.Obstacle is { } obstacle)
        {
            throw new ConflictException(obstacle);
        }

        var planned = await planner.PlanAsync(change, await planner.CheckHostsAsync(change, cancellationToken), request, cancellationToken);
        if ((planned.ExceedsSettings ? ApplyMessages.SettingsExceeded : planned.Unaccepted(request)) is { } excess)
        {
            return Awaiting(apply, excess);
        }

        // Planning takes a while. This fails if somebody has canceled meanwhile, or if another panel was faster.
        if (await store.TryUpdateAsync(apply with { Reason = null }, null, cancellationToken) is not { } claimed)
        {
            return apply;
        }

        try
        {
            await planner.StartAsync(planned, comparison, apply.By, approved.DeploymentId, cancellationToken);
            return apply;
        }
        catch (ConflictException e)
        {
            return Refused(claimed, e);
        }
    }

    private Apply Refused(Apply apply, Exception refusal)
    {
        var since = apply.RefusedSince ?? time.GetUtcNow();
        return time.GetUtcNow() - since < Patience
            ? apply with
            {
                Reason = refusal.Reason,
                RefusedSince = since,
            }
            : Awaiting(apply, refusal.Reason);
    }

    private static Apply Completed(Apply apply) =>
        apply with
        {
            Done = apply.Done + 1,
            Status = apply.Done + 1 == apply.Changes.Count ? ApplyStatus.Succeeded : ApplyStatus.Running,
            Reason = null,
            RefusedSince = null,
        };

    private static Apply Awaiting(Apply apply, Message reason) =>
        apply with
        {
            Status = ApplyStatus.AwaitingApproval,
            Reason = ApplyMessages.NeedsApproval(apply.Changes[apply.Done].Title, reason),
        };
}
