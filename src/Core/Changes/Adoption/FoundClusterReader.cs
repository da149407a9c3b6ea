using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Changes;

/// <summary>Reads the hosts that a user has named, and then those hosts of the inventory that their masters know as nodes.</summary>
internal sealed class FoundClusterReader(IHostSessions sessions, TimeProvider time)
{
    /// <exception cref="InvalidInputException">Field "hosts": one is no readable node of this cluster, or none is a master.</exception>
    public async Task<FoundCluster> ReadAsync(IReadOnlyList<Host> named, IReadOnlyList<Host> inventory, CancellationToken stop)
    {
        var read = await ReadAllAsync(named, stop);
        InvalidInputException.ThrowIfAny([
            .. read.Where(r => r.Node is null).Select(r => new FieldError("hosts", r.Error ?? AdoptionMessages.NoNode(r.Host.Name))),
        ]);
        var first = read.Select(r => r.Node!).FirstOrDefault(n => n.IsMaster)
            ?? throw new InvalidInputException("hosts", AdoptionMessages.NoMaster);
        bool Belongs(FoundNode? node) => node is not null && (first.Administrator is not { } cluster || node.BelongsTo(cluster));
        if (read.Where(r => !Belongs(r.Node)).Select(r => r.Host.Name).ToList() is [_, ..] others)
        {
            throw new InvalidInputException("hosts", AdoptionMessages.OtherCluster(others, first.Host.Name));
        }

        while (true)
        {
            var cluster = new FoundCluster(
                [.. read.Select(r => r.Node).Where(Belongs).OfType<FoundNode>().OrderBy(n => !n.IsMaster)],
                [.. read.Where(r => r.Error is null && !Belongs(r.Node)).Select(r => r.Host)]
            );
            var unread = inventory.Where(h => h.Facts is not null).ExceptBy(read.Select(r => r.Host.Id), h => h.Id).ToList();
            var next = cluster
                .Missing.Select(a => unread.Find(h => FoundNode.AddressesOf(h).Contains(a)))
                .OfType<Host>()
                .Distinct()
                .ToList();
            if (next.Count == 0)
            {
                return cluster;
            }

            read.AddRange(await ReadAllAsync(next, stop));
        }
    }

    private async Task<List<(Host Host, FoundNode? Node, Message? Error)>> ReadAllAsync(IReadOnlyList<Host> hosts, CancellationToken stop)
    {
        var read = new (Host, FoundNode?, Message?)[hosts.Count];
        await Parallel.ForAsync(
            0,
            hosts.Count,
            new ParallelOptions { MaxDegreeOfParallelism = MemberSessions.Width, CancellationToken = stop },
            async (i, token) =>
            {
                try
                {
                    await using var session = await sessions.ConnectAsync(hosts[i], token);
                    read[i] = (hosts[i], await FoundNode.ReadAsync(hosts[i], session, time, token), null);
                }
                catch (HostException e)
                {
                    read[i] = (hosts[i], null, e.Reason);
                }
            }
        );
        return [.. read];
    }
}
