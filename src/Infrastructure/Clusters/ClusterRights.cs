using System.Net;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Infrastructure.Clusters;

/// <inheritdoc/>
internal sealed class ClusterRights(ClusterApi api, TimeProvider time) : IClusterRights
{
    private const string Enforce = "pod-security.kubernetes.io/enforce";
    private const int MaxObjections = 5;
    private const int LongestObjection = 300;
    private const int MaxPolls = 20;

    private const string PrivilegedPod = """
        {"apiVersion":"v1","kind":"Pod","metadata":{"generateName":"clusterpanel-trial-"},
         "spec":{"containers":[{"name":"trial","image":"trial.invalid/none","securityContext":{"privileged":true}}]}}
        """;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    public async Task BindAsync(Cluster cluster, PersonalKubeconfig kubeconfig, CancellationToken cancellationToken)
    {
        foreach (var (space, json) in kubeconfig.Bindings())
        {
            // A master that has not answered in time can have created it.
            await SendAsync(cluster, HttpMethod.Post, RoleBindings.PathIn(space), json, HttpStatusCode.Conflict, cancellationToken);
        }
    }

    public async Task UnbindAsync(Cluster cluster, IReadOnlyList<PersonalKubeconfig> kubeconfigs, CancellationToken cancellationToken)
    {
        var subjects = kubeconfigs.Select(k => new BindingSubject(BindingSubject.User, k.Subject)).ToHashSet();
        var edits = await RoleBindings.TakeOutAsync(subjects.Contains, path =>
            api.RequestAsync(cluster, (connection, token) => connection.Client.GetAsync<JsonObject>(path, token), cancellationToken)
        );

        // The panel's own bindings give the most rights, and must go also if a webhook protects one of the owner's.
        foreach (var edit in edits.OrderByDescending(e => e.Path.Contains(PersonalKubeconfig.Label, StringComparison.Ordinal)))
        {
            var method = edit.Json is null ? HttpMethod.Delete : HttpMethod.Put;
            await SendAsync(cluster, method, edit.Path, edit.Json, HttpStatusCode.NotFound, cancellationToken);
        }
    }

    public Task<NamespaceSecurity?> InspectAsync(Cluster cluster, string space, CancellationToken cancellationToken) =>
        api.RequestAsync(cluster, (connection, token) => InspectAsync(connection.Client, cluster, space, token), cancellationToken);

    public async Task EnforceBaselineAsync(Cluster cluster, string space, CancellationToken cancellationToken)
    {
        await SendAsync(cluster, HttpMethod.Patch, PathOf(space), Labels(new() { [Enforce] = "baseline" }), null, cancellationToken);

        // API servers read the label from a cache.
        for (var poll = 0; poll < MaxPolls; poll++)
        {
            if (await api.RequestAsync(cluster, (c, token) => RefusesPrivilegedAsync(c.Client, space, token), cancellationToken))
            {
                return;
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    private static async Task<NamespaceSecurity?> InspectAsync(
        ApiClient client,
        Cluster cluster,
        string space,
        CancellationToken cancellationToken
    )
    {
        var selector = Uri.EscapeDataString($"metadata.name={space}");
        var found = await client.GetAsync<ApiList<ApiNamespace>>($"/api/v1/namespaces?fieldSelector={selector}", cancellationToken);
        if (found.Items is not [var only])
        {
            return null;
        }

        // Pod Security examines the running pods only if the policy changes, so the trial also names a version.
        var trial = Labels(new() { [Enforce] = "baseline", [$"{Enforce}-version"] = $"v1.{cluster.Spec.Version.Minor}" });
        var warnings = await client.TryPatchAsync(PathOf(space), trial, cancellationToken);
        var areOfPodSecurity = warnings.Any(w =>
            w.Replace(" ", "", StringComparison.Ordinal).Contains("PodSecurity", StringComparison.Ordinal)
        );
        return new(
            await RefusesPrivilegedAsync(client, space, cancellationToken),
            only.Metadata?.Labels?.GetValueOrDefault(Enforce) == "privileged",
            areOfPodSecurity
                ? [.. warnings.Take(MaxObjections).Select(w => new string([.. w.Where(c => !char.IsControl(c)).Take(LongestObjection)]))]
                : []
        );
    }

    private static async Task<bool> RefusesPrivilegedAsync(ApiClient client, string space, CancellationToken cancellationToken)
    {
        var refusal = await client.PostAsync<ApiStatus>($"{PathOf(space)}/pods?dryRun=All", PrivilegedPod, cancellationToken);
        return refusal?.Message?.Contains("violates PodSecurity", StringComparison.Ordinal) == true;
    }

    private static string PathOf(string space) => $"/api/v1/namespaces/{Uri.EscapeDataString(space)}";

    private static string Labels(JsonObject labels) =>
        new JsonObject { ["metadata"] = new JsonObject { ["labels"] = labels } }.ToJsonString();

    private Task<bool> SendAsync(
        Cluster cluster,
        HttpMethod method,
        string path,
        string? json,
        HttpStatusCode? harmless,
        CancellationToken cancellationToken
    ) =>
        api.RequestAsync(
            cluster,
            (connection, token) => connection.Client.SendAsync(method, path, json, harmless, token),
            cancellationToken
        );

    private sealed record ApiNamespace(ApiMetadata? Metadata);

    private sealed record ApiStatus(string? Message);
}
