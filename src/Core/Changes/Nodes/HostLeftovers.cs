using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Lists the cluster's remains on a host without changing anything.</summary>
public sealed class HostLeftovers(IAccess access, IHostStore hosts, IHostSessions sessions)
{
    /// <summary>The maximum length of a list.</summary>
    public const int Most = HostRestore.MaxLines;

    /// <summary>The remains that cleaning the host would undo. Empty if it is clean.</summary>
    /// <exception cref="HostException">The host does not respond, or its output is invalid.</exception>
    /// <exception cref="ConflictException">The host is no longer in the inventory.</exception>
    public async Task<IReadOnlyList<string>> ListAsync(ClusterSpec spec, ClusterMember member, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var host = await hosts.FindAsync(member.HostId, cancellationToken) ?? throw new ConflictException(HostsMessages.HostRemoved);
        await using var session = await sessions.OpenAsync(host, cancellationToken);
        var result = await session.RunAsync(
            new HostCommand(ChangesMessages.ListLeftovers, HostRestore.Left(spec), TimeSpan.FromMinutes(1)),
            cancellationToken
        );
        if (!result.Succeeded)
        {
            throw new CommandFailedException(member.HostName, ChangesMessages.ListLeftovers, result.ExitCode, result.LastLines(5));
        }

        return HostRestore.ParseLeft(result);
    }
}
