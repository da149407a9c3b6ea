using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Changes;

/// <summary>Adds clusters that another tool has made. Nothing here changes a host or an object of the cluster.</summary>
public sealed class AdoptionService(
    IAccess access,
    HostService hosts,
    IHostStore inventory,
    MemberReader reader,
    IClusterStore clusters,
    IBackupStore backups,
    TimeProvider time
)
{
    /// <summary>Reads a cluster, and stores nothing.</summary>
    /// <param name="hostIds">At least one master. Other nodes are read too if their hosts are in the inventory, with facts.</param>
    /// <exception cref="InvalidInputException">Field "hosts" is invalid.</exception>
    public async Task<AdoptionReport> ReadAsync(IReadOnlyList<Guid> hostIds, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Administrator, cancellationToken);
        return AdoptionFindings.Report(await FindAsync(hostIds, cancellationToken), time.GetUtcNow());
    }

    /// <summary>Adds hosts with the login of another host, and reads their keys. Skips addresses without an SSH server.</summary>
    /// <param name="likeHostId">The host whose credential, user, port and jump host they get.</param>
    /// <param name="addresses">Their addresses, each with a port if it has another.</param>
    /// <returns>The hosts at these addresses that still need an approved key or facts.</returns>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    public async Task<IReadOnlyList<Host>> AddHostsAsync(
        Guid likeHostId,
        IReadOnlyList<string> addresses,
        CancellationToken cancellationToken
    )
    {
        await access.RequireAsync(Role.Administrator, cancellationToken);
        var all = await hosts.ListAsync(cancellationToken);
        var like = all.FirstOrDefault(h => h.Id == likeHostId) ?? throw new InvalidInputException("hostId", HostsMessages.HostRemoved);
        var wanted = Parse(addresses, like);
        var known = all.Where(h => wanted.Exists(w => w.Address == h.Address)).ToList();
        var lacking = wanted.ExceptBy(known.Select(h => h.Address), w => w.Address).ToList();
        var added = lacking.Count == 0 ? [] : await hosts.AddAsync(lacking, like.CredentialId, null, cancellationToken);
        var seen = await Task.WhenAll(
            added.Concat(known.Where(h => h.TrustedKey is null || h.Facts is null)).Select(h => hosts.ReadKeyAsync(h.Id, cancellationToken))
        );

        // The address of a node that has left long ago must not stay in the inventory.
        foreach (var silent in seen.Where(h => h.SeenKey is null).IntersectBy(added.Select(h => h.Id), h => h.Id))
        {
            await hosts.DeleteAsync(silent.Id, CancellationToken.None);
        }

        return [.. seen.Where(h => h.SeenKey is not null)];
    }

    /// <summary>Reads a cluster again, and stores it with its administrator's kubeconfig and the default schedule of backups.</summary>
    /// <param name="name">Its name in the panel.</param>
    /// <param name="hostIds">The hosts of its report, so that none that has failed since is left out unnoticed.</param>
    /// <exception cref="InvalidInputException">Field "name" or "hosts" is invalid.</exception>
    /// <exception cref="ConflictException">Its report has obstacles, or another cluster has its name.</exception>
    public async Task<Cluster> AdoptAsync(string? name, IReadOnlyList<Guid> hostIds, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        if (name is null || !ClusterRequestRules.IsName(name))
        {
            throw new InvalidInputException("name", PreflightMessages.ClusterNameInvalid);
        }

        var found = await FindAsync(hostIds, cancellationToken);
        if (AdoptionObstacles.Of(found).ToList() is [_, ..] obstacles)
        {
            throw new ConflictException(Message.Join(" ", obstacles));
        }

        var cluster = new Cluster
        {
            Name = name,
            Spec = found.Spec(name),
            Status = ClusterStatus.Ready,
            CreatedAt = time.GetUtcNow(),
            ReadyAt = time.GetUtcNow(),
        };
        var entry = actor.Did("cluster.adopt", ChangesMessages.AuditedCluster(cluster), null, string.Join(", ", found.Names));
        await clusters.AddAsync(cluster, found.First.Administrator!, entry, cancellationToken);
        var first = FirstSchedule.Of(cluster, null, actor, cluster.CreatedAt);
        await backups.SaveScheduleAsync(first.Schedule, first.Entry, CancellationToken.None);
        return cluster;
    }

    private static List<NewHost> Parse(IReadOnlyList<string> addresses, Host like)
    {
        try
        {
            return
            [
                .. addresses
                    .Select(HostRange.Parse)
                    .SelectMany(r => r.Hosts, (r, a) => new NewHost(HostList.NameOf(a), a, r.Port ?? like.Port, like.User, like.BastionId))
                    .Take(HostList.MaxHosts + 1),
            ];
        }
        catch (FormatException e)
        {
            throw new InvalidInputException("addresses", e.Reason);
        }
    }

    private Task<FoundCluster> FindAsync(IReadOnlyList<Guid> hostIds, CancellationToken cancellationToken) =>
        new FoundClusterReader(reader, inventory, clusters, time).ReadAsync(hostIds, null, cancellationToken);
}
