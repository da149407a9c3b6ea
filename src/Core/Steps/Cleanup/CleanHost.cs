using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Restores a host's state from before the panel's first change: resets Kubernetes, removes the files and settings of panel and cluster,
/// restores the originals from the record, and verifies the result. Skips a host that does not belong to the cluster or was reinstalled.
/// </summary>
internal sealed class CleanHost : IStep
{
    private static readonly ReadCommand ListLeftovers = new("left");
    private static readonly BackgroundCommand Reset = new("reset");
    private static readonly BackgroundCommand Undo = new("undo");
    private static readonly ReadCommand ListDifferences = new("differences");
    private static readonly ChangeCommand Release = new("forget");

    public string Key => "clean-host";

    public Message Title => HostStepMessages.CleanHostTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) =>
        kind switch
        {
            DeploymentKind.Restore => StepPhase.Prepare,
            DeploymentKind.ReplaceMaster or DeploymentKind.RebuildNode => StepPhase.Remove,
            _ => StepPhase.Clean,
        };

    public StageEffect Effect => StageEffect.CleansHost;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ClaimHost.PlanOwner,
            .. HostSnapshot.PlanRestore,
            ListLeftovers.Plan(HostStepMessages.ListLeftovers, HostRestore.Left(input.Spec), minutes: 2),
            Reset.Plan(HostStepMessages.ResetKubernetes, HostRestore.Reset(input.Spec), minutes: 10),
            Undo.Plan(HostStepMessages.RemoveLeftovers, HostRestore.Undo(input.Spec), minutes: 10),
            ListDifferences.Plan(HostStepMessages.CompareWithOriginalState, HostRestore.Differences, minutes: 2),
            Release.Plan(HostStepMessages.ReleaseHost, ShellScript.Text("delete-functions") + "\n" + ShellScript.Text("release-host")),
        ];

    public async Task RunAsync(StepContext context)
    {
        var isRecorded = await context.Snapshot.ExistsAsync();
        var owner = await context.ReadAsync(ClaimHost.Owner);
        if (owner.Length > 0 ? !context.IsOurs(owner) : !isRecorded)
        {
            await context.SayAsync(owner.Length > 0 ? HostStepMessages.ForeignHostSkipped : HostStepMessages.UnusedHostSkipped);
            return;
        }

        var record = owner.Length == 0 ? await HostSnapshot.OpenAsync(context) : null;
        if (owner.Length == 0 && record is null)
        {
            await context.SayAsync(HostStepMessages.ReinstalledHostSkipped);
            return;
        }

        if (owner.Length == 0 && (await LeftAsync(context)).Count == 0)
        {
            await context.SayAsync(HostStepMessages.HostIsClean);
            return;
        }

        if (await context.ReadAsync(HostSnapshot.State) == RecordState.Missing)
        {
            if (!isRecorded)
            {
                // The record is created before the first change. Without one, the panel has changed nothing but what preflight fixed.
                await context.SayAsync(HostStepMessages.HostWasOnlyClaimed);
                await context.ChangeAsync(Release);
                return;
            }

            record ??= await HostSnapshot.OpenAsync(context)
                ?? throw context.Failure(HostStepMessages.OriginalStateLost, HostStepMessages.RecordLost, FailureKind.Configuration);
            await context.ChangeAsync(HostSnapshot.Restore, input: record);
        }

        foreach (var line in await LeftAsync(context))
        {
            await context.SayAsync(HostStepMessages.LeftoverFound(line));
        }

        try
        {
            await context.RunInBackgroundAsync(Reset);
            await context.RunInBackgroundAsync(Undo);
        }
        catch (CommandFailedException e) when (e.ExitCode == StillMounted.ExitCode)
        {
            throw context.Failure(e.Summary, HostStepMessages.VolumeInUse(StillMounted.PathIn(e.LastLines)), FailureKind.Configuration);
        }

        await VerifyAsync(context);

        // Without the two records, another run skips the host, and does not undo later changes of its owner.
        await context.Snapshot.DropAsync();
        await context.ChangeAsync(Release);
    }

    private static async Task<IReadOnlyList<string>> LeftAsync(StepContext context) =>
        HostRestore.ParseLeft(await context.FetchAsync(ListLeftovers));

    private static async Task VerifyAsync(StepContext context)
    {
        var remains = await LeftAsync(context);
        if (remains.Count > 0)
        {
            // The next attempt must run the commands again and not read these results.
            await context.ForgetBackgroundAsync(Reset);
            await context.ForgetBackgroundAsync(Undo);
            throw new CommandFailedException(context.Target.HostName, HostStepMessages.HostNotCleanYet, 1, remains);
        }

        foreach (var line in (await context.FetchAsync(ListDifferences)).FirstLines(HostRestore.MostLines))
        {
            await context.SayAsync(HostStepMessages.DifferenceFound(line));
        }
    }
}
