namespace ClusterPanel.Core.Engine;

/// <summary>What a deployment waits for before it starts.</summary>
/// <param name="Window">The only times when it works on hosts, or null. A host on which it has begun is completed.</param>
/// <param name="NeedsApproval">True if another user must approve it first.</param>
public sealed record DeploymentStart(MaintenanceWindow? Window, bool NeedsApproval)
{
    /// <summary>Why the deployment must wait now, as a sentence, or null if it can work.</summary>
    /// <param name="requests">The users' requests for the deployment.</param>
    /// <param name="now">The current time.</param>
    public Message? WhyWaiting(IReadOnlyList<DeploymentRequest> requests, DateTimeOffset now) =>
        NeedsApproval && requests.All(r => r.Kind != RequestKind.Approve) ? EngineMessages.ApprovalMissing(Window)
        : Window is { } window && requests.All(r => r.Kind != RequestKind.StartNow) && !window.IsOpen(now)
            ? EngineMessages.WindowClosed(window)
        : null;
}
