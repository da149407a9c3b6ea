using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Runs steps that consist of one check and one change, after which the check is repeated.</summary>
internal static class CheckChangeVerify
{
    /// <summary>Runs the check, and if necessary the change, on the target or another member. Both get the input.</summary>
    /// <exception cref="CommandFailedException">The condition does not hold after the change.</exception>
    public static Task EnsureAsync(
        this StepContext context,
        CheckCommand check,
        ChangeCommand change,
        ClusterMember? on = null,
        ReadOnlyMemory<byte> input = default
    ) => RunAsync(context, check, () => context.ChangeAsync(change, on, input), on, input);

    /// <summary>Runs the check, and if necessary a change in the background, which only the target can run.</summary>
    public static Task EnsureAsync(this StepContext context, CheckCommand check, BackgroundCommand change) =>
        RunAsync(context, check, () => context.RunInBackgroundAsync(change), null, default);

    private static async Task RunAsync(
        StepContext context,
        CheckCommand check,
        Func<Task> change,
        ClusterMember? on,
        ReadOnlyMemory<byte> input
    )
    {
        if (await context.ReadAsync(check, on, input) is null)
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
            return;
        }

        await change();
        if (await context.ReadAsync(check, on, input) is { } missing)
        {
            throw new CommandFailedException(context.Target.HostName, HostStepMessages.ChangeHadNoEffect, 1, [missing]);
        }
    }
}
