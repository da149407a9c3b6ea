using System.Reflection;

namespace ClusterPanel.Core.Engine;

/// <summary>Titles of deployments, and whether they keep the cluster's spec.</summary>
public static class DeploymentKindText
{
    private static readonly Dictionary<DeploymentKind, DeploymentTitleAttribute> Titles = typeof(DeploymentKind)
        .GetFields(BindingFlags.Public | BindingFlags.Static)
        .ToDictionary(f => (DeploymentKind)f.GetValue(null)!, f => f.GetCustomAttribute<DeploymentTitleAttribute>()!);

    /// <summary>The title: "Add nodes", or with a cluster "Add nodes to blue".</summary>
    /// <param name="kind">The kind.</param>
    /// <param name="cluster">Name of the cluster, or null.</param>
    public static string Text(this DeploymentKind kind, string? cluster = null) =>
        (cluster, Titles[kind]) switch
        {
            (null, var text) => text.Title,
            (_, { Preposition: "" } text) => $"{text.Title} {cluster}",
            (_, var text) => $"{text.Title} {text.Preposition} {cluster}",
        };

    /// <summary>True if the cluster has the same spec afterwards, so that plans of waiting deployments stay valid.</summary>
    /// <param name="kind">The kind.</param>
    public static bool KeepsSpec(this DeploymentKind kind) => Titles[kind].KeepsSpec;
}
