using System.Globalization;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>What <c>get parts</c> prints.</summary>
internal static class PartsText
{
    public const string Heading = "PART RUNNING PACKAGE NEWEST SEEN RESULT";

    public static object?[] Row(ClusterPartAnswer part)
    {
        var running = part.Running.Select(r => r.Version + (r.IsOwn ? " (your own)" : ""));
        return
        [
            part.Name,
            string.Join(", ", running),
            part.Offered,
            part.Newest,
            part.NewestAsOf?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
            part.Verdict,
        ];
    }

    /// <summary>What the table was compared with, and the way to newer versions.</summary>
    public static IEnumerable<string> Notes(IReadOnlyList<ClusterPartAnswer> parts, string kubernetes)
    {
        yield return "NEWEST is what this panel has seen in a look-up or in a package. A build looks for newer patches.";
        if (Core.Kubernetes.KubernetesVersion.Parse(kubernetes).Minor < Core.Builds.BuildOrder.OldestMinor)
        {
            yield break;
        }

        yield return "To get them, build the cluster's package again on a computer with internet access, and apply the new file:";
        yield return "  clusterpanel package build --like PACKAGE";
        yield return "  clusterpanel upgrade --pkg-url FILE";
        if (parts.Any(p => p.Kind == nameof(Core.Changes.ClusterPartKind.PodNetwork) && p.Running.Any(r => !r.IsOwn)))
        {
            yield return "  clusterpanel update-pod-network --pkg-url FILE";
        }
    }
}
