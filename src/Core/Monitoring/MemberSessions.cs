using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Connects to the hosts of a cluster.</summary>
internal static class MemberSessions
{
    /// <summary>A session with the host of a member.</summary>
    public static async Task<IHostSession> ConnectAsync(
        this IHostSessions sessions,
        IHostStore hosts,
        ClusterMember member,
        CancellationToken cancellationToken
    )
    {
        var host = await hosts.FindAsync(member.HostId, cancellationToken)
            ?? throw new HostUnreachableException(member.HostName, MonitoringMessages.HostNotInInventory);
        return await sessions.ConnectAsync(host, cancellationToken);
    }
}
