using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Changes;

/// <summary>Plans, starts, stops and resumes deployments. Panel processes run them in the background.</summary>
public sealed class DeploymentService(
    IAccess access,
    IDeploymentStore store,
    ILogLineStore log,
    IHostStore hosts,
    IPackageStore packages,
    IImageStore images,
    IClusterStore clusters,
    QueueingService queue,
    PanelIdentity panel,
    TimeProvider time
)
{
    /// <summary>Deployments of one cluster or of all clusters, newest first.</summary>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<IReadOnlyList<Deployment>> ListAsync(Guid? clusterId, int take, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.ListAsync(clusterId, take, cancellationToken);
    }

    /// <summary>The deployment with this ID, or null.</summary>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<Deployment?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.FindAsync(id, cancellationToken);
    }

    /// <summary>The plan of a deployment.</summary>
    /// <exception cref="KeyNotFoundException">The deployment does not exist.</exception>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<Plan> ReadPlanAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.ReadPlanAsync(id, cancellationToken);
    }

    /// <summary>All attempts of a deployment, oldest first.</summary>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<IReadOnlyList<Attempt>> ListAttemptsAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.ListAttemptsAsync(id, cancellationToken);
    }

    /// <summary>The current requests for a deployment, oldest first.</summary>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<IReadOnlyList<DeploymentRequest>> ListRequestsAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.ListRequestsAsync(id, cancellationToken);
    }

    /// <summary>The selected lines of a deployment's log, in order.</summary>
    /// <exception cref="InvalidInputException">A part of the query is invalid.</exception>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<IReadOnlyList<LogLine>> ReadLogAsync(Guid id, LogQuery query, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        InvalidInputException.ThrowIfAny(query.Check());
        return await log.ReadAsync(id, query, cancellationToken);
    }

    /// <summary>Computes the plan of a new cluster. Stores nothing and changes no host.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    public async Task<PlanPreview> PreviewAsync(ClusterRequest request, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var preview = await new CreateClusterPlanner(hosts, packages, images, clusters).PlanAsync(request, cancellationToken);
        return preview with { Warnings = [.. preview.Warnings, .. PanelOnNode.Warnings(preview.Plan, panel.Server)] };
    }

    /// <summary>Stores the cluster and its deployment. A panel process starts to run it within two seconds.</summary>
    /// <param name="request">The request for which the plan was shown.</param>
    /// <param name="planHash">Hash of the plan that the user saw.</param>
    /// <param name="schedule">When the cluster is backed up, or null for the default.</param>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="ConflictException">
    /// The plan has changed, another cluster has this name, or a host belongs to another cluster.
    /// </exception>
    public async Task<Deployment> StartAsync(
        ClusterRequest request,
        string planHash,
        BackupSchedule? schedule,
        CancellationToken cancellationToken
    )
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var preview = await PreviewAsync(request, cancellationToken);
        if (preview.Hash != planHash)
        {
            throw new ConflictException(ChangesMessages.CreationPlanOutdated);
        }

        return await queue.CreateAsync(
            actor,
            request.ClusterId,
            preview.Plan.Accepting(request.AcceptedWarnings),
            schedule,
            null,
            cancellationToken
        );
    }

    /// <summary>
    /// Resumes a stopped deployment, or retries the failures of a running one. Repeats nothing that succeeded, unless its result is lost.
    /// </summary>
    /// <param name="id">ID of the deployment.</param>
    /// <param name="hostId">ID of the host to retry, or null for all failures.</param>
    /// <exception cref="ConflictException">The deployment cannot be resumed, or nothing has failed on the host.</exception>
    public async Task RetryAsync(Guid id, Guid? hostId, CancellationToken cancellationToken)
    {
        var actor = await RequireAsForStartAsync(id, cancellationToken);
        var failed = Attempt
            .Last(await store.ListAttemptsAsync(id, cancellationToken))
            .Where(a => a.Status == StepStatus.Failed && (hostId is null || a.HostId == hostId))
            .ToList();
        if (failed.Count == 0 && hostId is not null)
        {
            throw new ConflictException(ChangesMessages.NothingToRetry);
        }

        var now = time.GetUtcNow();
        await RequestAsync(
            actor,
            "deployment.retry",
            id,
            hostId,
            [.. failed.Select(a => DeploymentRequest.Retry(a, actor.Name, now))],
            cancellationToken
        );
    }

    /// <summary>Skips a worker or a leaving host, so that a broken host does not block the others.</summary>
    /// <exception cref="ConflictException">The host is a master that the cluster needs, or the deployment cannot be resumed.</exception>
    public async Task SkipAsync(Guid id, Guid hostId, CancellationToken cancellationToken)
    {
        var actor = await RequireAsForStartAsync(id, cancellationToken);
        var plan = await store.ReadPlanAsync(id, cancellationToken);
        var member = plan.Members().FirstOrDefault(m => m.HostId == hostId) ?? throw new ConflictException(ChangesMessages.HostNotInPlan);
        var last = Attempt
            .Last(await store.ListAttemptsAsync(id, cancellationToken))
            .Where(a => a.HostId == hostId)
            .ToDictionary(a => a.Stage);
        if (!plan.MayBeSkipped(member, s => last.GetValueOrDefault(s.Key)?.Status == StepStatus.Succeeded))
        {
            throw new ConflictException(WhyNotSkippable(plan, member));
        }

        await RequestAsync(
            actor,
            "deployment.skip",
            id,
            hostId,
            [
                new DeploymentRequest
                {
                    DeploymentId = id,
                    Kind = RequestKind.Skip,
                    HostId = hostId,
                    By = actor.Name,
                    At = time.GetUtcNow(),
                },
            ],
            cancellationToken
        );
    }

    /// <summary>Takes over a host from another panel or cluster, and retries. The deployment's log names the previous owner.</summary>
    /// <exception cref="ConflictException">
    /// The host does not belong to another panel or cluster, or the deployment cannot be resumed.
    /// </exception>
    public async Task TakeOverAsync(Guid id, Guid hostId, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        var last = (await store.ListAttemptsAsync(id, cancellationToken)).Where(a => a.HostId == hostId).LastOrDefault();
        if (last is not { Status: StepStatus.Failed, Failure.Kind: FailureKind.Foreign })
        {
            throw new ConflictException(ChangesMessages.HostNotForeign);
        }

        await access.ConfirmAsync(actor, ChangesMessages.TakingOverHost, cancellationToken);

        var now = time.GetUtcNow();
        await RequestAsync(
            actor,
            "deployment.take-over",
            id,
            hostId,
            [
                new DeploymentRequest
                {
                    DeploymentId = id,
                    Kind = RequestKind.TakeOver,
                    HostId = hostId,
                    By = actor.Name,
                    At = now,
                },
                DeploymentRequest.Retry(last, actor.Name, now),
            ],
            cancellationToken
        );
    }

    /// <summary>Stops a deployment after the commands that currently run on hosts.</summary>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public Task CancelAsync(Guid id, CancellationToken cancellationToken) =>
        RequestAsync(id, RequestKind.Cancel, "deployment.cancel", cancellationToken);

    /// <summary>Stops a deployment and the commands that run on hosts. If it is resumed, it undoes incomplete commands.</summary>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public Task StopAsync(Guid id, CancellationToken cancellationToken) =>
        RequestAsync(id, RequestKind.Stop, "deployment.stop", cancellationToken);

    /// <summary>Approves a deployment that another user has prepared.</summary>
    /// <exception cref="ConflictException">It does not need an approval, or the caller has prepared it.</exception>
    public async Task ApproveAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (await FindToStartAsync(id, s => s.NeedsApproval, cancellationToken) is not { } deployment)
        {
            throw new ConflictException(ChangesMessages.NothingToApprove);
        }

        if (deployment.CreatedBy == actor.Name)
        {
            throw new ConflictException(ChangesMessages.ApprovalByAnother(deployment));
        }

        await RequestAsync(id, RequestKind.Approve, "deployment.approve", cancellationToken);
    }

    /// <summary>Lets a deployment start, or continue, outside of its maintenance window. It still needs its approval.</summary>
    /// <exception cref="ConflictException">It has no maintenance window.</exception>
    public async Task StartNowAsync(Guid id, CancellationToken cancellationToken)
    {
        await RequireAsForStartAsync(id, cancellationToken);
        if (await FindToStartAsync(id, s => s.Window is not null, cancellationToken) is null)
        {
            throw new ConflictException(ChangesMessages.NoWindowToSkip);
        }

        await RequestAsync(id, RequestKind.StartNow, "deployment.start-now", cancellationToken);
    }

    private static Message WhyNotSkippable(Plan plan, ClusterMember member)
    {
        if (member.Role == NodeRole.Worker)
        {
            return ChangesMessages.NodeNotSkippable(member.HostName);
        }

        return plan.IsLeaving(member) ? ChangesMessages.EtcdMemberNotRemoved(member) : ChangesMessages.MasterNotSkippable(member);
    }

    private async Task<Actor> RequireAsForStartAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (await store.FindAsync(id, cancellationToken) is not { } deployment)
        {
            return actor;
        }

        var role = deployment.Kind.NeededRole();
        if (role > Role.Operator)
        {
            await access.RequireAsync(role, cancellationToken);
        }

        if ((await store.ReadPlanAsync(id, cancellationToken)).NeedsPassword)
        {
            await access.ConfirmAsync(actor, ChangesMessages.ResumingDeployment, cancellationToken);
        }

        return actor;
    }

    // The deployment, if it has not ended and its start has such a condition.
    private async Task<Deployment?> FindToStartAsync(Guid id, Func<DeploymentStart, bool> has, CancellationToken cancellationToken)
    {
        var deployment = await store.FindAsync(id, cancellationToken);
        if (deployment is null || deployment.HasEnded)
        {
            return null;
        }

        var plan = await store.ReadPlanAsync(id, cancellationToken);
        return plan.Start is { } start && has(start) ? deployment : null;
    }

    private async Task RequestAsync(Guid id, RequestKind kind, string action, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var request = new DeploymentRequest
        {
            DeploymentId = id,
            Kind = kind,
            By = actor.Name,
            At = time.GetUtcNow(),
        };
        await store.TryRequestAsync(id, [request], await EntryAsync(actor, action, id, null, cancellationToken), cancellationToken);
    }

    // Sends the requests to a running deployment. Queues a stopped one again, together with the requests.
    private async Task RequestAsync(
        Actor actor,
        string action,
        Guid id,
        Guid? hostId,
        IReadOnlyList<DeploymentRequest> requests,
        CancellationToken cancellationToken
    )
    {
        if (await store.FindAsync(id, cancellationToken) is { } deployment && await store.IsOutdatedAsync(deployment, cancellationToken))
        {
            throw new ConflictException(BackupChangeMessages.RestoreOutdated);
        }

        var entry = await EntryAsync(actor, action, id, hostId, cancellationToken);
        if (requests.Count == 0 || !await store.TryRequestAsync(id, requests, entry, cancellationToken))
        {
            await store.RequeueAsync(id, requests, entry, cancellationToken);
        }
    }

    private async Task<AuditEntry> EntryAsync(Actor actor, string action, Guid id, Guid? hostId, CancellationToken cancellationToken)
    {
        var deployment = await store.FindAsync(id, cancellationToken);
        var host = hostId is { } h ? await hosts.FindAsync(h, cancellationToken) : null;
        // The store refuses requests for a missing deployment, and stores no entry.
        var target = deployment is null ? "" : ChangesMessages.AuditedDeployment(deployment, host);
        return actor.Did(action, target, null, id.ToString());
    }
}
