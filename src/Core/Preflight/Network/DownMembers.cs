using System.Collections.Concurrent;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Tells members that are down from those behind a firewall. To a new host both look the same, but the panel reaches only the latter. It
/// tries each member once, however many hosts miss it.
/// </summary>
internal sealed class DownMembers(IHostSessions sessions, IReadOnlyList<ClusterMember> members, IReadOnlyList<Host> inventory)
{
    private readonly ConcurrentDictionary<Guid, Lazy<Task<bool>>> _answers = new();

    /// <summary>Host IDs of the members that respond neither to the host with this reading nor to the panel.</summary>
    public async Task<IReadOnlyList<Guid>> FindAsync(NetworkReading network, CancellationToken cancellationToken)
    {
        var missed = members
            .IntersectBy(network.Blocked.Select(b => b.Split(':')[0]), m => m.Address)
            .SelectMany(m => inventory.Where(h => h.Id == m.HostId))
            .ToList();
        var isDown = await Task.WhenAll(
            missed.Select(h => _answers.GetOrAdd(h.Id, _ => new(() => IsDownAsync(h, cancellationToken))).Value)
        );
        return [.. missed.Where((_, index) => isDown[index]).Select(h => h.Id)];
    }

    private async Task<bool> IsDownAsync(Host host, CancellationToken cancellationToken)
    {
        try
        {
            // A shared connection can seem open after its host has died.
            await sessions.ReadHostKeyAsync(host, cancellationToken);
            return false;
        }
        catch (HostException e)
        {
            return e.MayBeOff;
        }
    }
}
