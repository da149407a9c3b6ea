using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Api.Contracts;
using Role = ClusterPanel.Core.Access.Role;

namespace ClusterPanel.Web.Api;

/// <summary>What explains a cluster's trouble. Each route has one source, so that a dead one does not hide the others.</summary>
internal static class DiagnosisApi
{
    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("/warnings", WarningsAsync).WithSummary("Read the latest warning events");
        group.MapGet("/failing-pods", FailingPodsAsync).WithSummary("Read the failing system pods");
        group.MapGet("/nodes/{name}/usage", UsageAsync).WithSummary("Read a node's CPU, memory, disks and units");
        group.MapGet("/nodes/{name}/conditions", ConditionsAsync).WithSummary("Read a node's conditions");
        group.MapGet("/nodes/{name}/pods", PodsAsync).WithSummary("Read a node's pods");
        group.MapGet("/nodes/{name}/what-if", WhatIfAsync).WithSummary("Read what the loss of a node would cost");
        group.MapGet("/node-requests", RequestsAsync).WithSummary("Read the requested and allocatable CPU and memory of all nodes");
        group.MapGet("/volumes", VolumesAsync).WithSummary("Read the volumes that are bound to a node, with their used space");
        group
            .MapGet("/nodes/{name}/logs/{log}", NodeLogAsync)
            .WithSummary("Read the last lines of a node's unit or static pod, such as kubelet or etcd")
            .WithMetadata(new NeedsRole(Role.Operator));
        group
            .MapGet("/pods/{namespace}/{name}/log", PodLogAsync)
            .WithSummary("Read the last lines of a system pod's failing container")
            .WithMetadata(new NeedsRole(Role.Operator));
    }

    private static async Task<IEnumerable<EventAnswer>> WarningsAsync(
        Guid id,
        ClusterService clusters,
        DiagnosisService diagnosis,
        CancellationToken cancellationToken
    ) =>
        (await diagnosis.ReadWarningsAsync(await ClustersApi.RequireAsync(id, clusters, cancellationToken), cancellationToken)).Select(e =>
            e.ToContract()
        );

    private static async Task<IEnumerable<PodAnswer>> FailingPodsAsync(
        Guid id,
        ClusterService clusters,
        DiagnosisService diagnosis,
        CancellationToken cancellationToken
    ) =>
        (await diagnosis.ReadFailingPodsAsync(await ClustersApi.RequireAsync(id, clusters, cancellationToken), cancellationToken)).Select(
            p => p.ToContract()
        );

    private static async Task<LastLinesAnswer> PodLogAsync(
        Guid id,
        string @namespace,
        string name,
        ClusterService clusters,
        DiagnosisService diagnosis,
        CancellationToken cancellationToken
    ) =>
        new(
            await diagnosis.ReadPodLogAsync(
                await ClustersApi.RequireAsync(id, clusters, cancellationToken),
                @namespace,
                name,
                cancellationToken
            )
        );

    private static async Task<UsageAnswer> UsageAsync(
        Guid id,
        string name,
        ClusterService clusters,
        DiagnosisService diagnosis,
        CancellationToken cancellationToken
    )
    {
        var (cluster, node) = await NodesApi.RequireAsync(id, name, clusters, cancellationToken);
        return (await diagnosis.ReadUsageAsync(cluster, node, cancellationToken)).ToContract();
    }

    private static async Task<IEnumerable<ConditionAnswer>> ConditionsAsync(
        Guid id,
        string name,
        ClusterService clusters,
        DiagnosisService diagnosis,
        CancellationToken cancellationToken
    )
    {
        var (cluster, node) = await NodesApi.RequireAsync(id, name, clusters, cancellationToken);
        return (await diagnosis.ReadConditionsAsync(cluster, node, cancellationToken)).Select(c => c.ToContract());
    }

    private static async Task<IEnumerable<PodAnswer>> PodsAsync(
        Guid id,
        string name,
        ClusterService clusters,
        DiagnosisService diagnosis,
        CancellationToken cancellationToken
    )
    {
        var (cluster, node) = await NodesApi.RequireAsync(id, name, clusters, cancellationToken);
        return (await diagnosis.ReadPodsAsync(cluster, node, cancellationToken)).Select(p => p.ToContract());
    }

    private static async Task<WhatIfAnswer> WhatIfAsync(
        Guid id,
        string name,
        ClusterService clusters,
        WhatIfService whatIf,
        CancellationToken cancellationToken
    )
    {
        var (cluster, node) = await NodesApi.RequireAsync(id, name, clusters, cancellationToken);
        return (await whatIf.ReadLossAsync(cluster, node, cancellationToken)).ToContract();
    }

    private static async Task<IEnumerable<NodeRequestsAnswer>> RequestsAsync(
        Guid id,
        ClusterService clusters,
        WhatIfService whatIf,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        return (await whatIf.ReadPlacementAsync(cluster, cancellationToken)).Requests.Select(r => r.ToContract());
    }

    private static async Task<IEnumerable<VolumeAnswer>> VolumesAsync(
        Guid id,
        ClusterService clusters,
        WhatIfService whatIf,
        VolumeService volumes,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        var placement = await whatIf.ReadPlacementAsync(cluster, cancellationToken);
        var measured = await volumes.MeasureAsync(cluster, placement.NodeVolumes, cancellationToken);
        return measured.Select(v => new VolumeAnswer(v.Name, v.Claim, v.Node, v.LacksNode, v.Path, v.UsedBytes));
    }

    private static async Task<LastLinesAnswer> NodeLogAsync(
        Guid id,
        string name,
        string log,
        ClusterService clusters,
        DiagnosisService diagnosis,
        CancellationToken cancellationToken
    )
    {
        var (cluster, node) = await NodesApi.RequireAsync(id, name, clusters, cancellationToken);
        return new(await diagnosis.ReadNodeLogAsync(cluster, node, log, cancellationToken));
    }
}
