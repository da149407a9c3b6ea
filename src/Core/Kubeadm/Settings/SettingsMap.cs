using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>A ConfigMap in which kubeadm keeps a cluster's settings for joins and upgrades.</summary>
/// <param name="Kind">The kind of its document.</param>
/// <param name="Key">The key of that document in its data.</param>
internal sealed record SettingsMap(string Kind, string Key)
{
    public static SettingsMap Cluster { get; } = new(ConfigurationFields.Cluster, "ClusterConfiguration");
    public static SettingsMap Kubelet { get; } = new(ConfigurationFields.Kubelet, "kubelet");
    public static SettingsMap KubeProxy { get; } = new(ConfigurationFields.KubeProxy, "config.conf");

    /// <summary>The ConfigMap's name in kube-system.</summary>
    public string NameIn(KubernetesVersion version) =>
        this == Cluster ? "kubeadm-config"
        : this == KubeProxy ? "kube-proxy"
        : version.IsAtLeast(1, 24) ? "kubelet-config"
        : FormattableString.Invariant($"kubelet-config-1.{version.Minor}");

    /// <summary>True if the settings in its document change.</summary>
    public bool Differs(SettingsChange change) => SettingsIn(change.Before) != SettingsIn(change.After);

    /// <summary>The ConfigMap's document after a change. If the live one is no YAML, exceptions have several types.</summary>
    /// <param name="live">The document in the cluster. It is returned as it is if it has all settings.</param>
    /// <param name="before">The <see cref="EffectiveConfiguration"/> before the change.</param>
    /// <param name="after">The same after it.</param>
    public string Merge(string live, string? before, string? after, ClusterSpec spec) => Change(live, document =>
        {
            // During an upgrade, the document can have the form of either version.
            var version = KubernetesVersion.TryParse(document.Find("kubernetesVersion")?.Value ?? "", out var own) ? own : spec.Version;
            var (old, wanted) = (OwnConfiguration.Document(before, Kind, version), OwnConfiguration.Document(after, Kind, version));
            // The panel's own entry stays, even if the owner had it too: kube-proxy would delete the load balancer's rules.
            old.Find("ipvs.excludeCIDRs")?.Items?.RemoveAll(i => i.Value == $"{spec.VirtualIp}/32");
            ConfigurationMerge.Apply(document, old, wanted);
        });

    /// <summary>The ConfigMap's document after any change, or the live one as it is if that changes no value.</summary>
    public string Change(string live, Action<ConfigurationNode> change)
    {
        var document = ConfigurationText.Read(live).Single(d => d.Find("kind")?.Value == Kind);
        var found = ConfigurationMerge.Canonical(document);
        change(document);
        return ConfigurationMerge.Canonical(document) == found ? live : Write(document);
    }

    // The panel's own settings of kubelet are patches, and large clusters ask this for each node.
    private string SettingsIn(ClusterSpec spec)
    {
        var text = this == Kubelet ? spec.KubeadmConfiguration : EffectiveConfiguration.Of(spec);
        return ConfigurationMerge.Canonical(OwnConfiguration.Document(text, Kind, spec.Version));
    }

    // Indented as kubeadm does it, and without further quotation marks, because scripts of other changes edit these lines.
    private static string Write(ConfigurationNode document)
    {
        using var text = new StringWriter(CultureInfo.InvariantCulture);
        new YamlStream(new YamlDocument(ToYaml(document))).Save(text, assignAnchors: false);
        return text.ToString().Replace("\n...\n", "\n", StringComparison.Ordinal);
    }

    private static YamlNode ToYaml(ConfigurationNode node) =>
        node.Fields is { } fields ? new YamlMappingNode(fields.Select(f => KeyValuePair.Create<YamlNode, YamlNode>(f.Key, ToYaml(f.Value))))
        : node.Items is { } items ? new YamlSequenceNode(items.Select(ToYaml))
        : new YamlScalarNode(node.IsNull ? "null" : node.Value)
        {
            Style = node.Value == node.Yaml ? ScalarStyle.Plain : ScalarStyle.DoubleQuoted,
        };
}
