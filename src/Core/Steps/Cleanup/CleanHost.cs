using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Removes the cluster from a host that leaves, undoes the panel's changes that are still as it left them, and verifies the result. Skips a
/// host that does not belong to the cluster or was reinstalled.
/// </summary>
/// <param name="leaving">The nodes that the plan's spec no longer has.</param>
internal sealed class CleanHost(params IReadOnlyList<ClusterMember> leaving) : IStep
{
    private static readonly ChangeCommand StartRuntimes = new("start-runtimes");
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
            .. PlanBeginning(input.Spec),
            ListLeftovers.Plan(HostStepMessages.ListLeftovers, HostRestore.Left(input.Spec, leaving), minutes: 5),
            Reset.Plan(HostStepMessages.ResetKubernetes, HostRestore.Reset(input.Spec, target.Role), minutes: 15),
            Undo.Plan(
                HostStepMessages.RemoveLeftovers,
                HostRestore.Functions + "\n" + HostRestore.Undo(ClusterNetwork.Functions(input.Spec, leaving)),
                minutes: 10
            ),
            ListDifferences.Plan(HostStepMessages.CompareWithOriginalState, HostRestore.Differences, minutes: 2),
            Release.Plan(HostStepMessages.ReleaseHost, HostRestore.Release),
            KeptFiles.PlanWithVolumes(input.Spec),
        ];

    /// <summary>The commands of <see cref="IsOursAsync"/> and <see cref="BeginAsync"/>.</summary>
    public static PlannedCommand[] PlanBeginning(ClusterSpec spec) =>
        [
            ClaimHost.PlanOwner,
            .. HostSnapshot.PlanRestore,
            StartRuntimes.Plan(CleanupMessages.StartRuntimes, HostRestore.StartRuntimes(ContainerRuntimes.Of(spec).Unit), minutes: 5),
        ];

    public async Task RunAsync(StepContext context)
    {
        if (await IsOursAsync(context, async () => (await LeftAsync(context)).Count == 0))
        {
            if (await BeginAsync(context))
            {
                await CleanAsync(context);
            }

            await context.ChangeAsync(Release);
        }

        // Also after a skip, because this attempt may have released the host before the panel stopped.
        await KeptFiles.ReportAsync(context);
    }

    /// <summary>True if the host can have something of the cluster. Otherwise the log says why not.</summary>
    /// <param name="context">The step's context.</param>
    /// <param name="isClean">Asks a host that has no mark, although the panel has its record.</param>
    public static async Task<bool> IsOursAsync(StepContext context, Func<Task<bool>>? isClean = null)
    {
        var owner = await context.ReadAsync(ClaimHost.Owner);
        var whyNot =
            owner.Length > 0 ? (context.IsOurs(owner) ? null : HostStepMessages.ForeignHostSkipped)
            : !await context.Snapshot.ExistsAsync() ? HostStepMessages.UnusedHostSkipped
            : await HostSnapshot.OpenAsync(context) is null ? HostStepMessages.ReinstalledHostSkipped
            : isClean is not null && await isClean() ? HostStepMessages.HostIsClean
            : null;
        if (whyNot is not null)
        {
            await context.SayAsync(whyNot);
        }

        return whyNot is null;
    }

    /// <summary>Starts the runtime, and replaces a lost record. False if the host has never had one.</summary>
    public static async Task<bool> BeginAsync(StepContext context)
    {
        // First, because it also mounts a data directory, which has the record.
        await context.ChangeAsync(StartRuntimes);
        if (await context.ReadAsync(HostSnapshot.State) != RecordState.Missing)
        {
            return true;
        }

        if (!await context.Snapshot.ExistsAsync())
        {
            // The record is created before the first change. Without one, the panel has changed nothing but what preflight fixed.
            await context.SayAsync(HostStepMessages.HostWasOnlyClaimed);
            return false;
        }

        var record = await HostSnapshot.OpenAsync(context)
            ?? throw context.Failure(HostStepMessages.OriginalStateLost, HostStepMessages.RecordLost, FailureKind.Configuration);
        await context.ChangeAsync(HostSnapshot.Restore, input: record);
        return true;
    }

    /// <summary>Runs a command that stops at a mount, and then says what to do.</summary>
    public static async Task DeleteAsync(StepContext context, BackgroundCommand command)
    {
        try
        {
            await context.RunInBackgroundAsync(command);
        }
        catch (CommandFailedException e) when (e.ExitCode == StillMounted.ExitCode)
        {
            var why = HostStepMessages.VolumeInUse(StillMounted.PathIn(e.LastLines));
            throw context.Failure(CleanupMessages.UnmountVolumes, why, FailureKind.Configuration);
        }
    }

    private static async Task CleanAsync(StepContext context)
    {
        foreach (var line in await LeftAsync(context))
        {
            await context.SayAsync(HostStepMessages.LeftoverFound(line));
        }

        await DeleteAsync(context, Reset);
        await DeleteAsync(context, Undo);
        await VerifyAsync(context);

        // Without the two records, another run skips the host, and does not undo later changes of its owner.
        await context.Snapshot.DropAsync();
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

        foreach (var line in (await context.FetchAsync(ListDifferences)).FirstLines(HostRestore.MaxLines))
        {
            await context.SayAsync(HostStepMessages.DifferenceFound(line));
        }
    }
}
