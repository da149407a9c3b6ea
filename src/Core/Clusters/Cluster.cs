namespace ClusterPanel.Core.Clusters;

/// <summary>A cluster that the panel has created, is creating or has adopted.</summary>
public sealed class Cluster
{
    /// <summary>ID of the cluster. Its hosts store it, to recognize commands of another cluster.</summary>
    public Guid Id { get; init; } = Guid.NewGuid();

    /// <summary>The name. It is unique among the clusters that were not reset.</summary>
    public required string Name { get; set; }

    /// <summary>The requested state.</summary>
    public required ClusterSpec Spec { get; set; }

    /// <summary>Whether the cluster is ready, or what is still incomplete.</summary>
    public ClusterStatus Status { get; set; }

    /// <summary>When the creation was requested.</summary>
    public DateTimeOffset CreatedAt { get; init; }

    /// <summary>When the creation succeeded, or null.</summary>
    public DateTimeOffset? ReadyAt { get; set; }

    /// <summary>ID of the package that hosts still need, or null. Until then, it cannot be removed.</summary>
    public Guid? NeededPackageId { get; set; }

    /// <summary>True if its owner has switched the daily test off. No plan depends on it, so it is not in the spec.</summary>
    public bool SkipsDailyTest { get; set; }

    /// <summary>For optimistic concurrency. Every update increments it.</summary>
    public int Version { get; set; }

    /// <summary>
    /// True after a reset that left no host to clean. Nothing of the cluster exists but its deployments and their logs, so lists omit it.
    /// </summary>
    public bool IsGone => Status == ClusterStatus.Removed && Spec.NotCleaned.Count == 0;

    /// <summary>True until a started creation or reset succeeds.</summary>
    public bool IsIncomplete => Status is ClusterStatus.Creating or ClusterStatus.Resetting;

    /// <summary>The cluster that <see cref="ClusterSpec.Holds"/> a host, by the host's ID.</summary>
    public static IReadOnlyDictionary<Guid, Cluster> ByHost(IEnumerable<Cluster> clusters) =>
        clusters
            .SelectMany(c => c.Spec.Members.Concat(c.Spec.NotCleaned), (cluster, member) => (member.HostId, Cluster: cluster))
            .DistinctBy(m => m.HostId)
            .ToDictionary(m => m.HostId, m => m.Cluster);

    /// <summary>A copy with another spec, for a planner. It is never stored.</summary>
    public Cluster With(ClusterSpec spec)
    {
        var copy = (Cluster)MemberwiseClone();
        copy.Spec = spec;
        return copy;
    }

    /// <summary>Sets the state that the cluster has from a deployment's first change on. New members belong to it from now on.</summary>
    /// <param name="spec">The spec after the change. A change that leaves no member is a reset.</param>
    /// <param name="neededPackageId">ID of the package that the change sends to hosts first, or null.</param>
    public void Begin(ClusterSpec spec, Guid? neededPackageId)
    {
        // A later change replaces a stopped one. An incomplete creation still needs its package.
        if (neededPackageId is not null || !IsIncomplete)
        {
            NeededPackageId = neededPackageId;
        }

        // A removed cluster can still have hosts to clean.
        if (spec.Members.Count == 0 && Status != ClusterStatus.Removed)
        {
            Status = ClusterStatus.Resetting;
        }

        // A change can stop after the removal of a master's etcd member, and a repair then lets the master join again.
        Spec = Spec with { HasKeptMasters = spec.HasKeptMasters };
        // In an upgrade, new ones are kept edits by hand. It can stop at a moment when only its plan has them.
        Spec = neededPackageId is null ? Spec : Spec with { Patches = spec.Patches, Files = spec.Files };
        if (Spec.Adopted is not null)
        {
            // A take-over finds the nodes that the owner has joined. The cluster stays an adopted one until all are taken over.
            Spec = Spec with { Members = [.. Spec.Members.UnionBy(spec.Members, m => m.HostId)] };
        }
        else if (spec.Members.Any(m => Spec.Members.All(o => o.HostId != m.HostId)))
        {
            // Until kubeadm's ConfigMaps have the kept edits, they would look as if somebody had removed them.
            Spec = spec.WithLeavingOf(Spec) with { KubeadmConfiguration = Spec.KubeadmConfiguration };
        }

        Version++;
    }

    /// <summary>Sets the state that the cluster has reached while a change continues.</summary>
    /// <param name="spec">The current spec.</param>
    /// <param name="neededPackageId">ID of the package that the change sends to hosts next, or null.</param>
    public void Reach(ClusterSpec spec, Guid? neededPackageId)
    {
        (Spec, NeededPackageId) = (spec, neededPackageId);
        Version++;
    }

    /// <summary>Sets the state that the cluster has after a creation or change has succeeded.</summary>
    /// <param name="spec">The new spec. Without members, the cluster no longer exists.</param>
    /// <param name="now">The current time.</param>
    public void Succeed(ClusterSpec spec, DateTimeOffset now)
    {
        (Spec, NeededPackageId) = (spec, null);
        Status = spec.Members.Count > 0 ? ClusterStatus.Ready : ClusterStatus.Removed;
        ReadyAt ??= now;
        Version++;
    }

    /// <summary>Removes a host from the list of hosts that left without being cleaned.</summary>
    public void GiveUp(Guid hostId)
    {
        Spec = Spec with { NotCleaned = [.. Spec.NotCleaned.Where(m => m.HostId != hostId)] };
        Version++;
    }

    /// <summary>Gives a member the name of its Node. Returns false for any other name.</summary>
    public bool TryRename(Guid hostId, string name)
    {
        if (Spec.Members.FirstOrDefault(m => m.HostId == hostId && m.NodeName == name) is not { } member)
        {
            return false;
        }

        var renamed = member with { HostName = name, GeneratedName = member.GeneratedName ?? member.HostName };
        Spec = Spec with { Members = [.. Spec.Members.Select(m => m == member ? renamed : m)] };
        Version++;
        return true;
    }

    /// <summary>Refuses changes that need a completed creation or reset.</summary>
    /// <exception cref="ConflictException">The creation or the reset is incomplete.</exception>
    public void ThrowIfIncomplete()
    {
        if (IsIncomplete)
        {
            throw new ConflictException(
                Status == ClusterStatus.Creating ? ClustersMessages.CreationIncomplete(Name) : ClustersMessages.ResetIncomplete(Name)
            );
        }
    }

    /// <summary>Refuses changes that need the panel's own layout on the hosts.</summary>
    /// <exception cref="ConflictException">The cluster was adopted.</exception>
    public void ThrowIfAdopted()
    {
        if (Spec.Adopted is not null)
        {
            throw new ConflictException(ClustersMessages.ClusterAdopted(Name));
        }
    }

    /// <summary>Refuses changes that need a cluster with nodes.</summary>
    /// <exception cref="ConflictException">The cluster is incomplete or was reset.</exception>
    public void ThrowUnlessReady()
    {
        ThrowIfIncomplete();
        if (Status == ClusterStatus.Removed)
        {
            throw new ConflictException(ClustersMessages.ClusterReset(Name));
        }
    }
}
