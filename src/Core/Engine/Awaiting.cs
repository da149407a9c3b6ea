namespace ClusterPanel.Core.Engine;

internal static class Awaiting
{
    /// <summary>
    /// Ignores how a task ends. The caller stays in its context, so that a test's clock cannot advance while the caller waits for a thread.
    /// </summary>
    public const ConfigureAwaitOptions Quietly = ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext;
}
