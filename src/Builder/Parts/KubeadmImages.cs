using System.Globalization;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Builder.Parts;

/// <summary>Finds the images that a kubeadm wants in its <c>constants.go</c>, because a build runs no downloaded program.</summary>
internal static partial class KubeadmImages
{
    /// <returns>Those, and the patch of etcd that an upgrade to this version installs first. Null if the text lacks a tag.</returns>
    public static IReadOnlyList<string>? Read(string constants, KubernetesVersion version)
    {
        var tags = TagPattern().Matches(constants).ToLookup(m => m.Groups["key"].Value, m => m.Groups["tag"].Value);
        var (dns, pause) = (tags["CoreDNSVersion"].FirstOrDefault(), tags["PauseVersion"].FirstOrDefault());

        // kubeadm takes the nearest entry if its own minor version has none. DefaultEtcdVersion can be out of date.
        var etcd = TagPattern()
            .Matches(EtcdPattern().Match(constants).Value)
            .Where(m => char.IsAsciiDigit(m.Groups["key"].Value[0]))
            .MinBy(m => Math.Abs(int.Parse(m.Groups["key"].Value, CultureInfo.InvariantCulture) - version.Minor))
            ?.Groups["tag"]
            .Value;
        string[] images =
        [
            $"kube-apiserver:{version}",
            $"kube-controller-manager:{version}",
            $"kube-scheduler:{version}",
            $"kube-proxy:{version}",
            $"coredns/coredns:{dns}",
            $"pause:{pause}",
            $"etcd:{etcd}",
        ];
        string[] update = EtcdUpdate.For(version) is { } first ? [first.Image] : [];
        return dns is null || pause is null || etcd is null ? null : [.. images.Select(i => $"registry.k8s.io/{i}"), .. update];
    }

    [GeneratedRegex(
        @"^[ \t]*(?<key>[A-Za-z]+|\d{1,3}) *[=:] *""(?<tag>\w[\w.-]{0,63})""",
        RegexOptions.ECMAScript | RegexOptions.Multiline
    )]
    private static partial Regex TagPattern();

    [GeneratedRegex(@"SupportedEtcdVersion *= *map\[\w+\]string\{[^}]*\}", RegexOptions.NonBacktracking)]
    private static partial Regex EtcdPattern();
}
