using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>Takes the approval for a cluster file, and starts its first change. <see cref="ApplyRunner"/> starts the others.</summary>
public sealed class ApplyService(
    IAccess access,
    IApplyStore store,
    IDeploymentStore deployments,
    FileComparer comparer,
    FilePlanner planner,
    TimeProvider time
)
{
    /// <summary>The applies whose changes can still follow, of one cluster or of all.</summary>
    public async Task<IReadOnlyList<Apply>> ListOpenAsync(Guid? clusterId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return [.. (await store.ListOpenAsync(cancellationToken)).Where(a => a.ClusterId == (clusterId ?? a.ClusterId))];
    }

    /// <summary>An apply, and for each of its changes the deployment, or null.</summary>
    /// <exception cref="NotFoundException">It does not exist.</exception>
    public async Task<(Apply Apply, IReadOnlyList<Deployment?> Deployments)> GetAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var apply = await store.FindAsync(id, cancellationToken) ?? throw new NotFoundException(ApplyMessages.Missing);
        return (apply, await Task.WhenAll(apply.Changes.Select(c => deployments.FindAsync(c.DeploymentId, cancellationToken))));
    }

    /// <summary>The request of an open apply, for another approval. It has the secrets, which must not be shown.</summary>
    /// <exception cref="NotFoundException">It does not exist, or has ended.</exception>
    public async Task<ApplyRequest> OpenRequestAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        return await store.OpenRequestAsync(id, cancellationToken) ?? throw new NotFoundException(ApplyMessages.Missing);
    }

    /// <summary>Runs preflight and the upgrade checks, and plans. Stores nothing and changes no host.</summary>
    /// <exception cref="InvalidInputException">The file is invalid.</exception>
    /// <exception cref="ConflictException">Hosts or packages are missing, a check fails, or the first change cannot start.</exception>
    public async Task<ApplyPreview> PreviewAsync(ApplyRequest request, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var (comparison, first) = await PlanFirstAsync(request, cancellationToken);
        List<PlannedChange> planned = first is null ? [] : [first];
        List<Message> refusals = [];

        // The cluster will be another in their turn, but most of what they say then is known now.
        foreach (var later in comparison.Changes.Skip(1))
        {
            var preflight = await planner.CheckHostsAsync(later, cancellationToken);
            try
            {
                planned.Add(await planner.PlanAsync(later, preflight, request, cancellationToken));
            }
            catch (Exception e) when (e is ConflictException or InvalidInputException)
            {
                planned.Add(new(later, null, preflight, []));

                // Until a dead master has left, most changes are refused because of it.
                if (e is InvalidInputException || first?.Of.Key != NodeChanges.DeadMastersKey)
                {
                    refusals.Add(ApplyMessages.RefusedForNow(later.Title, e.Reason));
                }
            }
        }

        var waiting = first is null ? [] : await ListOpenAsync(comparison.ClusterId, cancellationToken);
        return new(comparison, first?.Preview)
        {
            HostWarnings = [.. planned.SelectMany(p => p.Warnings)],
            // A name can cover other data in each change, and its user must see all of it.
            Risks =
            [
                .. planned
                    .SelectMany(p => p.Risks)
                    .GroupBy(r => r.Name, r => r.What)
                    .Select(same => new Risk(same.Key, Message.Join(" ", same.Distinct()))),
            ],
            WhatIf = [.. planned.Select(p => p.Preview?.WhatIf).OfType<WhatIfReport>()],
            Warnings =
            [
                .. waiting.Select(a => ApplyMessages.Replaces(a.By.Name, a.Changes.Skip(a.Done).Select(c => c.Title))),
                .. planned.SelectMany(p => p.Preflight?.Warnings ?? []),
                .. WarningsOfPlans(comparison, planned),
                .. planned.Where(p => p.ExceedsSettings).Take(1).Select(p => ApplyMessages.KeepsEdits(p.Of.Title)),
                .. refusals,
            ],
        };
    }

    /// <summary>Starts the first change, and stores the others. They replace those of an earlier file that wait.</summary>
    /// <param name="request">The request of the preview, with the warnings that its user has accepted.</param>
    /// <param name="hash">The preview's hash.</param>
    /// <exception cref="InvalidInputException">The file is invalid.</exception>
    /// <exception cref="ConflictException">The preview is outdated, or something is not accepted.</exception>
    public async Task<Apply> StartAsync(ApplyRequest request, string hash, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var (comparison, first) = await PlanFirstAsync(request, cancellationToken);
        if (first is null || ApplyPreview.HashOf(comparison, first.Preview) != hash)
        {
            throw new ConflictException(first is null ? ApplyMessages.NothingToDo(comparison.File.Name) : ApplyMessages.Outdated);
        }

        if (first.Unaccepted(request) is { } refusal)
        {
            throw new ConflictException(refusal) { Risks = first.Risks.Count > 0 ? [] : first.NewWarnings(request) };
        }

        foreach (var change in comparison.Changes.Select(c => c.Change).OfType<ClusterChange>())
        {
            await planner.ConfirmAsync(actor, change, cancellationToken);
        }

        List<ApprovedChange> changes =
        [
            .. comparison.Changes.Select(c => new ApprovedChange(c.Key, c.Title, c.Difference, Guid.NewGuid())),
        ];
        var apply = new Apply(Guid.NewGuid(), comparison.ClusterId, comparison.File.Name, actor, changes) { CreatedAt = time.GetUtcNow() };
        var earlier = await ListOpenAsync(apply.ClusterId, cancellationToken);

        // The deployment comes first, because the cluster takes only one of two users'. After a crash here, the user has no answer and
        // applies the rest again.
        await planner.StartAsync(first, comparison, actor, changes[0].DeploymentId, CancellationToken.None);
        var entry = actor.Did(
            "cluster.apply",
            ApplyMessages.Audited(apply.ClusterName),
            null,
            Message.Join(", ", changes.Select(c => c.Title))
        );
        await store.AddAsync(apply, request, entry, CancellationToken.None);
        foreach (var replaced in earlier)
        {
            await CancelAsync(replaced.Id, actor, ApplyMessages.Replaced, CancellationToken.None);
        }

        return apply;
    }

    /// <summary>Drops the changes that have not started. A running deployment continues.</summary>
    /// <exception cref="NotFoundException">The apply does not exist.</exception>
    public async Task CancelAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        await CancelAsync(id, actor, ApplyMessages.CanceledBy(actor.Name), cancellationToken);
    }

    // Each plan judges the number of masters that it leaves, but only the last number lasts.
    private static IEnumerable<Message> WarningsOfPlans(FileComparison comparison, List<PlannedChange> planned)
    {
        var more = comparison.Changes.Sum(c => c.Joining?.MasterHostIds.Count ?? -(c.Change as RemoveNodes)?.MasterHostIds.Count ?? 0);
        return planned
            .Select(p => p.Preview)
            .OfType<PlanPreview>()
            .SelectMany(p => p.Warnings.Concat(p.ClaimedAddresses).Where(w => w != MasterCount.Advice(p.Plan.Spec.ControlPlane.Count())))
            .Append(more == 0 ? null : MasterCount.Advice((comparison.Cluster?.Spec.ControlPlane.Count() ?? 0) + more))
            .OfType<Message>()
            .Distinct();
    }

    private async Task CancelAsync(Guid id, Actor actor, Message reason, CancellationToken cancellationToken)
    {
        while (
            (await store.FindAsync(id, cancellationToken) ?? throw new NotFoundException(ApplyMessages.Missing)) is { IsOpen: true } apply
        )
        {
            var canceled = apply with { Status = ApplyStatus.Canceled, Reason = reason };
            await store.TryUpdateAsync(
                canceled,
                actor.Did("cluster.apply-cancel", ApplyMessages.Audited(apply.ClusterName)),
                cancellationToken
            );
        }
    }

    private async Task<(FileComparison Comparison, PlannedChange? First)> PlanFirstAsync(
        ApplyRequest request,
        CancellationToken cancellationToken
    )
    {
        var comparison = await comparer.CompareAsync(request, cancellationToken);
        if (comparison.Changes is not [var first, ..])
        {
            return (comparison, null);
        }

        var running = (await ListOpenAsync(comparison.ClusterId, cancellationToken)).FirstOrDefault(a => a.Status == ApplyStatus.Running);
        if ((running is null ? comparison.Obstacle : ApplyMessages.AlreadyApplying(running.ClusterName, running.By.Name)) is { } obstacle)
        {
            throw new ConflictException(obstacle);
        }

        try
        {
            return (
                comparison,
                await planner.PlanAsync(first, await planner.CheckHostsAsync(first, cancellationToken), request, cancellationToken)
            );
        }
        catch (InvalidInputException e)
        {
            throw comparison.File.Locate(e);
        }
    }
}
