using System.Text.Json;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Reads how many pods of DNS, the pod network and kube-proxy are ready, and why one is not.</summary>
internal static class SystemWorkloads
{
    // The API server then responds from its cache, and does not ask etcd.
    private const string Cached = "resourceVersion=0";

    private const int MaxWorkloads = 20;
    private const int MaxPods = 100_000;

    /// <summary>The workloads, or null if the API server refuses to list them.</summary>
    public static async Task<IReadOnlyList<SystemWorkload>?> ReadAsync(
        ClusterSpec spec,
        ApiClient client,
        CancellationToken cancellationToken
    )
    {
        try
        {
            List<SystemWorkload> workloads = [];
            foreach (var kind in (await ListAsync(client, cancellationToken)).Take(MaxWorkloads).GroupBy(p => p.Kind).OrderBy(k => k.Key))
            {
                List<SystemPod> failing = [];
                foreach (var pods in kind.Where(p => Count(p.Ready) < Count(p.Wanted)))
                {
                    failing.AddRange(await FindFailingAsync(client, pods, cancellationToken));
                }

                workloads.Add(
                    new(kind.Key, kind.Sum(p => Count(p.Wanted)), kind.Sum(p => Count(p.Ready)))
                    {
                        FailingNodes =
                        [
                            .. spec
                                .Members.Select(m => m.NodeName)
                                .Intersect(failing.Select(p => p.Spec?.NodeName ?? ""))
                                .Order(StringComparer.Ordinal),
                        ],
                        Failure = await SystemPod.ExplainAsync(failing, client, cancellationToken),
                    }
                );
            }

            return workloads;
        }
        catch (Exception e) when (e is HttpRequestException { StatusCode: not null } or JsonException or InvalidDataException)
        {
            return null;
        }
    }

    private static int Count(int? pods) => Math.Clamp(pods ?? 0, 0, MaxPods);

    private static async Task<IEnumerable<Pods>> ListAsync(ApiClient client, CancellationToken cancellationToken)
    {
        var dns = await client.GetAsync<ApiList<ApiWorkload>>(
            $"/apis/apps/v1/namespaces/kube-system/deployments?labelSelector=k8s-app%3Dkube-dns&{Cached}",
            cancellationToken
        );
        var sets = await client.GetAsync<ApiList<ApiWorkload>>($"/apis/apps/v1/daemonsets?{Cached}", cancellationToken);
        return Enumerable.Concat(
            from d in dns.Items ?? []
            select new Pods(SystemWorkloadKind.Dns, d, d.Spec?.Replicas, d.Status?.ReadyReplicas),
            from s in sets.Items ?? []
            let kind = KindOf(s)
            where kind is not null && s.Status?.DesiredNumberScheduled > 0
            select new Pods(kind.Value, s, s.Status?.DesiredNumberScheduled, s.Status?.NumberReady)
        );
    }

    // Whatever its name and its namespace are, a pod network writes its configuration to the host.
    private static SystemWorkloadKind? KindOf(ApiWorkload set) =>
        set.Metadata is { Name: "kube-proxy", Namespace: "kube-system" } ? SystemWorkloadKind.KubeProxy
        : set.Spec?.Template?.Spec?.Volumes?.Any(v => v.HostPath?.Path?.Contains("cni/net.d", StringComparison.Ordinal) == true) == true
            ? SystemWorkloadKind.PodNetwork
        : null;

    private static async Task<IEnumerable<SystemPod>> FindFailingAsync(ApiClient client, Pods pods, CancellationToken cancellationToken)
    {
        if (pods.Owner.Spec?.Selector?.MatchLabels is not { Count: > 0 } labels)
        {
            return [];
        }

        var inNamespace = Uri.EscapeDataString($"metadata.namespace={pods.Owner.Metadata?.Namespace}");
        var labeled = Uri.EscapeDataString(string.Join(',', labels.Select(l => $"{l.Key}={l.Value}")));
        var list = await client.GetAsync<ApiList<SystemPod>>(
            $"/api/v1/pods?fieldSelector={inNamespace}&labelSelector={labeled}&{Cached}",
            cancellationToken
        );
        return (list.Items ?? []).Where(p => !p.IsReady && !p.HasEnded);
    }

    private sealed record Pods(SystemWorkloadKind Kind, ApiWorkload Owner, int? Wanted, int? Ready);
}
