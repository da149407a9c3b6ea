namespace ClusterPanel.Core.Hosts;

/// <summary>
/// A command stopped early: the host restarted, or something ended the command. Its effects are unknown. The step therefore starts again,
/// and first checks the host.
/// </summary>
/// <param name="hostName">Name of the host in the inventory.</param>
/// <param name="summary">The purpose of the command.</param>
/// <param name="why">What happened to it, as a sentence.</param>
public sealed class CommandInterruptedException(string hostName, Message summary, Message why)
    : HostException(hostName, HostsMessages.CommandInterrupted(summary, hostName, why))
{
    /// <inheritdoc/>
    public override FailureKind Kind => FailureKind.Network;
}
