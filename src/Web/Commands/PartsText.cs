using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>What <c>get parts</c> prints.</summary>
internal static class PartsText
{
    public const string Heading = "PART RUNNING PACKAGE NEWEST RESULT";

    public static object?[] Row(ClusterPartAnswer part)
    {
        var running = part.Running.Select(r => r.Version + (r.IsOwn ? " (your own)" : ""));
        return [part.Name, string.Join(", ", running), part.Offered, part.Newest, part.Verdict];
    }

    /// <summary>What the table was compared with, and the way to newer versions.</summary>
    public static IEnumerable<string> Notes(IReadOnlyList<ClusterPartAnswer> parts, string kubernetes)
    {
        // A panel before 1.2 compares only with the package.
        if (parts is [{ NewestAsOf: { } date }, ..])
        {
            yield return $"Compared with the cluster's package, and with the newest versions of {date:yyyy-MM-dd}.";
        }

        var canBuild = Core.Kubernetes.KubernetesVersion.Parse(kubernetes).Minor >= Core.Builds.BuildOrder.OldestMinor;
        if (canBuild && parts.Any(p => p.NeedsNewerPackage))
        {
            yield return "To get them, build a package with the options of the cluster's first one, and apply it:";
            yield return $"  clusterpanel package build --version {kubernetes.TrimStart('v')} --output new";
            yield return "  clusterpanel upgrade --update-parts --pkg-url new/FILE";
        }
    }
}
