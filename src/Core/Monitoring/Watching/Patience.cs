using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Monitoring;

internal static class Patience
{
    /// <summary>Waits for a task, but not for longer than a time. The task continues in any case.</summary>
    public static async Task<bool> EndsWithinAsync(this Task task, TimeSpan limit, TimeProvider time)
    {
        if (limit > TimeSpan.Zero)
        {
            await task.WaitAsync(limit, time).ConfigureAwait(Awaiting.Quietly);
        }

        return task.IsCompleted;
    }
}
