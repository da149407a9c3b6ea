using System.Text.RegularExpressions;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Hosts;

/// <summary>What installers and people call masters and workers.</summary>
internal static partial class RoleWords
{
    /// <summary>The role that these groups or roles stand for, or null. A host with both is a master.</summary>
    public static NodeRole? Read(params IEnumerable<string?> words) =>
        words
            .SelectMany(w => (w ?? "").Split([',', '+', '/'], StringSplitOptions.TrimEntries))
            .Select(w => Pattern().Match(w))
            .Where(m => m.Success)
            .Min(m => (NodeRole?)(m.Groups["master"].Success ? NodeRole.ControlPlane : NodeRole.Worker));

    public static string? Of(NodeRole? role) =>
        role is null ? null
        : role == NodeRole.Worker ? "worker"
        : "master";

    [GeneratedRegex(
        "^(?:(?:kube|k[038]s|kubernetes)[ _-]?)?"
            + "(?:(?<master>master|control[ _-]?plane|controller|single|主|控制)|worker|node|工作)(?:[ _-]?node|节点)?s?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Pattern();
}
