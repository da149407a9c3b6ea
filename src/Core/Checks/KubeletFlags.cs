using System.Text.RegularExpressions;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Checks;

/// <summary>Flags and feature gates that newer versions of kubelet do not support. It does not start with them.</summary>
public static partial class KubeletFlags
{
    /// <summary>Flags and feature gates in a unit or in arguments that this version of kubelet does not support.</summary>
    public static IReadOnlyList<string> Removed(string text, KubernetesVersion version)
    {
        var release = version.Release;
        var lines = text.Split('\n').Where(l => l.TrimStart() is not ['#' or ';', ..]).ToList();

        // kubelet takes an underscore for a hyphen.
        var flags = lines.SelectMany(l => Flag().Matches(l)).Select(m => m.Groups[1].Value.Replace('_', '-'));
        var gates = lines
            .SelectMany(l => FeatureGates().Matches(l))
            .SelectMany(m => m.Groups[1].Value.Split(','))
            .Select(gate => gate.Split('=')[0]);
        return
        [
            .. flags.Where(release.HasRemovedFlag).Select(f => "--" + f).Distinct(),
            .. gates.Where(release.HasRemovedGate).Select(g => "--feature-gates=" + g).Distinct(),
        ];
    }

    [GeneratedRegex(@"(?<![\w-])--([a-z][a-z0-9_-]*)", RegexOptions.CultureInvariant)]
    private static partial Regex Flag();

    [GeneratedRegex(@"(?<![\w-])--feature[_-]gates[= ]+[""']?([^\s""']+)", RegexOptions.CultureInvariant)]
    private static partial Regex FeatureGates();
}
