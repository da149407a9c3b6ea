using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>For steps that start a node's pods anew with another runtime.</summary>
internal static class RuntimeRestart
{
    /// <summary>Runs the change if etcd can spare the node. If it fails for good, the step undoes it as after a stop.</summary>
    /// <param name="step">The step.</param>
    /// <param name="context">Its context.</param>
    /// <param name="change">Restarts the node's runtime.</param>
    /// <param name="rolledBack">What the log says after the undoing.</param>
    public static async Task RunOrRollBackAsync(IStep step, StepContext context, Func<Task> change, Message rolledBack)
    {
        if (context.Target.Role == NodeRole.ControlPlane)
        {
            await EtcdCommands.OthersHealthyAsync(context);
        }

        try
        {
            await change();
        }
        catch (CommandFailedException e) when (e.Kind == FailureKind.Permanent)
        {
            await TryRollBackAsync(step, context, rolledBack);
            throw;
        }
    }

    public static async Task UntilMasterServesAsync(StepContext context)
    {
        if (context.Target.Role == NodeRole.ControlPlane)
        {
            await context.UntilApiStaysReadyAsync(TimeSpan.FromSeconds(5));
            await EtcdCommands.HealthyAsync(context);
        }
    }

    private static async Task TryRollBackAsync(IStep step, StepContext context, Message rolledBack)
    {
        try
        {
            await step.AfterStopAsync(context);
            await context.SayAsync(rolledBack);
        }
        catch (CommandFailedException e)
        {
            // The user needs the first cause.
            await context.SayAsync(KubeletStepMessages.NotBack(e.Reason));
        }
    }
}
