using System.Globalization;
using System.Text.RegularExpressions;
using ClusterPanel.Core;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Builder.Parts;

/// <summary>Finds the images that a kubeadm wants in its <c>constants.go</c>, because a build runs no downloaded program.</summary>
public static partial class KubeadmImages
{
    private const string CoreDns = "coredns";
    private const string Pause = "pause";
    private const string Etcd = "etcd";

    /// <summary>The images whose tag is not the version of Kubernetes.</summary>
    public static readonly string[] Names = [CoreDns, Pause, Etcd];

    /// <summary>True for an image that belongs to a version of Kubernetes, from any registry.</summary>
    public static bool IsOneOf(string image) =>
        Path.GetFileName(image).Split(':')[0]
            is "kube-apiserver"
                or "kube-controller-manager"
                or "kube-scheduler"
                or "kube-proxy"
                or Etcd
                or CoreDns
                or Pause;

    /// <summary>The tags by <see cref="Names"/>, without those that the text has in an unknown form.</summary>
    public static Dictionary<string, string> ReadTags(string constants, KubernetesVersion version)
    {
        var values = ConstantPattern().Matches(constants).ToLookup(m => m.Groups["name"].Value, m => m.Groups["tag"].Value);
        (string Name, string? Tag)[] tags =
        [
            (CoreDns, values["CoreDNSVersion"].FirstOrDefault()),
            (Pause, values["PauseVersion"].FirstOrDefault()),
            (Etcd, ReadEtcd(constants, version.Minor)),
        ];
        return tags.Where(t => t.Tag is not null).ToDictionary(t => t.Name, t => t.Tag!, StringComparer.Ordinal);
    }

    /// <summary>How to give the tags that <paramref name="tags"/> lacks, or null if it has all.</summary>
    public static Message? AskForTags(Dictionary<string, string> tags, KubernetesVersion version) =>
        Names.Where(n => !tags.ContainsKey(n)).Select(n => $"{n}=TAG").ToList() is { Count: > 0 } missing
            ? BuilderMessages.GiveTags(version.ToString(), string.Join(", ", missing))
            : null;

    /// <returns>kubeadm's images, and the patch of etcd that an upgrade to this version installs first.</returns>
    public static IReadOnlyList<string> Of(KubernetesVersion version, Dictionary<string, string> tags)
    {
        string[] images =
        [
            $"kube-apiserver:{version}",
            $"kube-controller-manager:{version}",
            $"kube-scheduler:{version}",
            $"kube-proxy:{version}",
            $"coredns/coredns:{tags[CoreDns]}",
            $"pause:{tags[Pause]}",
            $"etcd:{tags[Etcd]}",
        ];
        string[] update = EtcdUpdate.For(version) is { } first ? [first.Image] : [];
        return [.. images.Select(i => $"registry.k8s.io/{i}"), .. update];
    }

    // kubeadm takes the nearest entry if its own minor version has none. DefaultEtcdVersion can be out of date.
    private static string? ReadEtcd(string constants, int minor)
    {
        var entries = EtcdPattern()
            .Match(constants)
            .Groups["entries"]
            .Value.Split('\n')
            .Select(line => line.Split("//")[0].Trim())
            .Where(line => line.Length > 0)
            .Select(line => EntryPattern().Match(line))
            .ToList();

        // An entry in an unknown form can be the nearest.
        return entries.All(e => e.Success) ? entries.MinBy(e => Math.Abs(Skew(e)))?.Groups["tag"].Value : null;

        int Skew(Match entry) =>
            entry.Groups["skew"] is { Success: true } skew
                ? int.Parse(skew.Value, CultureInfo.InvariantCulture)
                : int.Parse(entry.Groups["minor"].Value, CultureInfo.InvariantCulture) - minor;
    }

    [GeneratedRegex(@"^[ \t]*(?<name>[A-Za-z]+) *= *""(?<tag>\w[\w.-]{0,63})""", RegexOptions.ECMAScript | RegexOptions.Multiline)]
    private static partial Regex ConstantPattern();

    [GeneratedRegex(@"SupportedEtcdVersion *= *map\[\w+\]string\{(?<entries>[^}]*)\}", RegexOptions.NonBacktracking)]
    private static partial Regex EtcdPattern();

    // The key is a minor version. 1.35 computes it from kubeadm's own.
    [GeneratedRegex(
        @"^(?:(?<minor>\d{1,3})|uint8\(getSkewedKubernetesVersion\((?<skew>-?\d)\)\.Minor\(\)\)): *""(?<tag>\w[\w.-]{0,63})"",$",
        RegexOptions.ECMAScript
    )]
    private static partial Regex EntryPattern();
}
