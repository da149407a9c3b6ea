using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Changes;

/// <summary>Reads the hosts that a user has named, and then those hosts of the inventory that their masters know as nodes.</summary>
internal sealed class FoundClusterReader(MemberReader reader, IHostStore hosts, IClusterStore clusters, TimeProvider time)
{
    /// <param name="hostIds">The named hosts.</param>
    /// <param name="clusterId">The cluster's ID if the panel has adopted it, or null.</param>
    /// <exception cref="InvalidInputException">Field "hosts": one is no readable node of this cluster, or none is a master.</exception>
    public async Task<FoundCluster> ReadAsync(IEnumerable<Guid> hostIds, Guid? clusterId, CancellationToken cancellationToken)
    {
        var all = await hosts.ListAsync(cancellationToken);
        var otherClusters = (await clusters.ListAsync(cancellationToken)).Where(c => c.Id != clusterId);
        var taken = Cluster.ByHost(otherClusters);
        var inventory = all.Where(h => h.Facts is not null && !taken.ContainsKey(h.Id)).ToList();
        var read = await ReadAllAsync([.. hostIds.Distinct().Select(id => Named(id, all, taken))], cancellationToken);
        InvalidInputException.ThrowIfAny([
            .. read.Where(r => r.Node is null).Select(r => new FieldError("hosts", r.Error ?? AdoptionMessages.NoNode(r.Host.Name))),
        ]);
        var first = read.Select(r => r.Node!).FirstOrDefault(n => n.IsMaster)
            ?? throw new InvalidInputException("hosts", AdoptionMessages.NoMaster);
        bool Belongs(FoundNode? node) => node is not null && (first.Administrator is not { } cluster || node.BelongsTo(cluster));
        var others = read.Where(r => !Belongs(r.Node)).Select(r => r.Host.Name).ToList();
        if (others.Count > 0)
        {
            throw new InvalidInputException("hosts", AdoptionMessages.OtherCluster(others, first.Host.Name));
        }

        while (true)
        {
            var cluster = new FoundCluster(
                [.. read.Select(r => r.Node).Where(Belongs).OfType<FoundNode>().OrderBy(n => !n.IsMaster)],
                [.. read.Where(r => r.Error is null && !Belongs(r.Node)).Select(r => r.Host)]
            );
            var unread = inventory.ExceptBy(read.Select(r => r.Host.Id), h => h.Id).ToList();
            var next = cluster
                .Missing.Select(a => unread.Find(h => FoundNode.AddressesOf(h).Contains(a)))
                .OfType<Host>()
                .Distinct()
                .ToList();
            if (next.Count == 0)
            {
                return cluster;
            }

            read.AddRange(await ReadAllAsync(next, cancellationToken));
        }
    }

    private static Host Named(Guid id, IReadOnlyList<Host> all, IReadOnlyDictionary<Guid, Cluster> taken)
    {
        var host = all.FirstOrDefault(h => h.Id == id) ?? throw new InvalidInputException("hosts", HostsMessages.HostRemoved);
        if (taken.TryGetValue(id, out var cluster))
        {
            throw new InvalidInputException("hosts", AdoptionMessages.InPanel(host.Name, cluster.Name));
        }

        if (host.Facts is null)
        {
            throw new InvalidInputException("hosts", AdoptionMessages.HostNotReady(host.Name));
        }

        return host;
    }

    private async Task<List<(Host Host, FoundNode? Node, Message? Error)>> ReadAllAsync(
        List<Host> some,
        CancellationToken cancellationToken
    )
    {
        var byId = some.ToDictionary(h => h.Id);
        var read = await reader.ReadAllAsync<FoundNode?[]>(
            some.Select(FoundNode.Unknown),
            async (member, session) => [await FoundNode.ReadAsync(byId[member.HostId], session, time.GetUtcNow(), cancellationToken)],
            cancellationToken
        );
        return [.. read.Select(r => (byId[r.Member.HostId], r.Answer?[0], r.Error?.Reason))];
    }
}
