using System.Text.Json;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Reads how many pods of DNS, the pod network and kube-proxy are ready. It keeps no text of the response.</summary>
internal static class SystemWorkloads
{
    // The API server then responds from its cache, and does not ask etcd.
    private const string Cached = "0";

    private const int MaxWorkloads = 20;
    private const int MaxPods = 100_000;

    /// <summary>The workloads, or null if the API server refuses to list them.</summary>
    public static async Task<IReadOnlyList<SystemWorkload>?> ReadAsync(ClusterSpec spec, Kubernetes client, CancellationToken stop)
    {
        try
        {
            List<SystemWorkload> workloads = [];
            foreach (var kind in (await ListAsync(client, stop)).Take(MaxWorkloads).GroupBy(p => p.Kind).OrderBy(k => k.Key))
            {
                HashSet<string?> failing = [];
                foreach (var pods in kind.Where(p => Count(p.Ready) < Count(p.Wanted)))
                {
                    failing.UnionWith(await FindFailingNodesAsync(client, pods, stop));
                }

                workloads.Add(
                    new(kind.Key, kind.Sum(p => Count(p.Wanted)), kind.Sum(p => Count(p.Ready)))
                    {
                        FailingNodes = [.. spec.Members.Select(m => m.NodeName).Where(failing.Contains).Order(StringComparer.Ordinal)],
                    }
                );
            }

            return workloads;
        }
        catch (Exception e) when (e is HttpOperationException or JsonException or InvalidDataException)
        {
            return null;
        }
    }

    private static int Count(int? pods) => Math.Clamp(pods ?? 0, 0, MaxPods);

    private static async Task<IEnumerable<Pods>> ListAsync(Kubernetes client, CancellationToken stop)
    {
        var dns = await client.AppsV1.ListNamespacedDeploymentAsync(
            "kube-system",
            labelSelector: "k8s-app=kube-dns",
            resourceVersion: Cached,
            cancellationToken: stop
        );
        var sets = await client.AppsV1.ListDaemonSetForAllNamespacesAsync(resourceVersion: Cached, cancellationToken: stop);
        return Enumerable.Concat(
            from d in dns.Items ?? []
            select new Pods(SystemWorkloadKind.Dns, d.Namespace(), d.Spec?.Selector, d.Spec?.Replicas, d.Status?.ReadyReplicas),
            from s in sets.Items ?? []
            let kind = KindOf(s)
            where kind is not null && s.Status?.DesiredNumberScheduled > 0
            select new Pods(kind.Value, s.Namespace(), s.Spec?.Selector, s.Status.DesiredNumberScheduled, s.Status.NumberReady)
        );
    }

    // Whatever its name and its namespace are, a pod network writes its configuration to the host.
    private static SystemWorkloadKind? KindOf(V1DaemonSet set) =>
        set.Metadata is { Name: "kube-proxy", NamespaceProperty: "kube-system" } ? SystemWorkloadKind.KubeProxy
        : set.Spec?.Template?.Spec?.Volumes?.Any(v => v.HostPath?.Path?.Contains("cni/net.d", StringComparison.Ordinal) == true) == true
            ? SystemWorkloadKind.PodNetwork
        : null;

    private static async Task<IEnumerable<string?>> FindFailingNodesAsync(Kubernetes client, Pods pods, CancellationToken stop)
    {
        if (pods.Selector?.MatchLabels is not { Count: > 0 } labels)
        {
            return [];
        }

        var list = await client.CoreV1.ListPodForAllNamespacesAsync(
            fieldSelector: $"metadata.namespace={pods.Namespace}",
            labelSelector: string.Join(',', labels.Select(l => $"{l.Key}={l.Value}")),
            resourceVersion: Cached,
            cancellationToken: stop
        );
        return (list.Items ?? [])
            .Where(p => p.Status?.Conditions?.Any(c => c is { Type: "Ready", Status: "True" }) != true)
            .Select(p => p.Spec?.NodeName);
    }

    private sealed record Pods(SystemWorkloadKind Kind, string? Namespace, V1LabelSelector? Selector, int? Wanted, int? Ready);
}
