using System.Net;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Asks a cluster's API whether the control plane does its work. It creates nothing.</summary>
internal static class ClusterWorkReader
{
    // The pod meets the strictest Pod Security Standard, so that the request reaches the webhooks.
    private const string Pod = """
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"clusterpanel-dry-run"},"spec":{"containers":[{"name":"pause","image":"pause",
        "securityContext":{"runAsNonRoot":true,"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},
        "seccompProfile":{"type":"RuntimeDefault"}}}]}}
        """;

    // The API server's own groups have this label.
    private const string Apis =
        "/apis/apiregistration.k8s.io/v1/apiservices?labelSelector=%21kube-aggregator.kubernetes.io%2Fautomanaged&resourceVersion=0";

    private const string Leases = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/";
    private const int MaxApis = 5;

    public static async Task<ClusterWork> ReadAsync(ApiClient client, DateTimeOffset now, CancellationToken cancellationToken)
    {
        Dictionary<string, LeaderLease> leaders = [];
        foreach (var name in ClusterWork.Leaders)
        {
            if (await FindAsync<Lease>(client, Leases + name, cancellationToken) is { Spec: { RenewTime: { } renewed } lease })
            {
                leaders[name] = new(renewed, TimeSpan.FromSeconds(Math.Clamp(lease.LeaseDurationSeconds ?? 0, 0, 3600)), now);
            }
        }

        var unavailable =
            from api in (await FindAsync<ApiList<ApiService>>(client, Apis, cancellationToken))?.Items ?? []
            from condition in api.Status?.Conditions ?? []
            where condition is { Type: "Available", Status: "False" }
            select (ApiText.Line(api.Metadata?.Name), ApiText.Line(condition.Message));
        return new(now, leaders, [.. unavailable.Take(MaxApis)], await WhyNotAdmittedAsync(client, cancellationToken));
    }

    // A policy or a quota that refuses the pod answers with 4xx, a webhook that cannot be reached with 5xx.
    private static async Task<string?> WhyNotAdmittedAsync(ApiClient client, CancellationToken cancellationToken) =>
        await client.PostAsync<Failure>("/api/v1/namespaces/default/pods?dryRun=All&timeout=3s", Pod, cancellationToken)
            is { Code: >= 500 } failure
            ? ApiText.Line(failure.Message)
            : null;

    // Old versions elect their leaders without a Lease.
    private static async Task<T?> FindAsync<T>(ApiClient client, string path, CancellationToken cancellationToken)
        where T : class
    {
        try
        {
            return await client.GetAsync<T>(path, cancellationToken);
        }
        catch (HttpRequestException e) when (e.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }
    }

    private sealed record Lease(LeaseSpec? Spec);

    private sealed record LeaseSpec(DateTimeOffset? RenewTime, int? LeaseDurationSeconds);

    private sealed record ApiService(ApiMetadata? Metadata, ApiPod.PodStatus? Status);

    private sealed record Failure(int? Code, string? Message);
}
