using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Runs commands that change nothing on the members of a cluster, outside any deployment.</summary>
public sealed class MemberReader(IHostStore hosts, IHostSessions sessions)
{
    // More sessions at once would be no faster, and would fill the queues of the panel and the hosts.
    internal const int Width = 50;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    // Parses each host's output separately, so that an invalid one does not affect the others.
    /// <summary>Runs a reading script on hosts in parallel.</summary>
    internal Task<IReadOnlyList<(ClusterMember Member, T? Answer, HostException? Error)>> RunAsync<T>(
        IEnumerable<ClusterMember> members,
        Message summary,
        Func<ClusterMember, string> script,
        Func<ClusterMember, CommandResult, T> read,
        CancellationToken cancellationToken
    )
        where T : class =>
        ReadAllAsync(
            members,
            async (member, session) =>
                read(member, await session.RunAsync(new HostCommand(summary, script(member), Timeout), cancellationToken)),
            cancellationToken
        );

    /// <summary>The result of each host, or why there is none.</summary>
    internal async Task<IReadOnlyList<(ClusterMember Member, T? Answer, HostException? Error)>> ReadAllAsync<T>(
        IEnumerable<ClusterMember> members,
        Func<ClusterMember, IHostSession, Task<T>> read,
        CancellationToken cancellationToken
    )
        where T : class
    {
        using var window = new SemaphoreSlim(Width, Width);
        return await Task.WhenAll(members.Select(ReadOneAsync));

        async Task<(ClusterMember, T?, HostException?)> ReadOneAsync(ClusterMember member)
        {
            await window.WaitAsync(cancellationToken);
            try
            {
                await using var session = await sessions.ConnectAsync(hosts, member, cancellationToken);
                return (member, await read(member, session), null);
            }
            catch (HostException e)
            {
                return (member, null, e);
            }
            finally
            {
                window.Release();
            }
        }
    }
}
