using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Restores a host's state from before the panel's first change: resets Kubernetes, removes the files and settings of panel and cluster,
/// restores the originals from the record, and verifies the result. Skips a host that does not belong to the cluster or was reinstalled.
/// </summary>
public sealed class CleanHost : IStep
{
    /// <inheritdoc/>
    public string Key => "clean-host";

    /// <inheritdoc/>
    public Message Title => HostStepMessages.CleanHostTitle;

    /// <inheritdoc/>
    public StageEffect Effect => StageEffect.CleansHost;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ClaimHost.Owner,
            HostSnapshot.Machine,
            HostSnapshot.Read,
            HostSnapshot.Restore,
            PlannedCommand.Read("left", HostStepMessages.ListLeftovers, HostRestore.Left(input.Spec)) with
            {
                Timeout = TimeSpan.FromMinutes(2),
            },
            PlannedCommand.Background("reset", HostStepMessages.ResetKubernetes, HostRestore.Reset(input.Spec), 10),
            PlannedCommand.Background("undo", HostStepMessages.RemoveLeftovers, HostRestore.Undo(input.Spec), 10),
            PlannedCommand.Read("differences", HostStepMessages.CompareWithOriginalState, HostRestore.Differences) with
            {
                Timeout = TimeSpan.FromMinutes(2),
            },
            PlannedCommand.Change("forget", HostStepMessages.ReleaseHost, ShellScript.Text("release-host")),
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var isRecorded = await context.Snapshot.ExistsAsync(cancellationToken);
        var owner = await context.ReadAsync("owner", cancellationToken);
        if (owner.Length > 0 ? !context.IsOurs(owner) : !isRecorded)
        {
            await context.SayAsync(
                owner.Length > 0 ? HostStepMessages.ForeignHostSkipped : HostStepMessages.UnusedHostSkipped,
                cancellationToken
            );
            return;
        }

        var record = owner.Length == 0 ? await HostSnapshot.OpenAsync(context, cancellationToken) : null;
        if (owner.Length == 0 && record is null)
        {
            await context.SayAsync(HostStepMessages.ReinstalledHostSkipped, cancellationToken);
            return;
        }

        if (owner.Length == 0 && (await LeftAsync(context, cancellationToken)).Count == 0)
        {
            await context.SayAsync(HostStepMessages.HostIsClean, cancellationToken);
            return;
        }

        if (await context.ReadAsync("record", cancellationToken) == "missing")
        {
            if (!isRecorded)
            {
                // The record is created before the first change. Without one, the panel has changed nothing but what preflight fixed.
                await context.SayAsync(HostStepMessages.HostWasOnlyClaimed, cancellationToken);
                await context.ChangeAsync("forget", cancellationToken);
                return;
            }

            record ??= await HostSnapshot.OpenAsync(context, cancellationToken)
                ?? throw new CommandFailedException(
                    context.Target.HostName,
                    HostStepMessages.OriginalStateLost,
                    1,
                    HostStepMessages.RecordLost,
                    FailureKind.Configuration
                );
            await context.ChangeAsync("restore-record", cancellationToken, input: record);
        }

        foreach (var line in await LeftAsync(context, cancellationToken))
        {
            await context.SayAsync(HostStepMessages.LeftoverFound(line), cancellationToken);
        }

        await context.RunInBackgroundAsync("reset", cancellationToken);
        await context.RunInBackgroundAsync("undo", cancellationToken);
        await VerifyAsync(context, cancellationToken);

        // Without the two records, another run skips the host, and does not undo later changes of its owner.
        await context.Snapshot.DropAsync(cancellationToken);
        await context.ChangeAsync("forget", cancellationToken);
    }

    private static async Task<IReadOnlyList<string>> LeftAsync(StepContext context, CancellationToken cancellationToken) =>
        HostRestore.ParseLeft(await context.FetchAsync("left", cancellationToken));

    private static async Task VerifyAsync(StepContext context, CancellationToken cancellationToken)
    {
        var remains = await LeftAsync(context, cancellationToken);
        if (remains.Count > 0)
        {
            // The next attempt must run the commands again and not read these results.
            await context.ForgetBackgroundAsync("reset", cancellationToken);
            await context.ForgetBackgroundAsync("undo", cancellationToken);
            throw new CommandFailedException(context.Target.HostName, HostStepMessages.HostNotCleanYet, 1, remains);
        }

        foreach (var line in (await context.FetchAsync("differences", cancellationToken)).FirstLines(HostRestore.MostLines))
        {
            await context.SayAsync(HostStepMessages.DifferenceFound(line), cancellationToken);
        }
    }
}
