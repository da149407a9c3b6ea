using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Api.Contracts;
using ClusterStatus = ClusterPanel.Core.Clusters.ClusterStatus;
using Role = ClusterPanel.Core.Access.Role;

namespace ClusterPanel.Web.Api;

/// <summary>What a cluster's API and its hosts report.</summary>
internal static class ClusterStateApi
{
    public static void Map(RouteGroupBuilder group)
    {
        group
            .MapGet("/{id:guid}/state", StateAsync)
            .WithSummary("Get the cluster's nodes and what needs attention; with quick=true, do not wait for its edits by hand");
        group.MapGet("/{id:guid}/labels", LabelsAsync).WithSummary("Get the labels and taints of all nodes");
        group.MapGet("/{id:guid}/history", HistoryAsync).WithSummary("List health and deployments of the last 90 days, newest first");
        group.MapGet("/{id:guid}/etcd", EtcdAsync).WithSummary("Get the etcd members");
        group.MapGet("/{id:guid}/loadbalancers", BalancersAsync).WithSummary("Get each worker's load balancer with its list of masters");
        group.MapGet("/{id:guid}/certificates", CertificatesAsync).WithSummary("Read all certificates and kubeconfigs on all nodes");
        group
            .MapGet("/{id:guid}/leftovers", LeftoversAsync)
            .WithSummary("Read what a reset or a cleanup would undo on each host")
            .WithMetadata(new NeedsRole(Role.Operator));
    }

    private static async Task<StateAnswer> StateAsync(
        Guid id,
        bool? quick,
        ClusterService clusters,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        // While no page shows the cluster, its edits are read much less often than its nodes.
        var recently = time.GetUtcNow().AddMinutes(-2);
        var changedAt = await clusters.FindLastChangeAsync(id, cancellationToken);
        var view = await clusters.FirstViewAsync(cluster, v => IsRead(v) && (quick == true || IsCurrent(v)), cancellationToken);
        return StateAnswer.Of(cluster.Spec, view, view.IsReadSince(changedAt));

        static bool IsRead(ClusterView view) => view.Error is not null || view is { State: not null, Report.ReadAt: not null };

        bool IsCurrent(ClusterView view) =>
            (changedAt == DateTimeOffset.MinValue || view.IsReadSince(changedAt))
            && (view.Error is not null || (view.Edits?.ReadAt > recently && view.Edits.ClusterVersion >= cluster.Version));
    }

    private static async Task<IReadOnlyList<LabelsAnswer>> LabelsAsync(
        Guid id,
        ClusterService clusters,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        return
        [
            .. (await clusters.ReadLabelsAsync(cluster.Id, cancellationToken))
                .OrderBy(n => n.Key, StringComparer.Ordinal)
                .Select(n => new LabelsAnswer(n.Key, n.Value)),
        ];
    }

    private static async Task<Page<HistoryAnswer>> HistoryAsync(
        Guid id,
        int? skip,
        int? take,
        ClusterService clusters,
        HealthHistoryService history,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        return Page<HistoryAnswer>.Of(await history.ReadAsync(cluster, cancellationToken), skip, take, HistoryAnswer.Of);
    }

    private static async Task<EtcdAnswer> EtcdAsync(Guid id, ClusterService clusters, CancellationToken cancellationToken) =>
        EtcdAnswer.Of(await ClustersApi.RequireAsync(id, clusters, cancellationToken), await HealthAsync(id, clusters, cancellationToken));

    private static async Task<IReadOnlyList<BalancerAnswer>> BalancersAsync(
        Guid id,
        ClusterService clusters,
        CancellationToken cancellationToken
    ) => BalancerAnswer.Of(await HealthAsync(id, clusters, cancellationToken));

    private static async Task<CertificatesAnswer> CertificatesAsync(
        Guid id,
        ClusterService clusters,
        ClusterCertificateService certificates,
        CancellationToken cancellationToken
    ) =>
        CertificatesAnswer.Of(
            await certificates.ReadAsync(await ClustersApi.RequireAsync(id, clusters, cancellationToken), cancellationToken)
        );

    private static async Task<IReadOnlyList<LeftAnswer>> LeftoversAsync(
        Guid id,
        ClusterService clusters,
        HostLeftovers leftovers,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        return await Task.WhenAll(
            cluster
                .Spec.Members.Concat(cluster.Spec.NotCleaned)
                .Select(async member =>
                {
                    try
                    {
                        return new LeftAnswer(member.HostName, await leftovers.ListAsync(cluster.Spec, member, cancellationToken), null);
                    }
                    catch (Exception e) when (e is HostException or ConflictException)
                    {
                        return new LeftAnswer(member.HostName, [], e.Message);
                    }
                })
        );
    }

    private static async Task<HostsHealth> HealthAsync(Guid id, ClusterService clusters, CancellationToken cancellationToken)
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        return (await clusters.FirstViewAsync(cluster, v => v.Health is not null, cancellationToken)).Health
            ?? throw new ConflictException(
                cluster.Status == ClusterStatus.Ready ? ApiMessages.HostsNotReadYet : ApiMessages.ClusterNotReady
            );
    }
}
