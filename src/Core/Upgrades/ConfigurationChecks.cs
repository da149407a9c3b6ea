using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Upgrades;

/// <summary>The upgrade checks that concern the cluster's configurations, which kubeadm and its components read.</summary>
internal static class ConfigurationChecks
{
    /// <summary>The kind of objects that ends with Kubernetes 1.25.</summary>
    public const string PodSecurityPolicy = "PodSecurityPolicy";

    private const string FeatureGates = "feature-gates";

    // ConfigureUpgrade renames it.
    private const string Renamed = "experimental-cluster-signing-duration";

    // Far more than kubeadm writes.
    private const int MaxLength = 128 * 1024;
    private const int MaxNameLength = 256;
    private const int MaxItems = 1000;

    private static readonly string[] Components = ["apiServer", "controllerManager", "scheduler"];

    /// <summary>
    /// The findings about the configuration's version and its settings, from the YAML documents that a master prints. If they are no YAML,
    /// exceptions have several types.
    /// </summary>
    /// <exception cref="FormatException">The text is too long, or a name is impossible.</exception>
    public static IReadOnlyList<Finding> Of(KubernetesVersion version, string output)
    {
        var documents = ConfigurationText.Read(
            output.Length <= MaxLength ? output : throw new MalformedException(HostsMessages.AnswerTooLong(MaxLength))
        );
        return [CheckApi(version, documents), CheckSettings(version, documents)];
    }

    /// <summary>The new kubeadm can read the version of the configuration.</summary>
    public static Finding CheckApi(KubernetesVersion version, IReadOnlyList<ConfigurationNode> documents)
    {
        var api = Find(documents, ConfigurationFields.Cluster)?.Find("apiVersion")?.Value;
        HostAnswer.Text("apiVersion", api ?? "", MaxNameLength);
        var found = UpgradeChecks.Configuration.Found(api ?? UpgradesMessages.None, KubeadmApi.For(version));
        return api is not null && version.Release.HasRemovedApi(api) ? found.Fails(UpgradesMessages.MigrateConfiguration) : found;
    }

    /// <summary>The configurations have no flag, feature gate or plugin with which a component of the new version does not start.</summary>
    public static Finding CheckSettings(KubernetesVersion version, IReadOnlyList<ConfigurationNode> documents)
    {
        var cluster = Find(documents, ConfigurationFields.Cluster);
        List<string> removed =
        [
            .. Components.SelectMany(c => Arguments(cluster?.Find($"{c}.extraArgs")).SelectMany(a => Removed(version, c, a.Name, a.Value))),
            .. Arguments(cluster?.Find("etcd.local.extraArgs"))
                .Where(a => version.Release.HasRemovedEtcdFlag(a.Name))
                .Select(a => $"etcd: --{HostAnswer.Text("extraArgs", a.Name, MaxNameLength)}"),
            .. new[] { ConfigurationFields.Cluster, ConfigurationFields.Kubelet, ConfigurationFields.KubeProxy }.SelectMany(kind =>
                (Find(documents, kind)?.Find("featureGates")?.Fields?.Keys ?? Enumerable.Empty<string>())
                    .Where(version.Release.HasRemovedGate)
                    .Select(gate => $"{kind}: featureGates.{gate}")
            ),
        ];
        return removed.Count == 0
            ? UpgradeChecks.Settings.Found(UpgradesMessages.None)
            : UpgradeChecks
                .Settings.Found(UpgradesMessages.Removed(removed.Count))
                .Fails(UpgradesMessages.RemoveSettings(version))
                .Affects(HostAnswer.List("extraArgs", removed, MaxItems));
    }

    private static IEnumerable<string> Removed(KubernetesVersion version, string component, string name, string value)
    {
        if (name != Renamed && version.Release.HasRemovedControlPlaneFlag(component, name))
        {
            yield return $"{component}: --{name}";
        }

        var values = value.Split(',').Select(v => v.Split('=')[0].Trim());
        foreach (
            var removed in name switch
            {
                FeatureGates => values.Where(version.Release.HasRemovedGate),
                "enable-admission-plugins" or "disable-admission-plugins" => values.Where(version.Release.HasRemovedPlugin),
                _ => [],
            }
        )
        {
            yield return $"{component}: --{name}={removed}";
        }
    }

    private static ConfigurationNode? Find(IReadOnlyList<ConfigurationNode> documents, string kind) =>
        documents.FirstOrDefault(d => d.Find("kind")?.Value == kind);

    private static IEnumerable<(string Name, string Value)> Arguments(ConfigurationNode? node) => node?.Pairs ?? [];
}
