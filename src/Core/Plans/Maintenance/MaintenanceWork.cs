using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>What is done with each node of a maintenance. Without command and restart, the nodes are drained and stay cordoned.</summary>
/// <param name="Drain">How the nodes are drained first, or null to leave their pods where they are.</param>
/// <param name="Command">The user's command for the hosts, or null.</param>
/// <param name="Restart">When the hosts are restarted, or null for never.</param>
public sealed record MaintenanceWork(DrainOptions? Drain, CommandOptions? Command, RestartOptions? Restart)
{
    /// <summary>True if the nodes are only drained.</summary>
    public bool OnlyDrains => Command is null && Restart is null;

    /// <summary>True if the nodes get no new pods in the meantime.</summary>
    public bool Cordons => Drain is not null || Restart is not null;
}
