using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// A static pod or kubelet has exited three times with the same configuration error. Neither waiting nor a second try can help.
/// </summary>
internal static class RejectedConfiguration
{
    /// <summary>The exit code of <c>watched-function.sh</c>, which stops kubeadm in that case. It is none of kubeadm's.</summary>
    public const int ExitCode = 78;

    /// <summary>Awaits a watched init or join, and undoes it if the configuration was rejected.</summary>
    /// <exception cref="CommandFailedException">kubeadm failed or was stopped.</exception>
    public static async Task UndoIfRejectedAsync(StepContext context, Task kubeadm, Func<Task> undo)
    {
        try
        {
            await kubeadm;
        }
        catch (CommandFailedException rejected) when (rejected.ExitCode == ExitCode)
        {
            await context.SayAsync(NodeStepMessages.ConfigurationRejected);
            await FailedKubeadm.TryUndoAsync(context, undo);
            throw;
        }
    }
}
