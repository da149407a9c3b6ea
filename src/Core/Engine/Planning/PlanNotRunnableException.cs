namespace ClusterPanel.Core.Engine;

/// <summary>This panel cannot run a stored plan.</summary>
internal sealed class PlanNotRunnableException(Message reason) : InvalidOperationException(reason.English), IExplained
{
    public Message Reason => reason;
}
