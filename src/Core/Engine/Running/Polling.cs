using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>Waits for conditions on hosts.</summary>
internal sealed class Polling(AttemptScope scope)
{
    private static readonly TimeSpan MinimumPause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(5);

    /// <summary>Checks a condition until it is met. The attempt's activity shows the condition, the deadline and the last reason.</summary>
    /// <param name="wait">The condition and its time limit.</param>
    /// <param name="check">Returns null if the condition is met, otherwise the reason why not.</param>
    /// <exception cref="CommandFailedException">The time limit was exceeded. The exception contains the last reason.</exception>
    public async Task UntilAsync(Wait wait, Func<Task<Message?>> check, CancellationToken cancellationToken)
    {
        var notices = new WaitNotices(scope, wait.What);
        var polling = PollAsync(wait, check, notices, cancellationToken);
        await notices.DuringAsync(polling, cancellationToken);
        await polling;
    }

    private async Task PollAsync(Wait wait, Func<Task<Message?>> check, WaitNotices notices, CancellationToken cancellationToken)
    {
        var startTime = scope.Run.Time.GetTimestamp();
        var since = scope.Run.Time.GetUtcNow();
        while (true)
        {
            var checkStart = scope.Run.Time.GetTimestamp();
            var reason = await check();
            var pause = 2 * scope.Run.Time.GetElapsedTime(checkStart);
            if (reason is null)
            {
                scope.Report(null);
                return;
            }

            if (scope.Run.Time.GetElapsedTime(startTime) > wait.Limit)
            {
                throw new CommandFailedException(
                    scope.Target.HostName,
                    EngineMessages.WaitedTooLong(wait),
                    1,
                    EngineMessages.ConditionNotMet(wait, reason)
                );
            }

            notices.See(reason);
            scope.Report(EngineMessages.Waiting(wait, since, reason));
            // Polls a slow host less often, so that the polling does not slow it down further.
            await Task.Delay(
                pause < MinimumPause ? MinimumPause
                    : pause > MaxPause ? MaxPause
                    : pause,
                scope.Run.Time,
                cancellationToken
            );
        }
    }
}
