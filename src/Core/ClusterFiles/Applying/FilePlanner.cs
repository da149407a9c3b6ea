using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>Checks, plans and starts one change of a file, with the services that the pages use for the same change.</summary>
public sealed class FilePlanner(
    DeploymentService deployments,
    ClusterChangeService changes,
    ClusterResolver resolver,
    UpgradeService upgrades,
    BackupService backups,
    QueueingService queue
)
{
    /// <summary>Runs preflight for the hosts that a change adds. Null if there are none.</summary>
    /// <exception cref="ConflictException">A check fails.</exception>
    internal async Task<PreflightReport?> CheckHostsAsync(FileChange change, CancellationToken cancellationToken)
    {
        var report = change.Joining is { } joining ? await resolver.CheckAsync(joining, cancellationToken) : null;
        ThrowIfAny(
            PreflightIssue
                .Of(report?.Rows ?? [])
                .Where(i => i.Verdict == Verdict.Failed)
                .Select(i => ApplyMessages.CheckFailed(i.Check.Title, i.Rows.Select(r => (Message)r.HostName), i.Measured, i.Fix))
        );
        return report;
    }

    /// <exception cref="ConflictException">The state of the cluster does not allow it.</exception>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    internal async Task<PlannedChange> PlanAsync(
        FileChange change,
        PreflightReport? preflight,
        ApplyRequest request,
        CancellationToken cancellationToken
    )
    {
        if (change.Change is null)
        {
            return new(
                change,
                change.Joining is { } creation ? await deployments.PreviewAsync(creation, cancellationToken) : null,
                preflight,
                []
            );
        }

        var asked = change.Change with { Accepted = request.Accepted };
        IReadOnlyList<Risk> risks = [];
        if (asked is UpgradeCluster upgrade)
        {
            (asked, risks) = await CheckAsync(upgrade, cancellationToken);
        }

        try
        {
            var preview = await changes.PreviewAsync(asked, cancellationToken);
            return new(change, preview, preflight, Open(preview.Risks));
        }
        catch (ConflictException e) when (Open(e.Risks).Count > 0 && e.Risks.Count > 0)
        {
            return new(change, null, preflight, Open(e.Risks));
        }

        List<Risk> Open(IEnumerable<Risk> more) => [.. risks.Concat(more).ExceptBy(request.Accepted, r => r.Name)];
    }

    /// <exception cref="ConflictException">The cluster has changed since the comparison, or has another deployment.</exception>
    internal Task StartAsync(PlannedChange planned, FileComparison comparison, Actor actor, Guid id, CancellationToken cancellationToken)
    {
        if (planned.Of is { Joining: null, Schedule: { } schedule })
        {
            return backups.SaveScheduleAsync(schedule, cancellationToken);
        }

        var plan = planned.Preview!.Plan.Accepting([.. planned.Preflight?.Warnings ?? []]);
        return planned.Of.Change is { } change
            ? changes.QueueAsync(actor, change, comparison.Cluster!, plan, id, cancellationToken)
            : queue.CreateAsync(actor, comparison.ClusterId, plan, planned.Of.Schedule, id, cancellationToken);
    }

    internal Task ConfirmAsync(Actor actor, ClusterChange change, CancellationToken cancellationToken) =>
        changes.ConfirmAsync(actor, change, cancellationToken);

    // After an upgrade that has stopped, the cluster is further than its record. Only the cluster can tell which hops are left.
    private async Task<(UpgradeCluster Upgrade, IReadOnlyList<Risk> Risks)> CheckAsync(
        UpgradeCluster upgrade,
        CancellationToken cancellationToken
    )
    {
        var targets = await upgrades.TargetsAsync(upgrade.ClusterId, cancellationToken);
        if (
            targets.FirstOrDefault(t => t.PackageId == upgrade.PackageIds[^1]) is { Hops: [_, ..] hops }
            && hops.Count != upgrade.PackageIds.Count
        )
        {
            upgrade = upgrade with { PackageIds = hops };
        }

        var findings = await upgrades.CheckAsync(upgrade.ClusterId, upgrade.PackageIds[0], upgrade.AllowCgroupV1, cancellationToken);
        ThrowIfAny(
            findings
                .Where(f => f is { Blocks: true, Risks: [] })
                .Select(f => ApplyMessages.CheckFailed(f.Check.Title, f.Items.DefaultIfEmpty(f.Check.Key), [f.Measured], f.Fix))
        );
        return (upgrade, [.. findings.SelectMany(f => f.Risks)]);
    }

    private static void ThrowIfAny(IEnumerable<Message> failures)
    {
        if (Message.Join("\n", failures) is { English.Length: > 0 } all)
        {
            throw new ConflictException(all);
        }
    }
}
