using System.Text.Json;
using System.Text.Json.Nodes;

namespace ClusterPanel.Core.Pki;

/// <summary>Writes RoleBindings and ClusterRoleBindings, and takes subjects out of them.</summary>
public static class RoleBindings
{
    private const string Group = "rbac.authorization.k8s.io";
    private const string Root = $"/apis/{Group}/v1";
    private const int PageSize = 250;

    /// <summary>The path of the bindings of a namespace, or with null that of the ClusterRoleBindings.</summary>
    public static string PathIn(string? space) =>
        space is null ? $"{Root}/clusterrolebindings" : $"{Root}/namespaces/{Uri.EscapeDataString(space)}/rolebindings";

    /// <summary>The binding of a ClusterRole to one subject, as JSON.</summary>
    /// <param name="space">Its namespace, or null for the whole cluster.</param>
    public static string Json(string name, string? space, string role, BindingSubject subject, Dictionary<string, string> labels) =>
        JsonSerializer.Serialize(
            new
            {
                apiVersion = $"{Group}/v1",
                kind = KindIn(space),
                metadata = new
                {
                    name,
                    @namespace = space,
                    labels,
                },
                roleRef = new
                {
                    apiGroup = Group,
                    kind = "ClusterRole",
                    name = role,
                },
                subjects = new[]
                {
                    new
                    {
                        apiGroup = Group,
                        kind = subject.Kind,
                        name = subject.Name,
                    },
                },
            }
        );

    /// <summary>Reads all bindings of a cluster, and returns the edits after which none has a subject that has ended.</summary>
    /// <param name="read">Gets the JSON at a path of the API.</param>
    public static async Task<IReadOnlyList<BindingEdit>> TakeOutAsync(
        Func<BindingSubject, bool> hasEnded,
        Func<string, Task<JsonObject>> read
    )
    {
        List<BindingEdit> edits = [];
        foreach (var resource in (string[])["clusterrolebindings", "rolebindings"])
        {
            var next = "";
            do
            {
                var page = await read($"{Root}/{resource}?limit={PageSize}&continue={Uri.EscapeDataString(next)}");
                var bindings = (page["items"] as JsonArray ?? []).OfType<JsonObject>();
                edits.AddRange(bindings.Select(binding => TakeOut(hasEnded, binding)).OfType<BindingEdit>());
                next = $"{(page["metadata"] as JsonObject)?["continue"]}";
            } while (next.Length > 0);
        }

        return edits;
    }

    private static string KindIn(string? space) => space is null ? "ClusterRoleBinding" : "RoleBinding";

    private static BindingEdit? TakeOut(Func<BindingSubject, bool> hasEnded, JsonObject binding)
    {
        if (
            binding["metadata"] is not JsonObject metadata
            || binding["subjects"] is not JsonArray subjects
            || subjects.RemoveAll(s => s is JsonObject && hasEnded(new($"{s["kind"]}", $"{s["name"]}"))) == 0
        )
        {
            return null;
        }

        // The items of a list lack these two fields. The resourceVersion stays, so that a simultaneous change is not overwritten.
        var space = metadata["namespace"]?.ToString();
        binding["apiVersion"] = $"{Group}/v1";
        binding["kind"] = KindIn(space);
        return new($"{PathIn(space)}/{Uri.EscapeDataString($"{metadata["name"]}")}", subjects.Count == 0 ? null : binding.ToJsonString());
    }
}

/// <summary>A change of a binding.</summary>
/// <param name="Path">Its path in the API.</param>
/// <param name="Json">What replaces it, or null to delete it.</param>
public sealed record BindingEdit(string Path, string? Json);
