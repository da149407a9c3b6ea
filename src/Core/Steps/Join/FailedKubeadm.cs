using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Cleans up after an init or join that has failed or was stopped.</summary>
internal static class FailedKubeadm
{
    public static async Task TryUndoAsync(StepContext context, Func<Task> undo)
    {
        try
        {
            await undo();
        }
        catch (HostException e)
        {
            // The user needs the first cause, and the next attempt begins by undoing the rest.
            await context.SayAsync(NodeStepMessages.RejectedNotUndone(e.Reason));
        }
    }
}
