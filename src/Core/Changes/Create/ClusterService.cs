using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Changes;

/// <summary>Reads and manages existing clusters.</summary>
public sealed class ClusterService(
    IAccess access,
    IClusterStore store,
    IDeploymentStore deployments,
    IClusterApi api,
    ClusterViews views,
    HostsHealthService health,
    IAuditStore audit,
    TimeProvider time
)
{
    private const int RecentDeployments = 20;

    // Longer than the 30 s after which a read over SSH stops.
    private static readonly TimeSpan FirstReadTimeout = TimeSpan.FromSeconds(40);

    /// <summary>All clusters, sorted by name.</summary>
    public async Task<IReadOnlyList<Cluster>> ListAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.ListAsync(cancellationToken);
    }

    /// <summary>The cluster with this ID, or null.</summary>
    public async Task<Cluster?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.FindAsync(id, cancellationToken);
    }

    /// <summary>The last view of a cluster.</summary>
    /// <param name="id">ID of the cluster.</param>
    /// <param name="soon">True to request another read as soon as possible.</param>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<ClusterView> ViewAsync(Guid id, bool soon, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        if (soon)
        {
            views.Ask(id);
        }

        return views.Show(id);
    }

    /// <summary>
    /// The last view of a cluster, which is refreshed soon. Waits for a view if the cluster has just become ready, or if the last one is
    /// old, because the panel reads one of many clusters rarely while nobody looks at it.
    /// </summary>
    /// <param name="condition">
    /// Whether a view has what the caller needs. Another view is returned only if the cluster is not ready, or if none comes in time.
    /// </param>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<ClusterView> FirstViewAsync(Cluster cluster, Func<ClusterView, bool> condition, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        if (cluster.Status != ClusterStatus.Ready)
        {
            return views.Of(cluster.Id);
        }

        views.Ask(cluster.Id);

        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(FirstReadTimeout);
        try
        {
            return await views.OnceAsync(cluster.Id, v => condition(v) && v.Health?.IsOld(time.GetUtcNow()) != true, timeout.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return views.Of(cluster.Id);
        }
    }

    /// <summary>When the last deployment that can change the cluster's health has ended. The earliest time if none has.</summary>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<DateTimeOffset> FindLastChangeAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var recent = await deployments.ListAsync(id, RecentDeployments, cancellationToken);

        // The clock of another panel can be ahead.
        return recent.Where(d => d.Kind != DeploymentKind.BackUp && d.EndedAt <= time.GetUtcNow()).Max(d => d.EndedAt)
            ?? DateTimeOffset.MinValue;
    }

    /// <summary>The current labels and taints of all nodes by name, as <see cref="Kubernetes.NodeLabel"/> writes them.</summary>
    /// <exception cref="ConflictException">The cluster no longer exists, is incomplete or was reset.</exception>
    /// <exception cref="Hosts.HostUnreachableException">No master responded.</exception>
    public async Task<IReadOnlyDictionary<string, IReadOnlyList<string>>> ReadLabelsAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var cluster = await store.RequireAsync(id, cancellationToken);
        cluster.ThrowUnlessReady();
        return await api.ReadLabelsAsync(cluster, cancellationToken);
    }

    /// <summary>Cordons a node: it keeps its pods, but gets no new ones.</summary>
    /// <exception cref="InvalidInputException">The cluster has no such node.</exception>
    /// <exception cref="ConflictException">The cluster is incomplete or was reset, or a deployment of it is not finished.</exception>
    /// <exception cref="Hosts.HostUnreachableException">No master responded.</exception>
    public async Task CordonAsync(Guid id, string node, CancellationToken cancellationToken) =>
        await SetSchedulableAsync(await access.RequireAsync(Role.Operator, cancellationToken), id, node, false, cancellationToken);

    /// <summary>Uncordons a node.</summary>
    /// <exception cref="InvalidInputException">The cluster has no such node.</exception>
    /// <exception cref="ConflictException">The cluster is incomplete or was reset, or a deployment of it is not finished.</exception>
    /// <exception cref="Hosts.HostUnreachableException">No master responded.</exception>
    public async Task UncordonAsync(Guid id, string node, CancellationToken cancellationToken) =>
        await SetSchedulableAsync(await access.RequireAsync(Role.Operator, cancellationToken), id, node, true, cancellationToken);

    private async Task SetSchedulableAsync(Actor actor, Guid id, string node, bool schedulable, CancellationToken cancellationToken)
    {
        var action = schedulable ? "node.uncordon" : "node.cordon";
        var cluster = await store.RequireAsync(id, cancellationToken);
        cluster.ThrowUnlessReady();

        // A drained node must stay empty until its deployment has ended.
        if (await deployments.FindCurrentAsync(id, cancellationToken) is { IsFinished: false } unfinished)
        {
            throw new ConflictException(unfinished.InTheWay);
        }

        // A host that left and came back stays cordoned until it is clean.
        if (cluster.Spec.Members.All(m => m.NodeName != node))
        {
            throw new InvalidInputException("name", ChangesMessages.NodeUnknown(node, cluster));
        }

        // The cluster is not part of a database transaction. The log therefore first gets the request, and then the result.
        var target = ChangesMessages.AuditedNode(node, cluster);
        await audit.AddAsync(actor.Asked(action, target), cancellationToken);
        try
        {
            await api.SetSchedulableAsync(cluster, node, schedulable, cancellationToken);
        }
        catch (Hosts.HostException e)
        {
            await audit.AddAsync(actor.Failed(action, target, e.Reason), CancellationToken.None);
            throw;
        }

        await audit.AddAsync(actor.Did(action, target), CancellationToken.None);
        views.Ask(id);
    }

    /// <summary>
    /// Removes a host from the list of hosts that were not cleaned, because it was destroyed or reinstalled. Deletes the record of its
    /// original state.
    /// </summary>
    /// <exception cref="InvalidInputException">The host is not on that list.</exception>
    /// <exception cref="ConflictException">The host responds, or a deployment or the reset of the cluster is not finished.</exception>
    public async Task GiveUpHostAsync(Guid id, Guid hostId, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var cluster = await store.RequireAsync(id, cancellationToken);
        var host = cluster.Spec.NotCleaned.FirstOrDefault(m => m.HostId == hostId)
            ?? throw new InvalidInputException("name", ChangesMessages.HostNotLeft(cluster));
        cluster.ThrowIfIncomplete();
        if (await health.ReachAsync([host], cancellationToken) is [{ Why: null }])
        {
            throw new ConflictException(ChangesMessages.HostReachable(host));
        }

        await store.GiveUpHostAsync(id, hostId, actor.Did("host.give-up", ChangesMessages.AuditedHost(host, cluster)), cancellationToken);
    }

    /// <inheritdoc cref="IDeploymentStore.FindLastTestAsync"/>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<Deployment?> FindLastTestAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await deployments.FindLastTestAsync(id, cancellationToken);
    }

    /// <summary>Switches the daily test of a cluster on or off.</summary>
    /// <exception cref="ConflictException">The cluster no longer exists.</exception>
    public async Task SetDailyTestAsync(Guid id, bool enabled, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var cluster = await store.RequireAsync(id, cancellationToken);
        var entry = actor.Did(enabled ? "cluster.daily-test-on" : "cluster.daily-test-off", ChangesMessages.AuditedCluster(cluster));
        await store.SetDailyTestAsync(id, enabled, entry, cancellationToken);
    }

    /// <summary>Removes a cluster from the panel. Its hosts stay as they are.</summary>
    /// <exception cref="ConflictException">A deployment of the cluster is not finished.</exception>
    public async Task DeleteAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (await store.FindAsync(id, cancellationToken) is { } cluster)
        {
            await store.DeleteAsync(
                id,
                actor.Did("cluster.forget", ChangesMessages.AuditedCluster(cluster), cluster.Status.ToString()),
                cancellationToken
            );
        }
    }
}
