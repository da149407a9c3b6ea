using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>A change that begins with a backup goes on without it only if the user has accepted that risk.</summary>
internal sealed class BackupBeforeChange(PlannerServices services)
{
    private const string RiskName = "no-backup";

    private static readonly string[] BackupSteps = [new SaveBackup().Key, new VerifyBackup().Key];

    public static Risk Risk(Message why) => new(RiskName, BackupChangeMessages.NoBackup(why));

    /// <summary>If the user has accepted the risk, the plan still tries the backup, but no longer stops at its failure.</summary>
    /// <exception cref="ConflictException">The backup would fail, and the user has not accepted that.</exception>
    public async Task<Plan> CheckAsync(Plan plan, ClusterChange change, CancellationToken cancellationToken)
    {
        if (change is BackUpCluster || !plan.Stages.Any(IsBackup))
        {
            return plan;
        }

        if (change.Accepted.Contains(RiskName))
        {
            return plan with
            {
                Stages = [.. plan.Stages.Select(s => IsBackup(s) ? s with { Optional = true } : s)],
                Warning = ChangesMessages.Together(plan.Warning, BackupChangeMessages.GoesOnWithoutBackup),
            };
        }

        var why = await WhyTargetFailsAsync(change.ClusterId, cancellationToken)
            ?? await WhyLastTryFailedAsync(change.ClusterId, cancellationToken);
        if (why is not null)
        {
            AcceptedRisks.Require([Risk(why)], change);
        }

        return plan;
    }

    private static bool IsBackup(Stage stage) => BackupSteps.Contains(stage.Step);

    private async Task<Message?> WhyTargetFailsAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        var schedule = await services.BackupStore.GetScheduleAsync(clusterId, cancellationToken);
        try
        {
            await services.Backups.TestAsync(schedule.TargetId, cancellationToken);
            return null;
        }
        catch (ConflictException e)
        {
            return e.Reason;
        }
    }

    // Only a backup shows whether it fits its target and the master, and can be verified.
    private async Task<Message?> WhyLastTryFailedAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        if (await services.Deployments.FindCurrentAsync(clusterId, cancellationToken) is not { Status: DeploymentStatus.Failed } last)
        {
            return null;
        }

        var attempts = Attempt.Last(await services.Deployments.ListAttemptsAsync(last.Id, cancellationToken));
        if (!attempts.Any(a => a.Status == StepStatus.Failed && BackupSteps.Contains(a.Stage)))
        {
            return null;
        }

        var backups = await services.BackupStore.ListAsync(clusterId, cancellationToken);
        return backups.Any(b => b.VerifiedAt > last.EndedAt) ? null : BackupChangeMessages.LastTryFailed(last.Reason ?? "");
    }
}
