using System.Text.RegularExpressions;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.PodNetworks;

/// <summary>What is known about a running Calico or Flannel on a version of Kubernetes.</summary>
/// <param name="Name">"Calico" or "Flannel".</param>
/// <param name="Version">Its major and minor version.</param>
internal sealed partial record NetworkSupport(string Name, Version Version)
{
    private const string OfCalico = "Calico";
    private const string OfFlannel = "Flannel";

    // Releases before the fixed one use an API that this minor version of Kubernetes has removed. Sources: kubernetes#101748,
    // projectcalico/calico#4570 and flannel-io/flannel#1560.
    private static readonly (string Name, Version Fixed, int Minor, string Api)[] Failures =
    [
        (OfCalico, new(3, 15), 22, "apiextensions.k8s.io/v1beta1"),
        (OfCalico, new(3, 23), 25, "policy/v1beta1"),
        (OfFlannel, new(0, 14), 22, "rbac.authorization.k8s.io/v1beta1"),
        (OfFlannel, new(0, 18), 25, "policy/v1beta1"),
    ];

    // The newest minor version of Kubernetes in the "System requirements" of Calico 3.x. Flannel publishes no such list.
    private static readonly (int Calico, int Minor)[] Tested =
    [
        (16, 19),
        (19, 21),
        (24, 25),
        (26, 28),
        (28, 30),
        (29, 32),
        (30, 35),
        (32, 36),
        (33, 37),
    ];

    /// <summary>Null for another pod network, and if the tag is no version. Mirrors often flatten the names of images.</summary>
    public static NetworkSupport? Of(IEnumerable<string> images) =>
        images.Select(i => Image().Match(i)).FirstOrDefault(m => m.Success) is { } match
            ? new(match.Groups["calico"].Success ? OfCalico : OfFlannel, Version.Parse(match.Groups["version"].Value))
            : null;

    /// <summary>Null for another part than Calico, because only Calico tells on which versions it is tested.</summary>
    public static NetworkSupport? Of(PartLine line) =>
        line.Part == "calico" ? new(OfCalico, new(line.Oldest.Major, line.Oldest.Minor)) : null;

    /// <summary>Why it fails on this version, with what to do. Null if no failure is known.</summary>
    public Message? WhyItFailsOn(KubernetesVersion kubernetes) =>
        Array.FindLast(Failures, f => f.Name == Name && Version < f.Fixed && kubernetes.IsAtLeast(1, f.Minor)) is { Api: not null } failure
            ? PodNetworkMessages.UsesRemovedApi($"{Name} {Version}", failure.Api, failure.Minor, $"{Name} {failure.Fixed}")
            : null;

    public bool IsTestedOn(KubernetesVersion kubernetes) =>
        Name == OfCalico && Tested.Any(t => Version >= new Version(3, t.Calico) && kubernetes.Minor <= t.Minor);

    /// <summary>True for a Calico whose tests are known, and end before this version.</summary>
    public bool IsUntestedOn(KubernetesVersion kubernetes) =>
        Name == OfCalico && Version >= new Version(3, Tested[0].Calico) && !IsTestedOn(kubernetes);

    [GeneratedRegex(@"(?:(?<calico>calico[/-]node)|flannel):v?(?<version>[0-9]{1,3}\.[0-9]{1,3})\b", RegexOptions.CultureInvariant)]
    private static partial Regex Image();
}
