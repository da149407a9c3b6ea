using ClusterPanel.Core.Clusters;
using static ClusterPanel.Core.Kubeadm.ConfigurationNode;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>All that a cluster's settings add to the generated configuration of kubeadm.</summary>
internal static class EffectiveConfiguration
{
    /// <summary>The documents, in the form of <see cref="OwnConfiguration.Text"/>. Null if there are none.</summary>
    public static string? Of(ClusterSpec spec)
    {
        var disabled = KubeadmAddOn.All.Where(a => !a.IsIn(spec) && KubeadmApi.IsV1Beta4(spec.Version)).ToList();
        if (
            disabled.Count == 0
            && spec is { Files: null or [], AuditLog: null, EncryptsSecrets: false, EncryptionKey: null, Hardening: null, Metrics: false }
            && !spec.NodesHaveLoadBalancerIps()
            && HardenedSettings.AdmissionFile(spec) is null
        )
        {
            return spec.KubeadmConfiguration;
        }

        var documents = ConfigurationText.Read(spec.KubeadmConfiguration ?? "").ConvertAll(ConfigurationText.Quoted);
        var cluster = ClusterIn(documents);
        cluster.Add(Map(disabled.Select(a => (a.Field, Map(("disabled", Literal("true")))))));
        var own = cluster.Find("apiServer.extraArgs")?.Pairs.Select(f => f.Name).ToList() ?? [];
        foreach (var (name, value) in AuditSettings.Flags(spec.AuditLog).Concat(EncryptionSettings.Flags(spec)).ExceptBy(own, f => f.Name))
        {
            AddFlag(cluster, name, value);
        }

        foreach (var (component, name, value) in HardenedSettings.Flags(spec).Concat(MetricsEndpoints.Flags(spec)))
        {
            if (cluster.Find($"{component}.extraArgs")?.Pairs.Any(f => f.Name == name) != true)
            {
                var flag = Map(("extraArgs", List(Map(("name", Text(name)), ("value", Text(value))))));
                cluster.Add(component.Split('.').Reverse().Aggregate(flag, (inner, key) => Map((key, inner))));
            }
        }

        foreach (var (component, field) in ChangedComponents.All)
        {
            // A pod with two mounts at one path is invalid.
            var taken = ComponentPaths.Of(spec, component).Mounts.Select(m => m.Inside.TrimEnd('/'));
            foreach (var volume in Volumes(spec, component).ExceptBy(taken, v => v.Find("mountPath")!.Value))
            {
                Add(cluster, field, "extraVolumes", volume);
            }
        }

        AddForKubeProxy(documents, spec);
        return ConfigurationText.Write(documents);
    }

    /// <summary>The <c>ClusterConfiguration</c> among documents. It is added if they have none.</summary>
    public static ConfigurationNode ClusterIn(List<ConfigurationNode> documents)
    {
        if (documents.Find(d => d.Find("kind")?.Value == ConfigurationFields.Cluster) is not { } cluster)
        {
            cluster = Map(("apiVersion", Text("kubeadm.k8s.io/v1beta4")), ("kind", Text(ConfigurationFields.Cluster)));
            documents.Add(cluster);
        }

        return cluster;
    }

    /// <summary>Adds a flag of the API server.</summary>
    public static void AddFlag(ConfigurationNode cluster, string name, string value) =>
        Add(cluster, "apiServer", "extraArgs", Map(("name", Text(name)), ("value", Text(value))));

    public static void Add(ConfigurationNode cluster, string component, string list, ConfigurationNode item) =>
        cluster.Add(Map((component, Map((list, List(item))))));

    public static ConfigurationNode FileVolume(string path) => Volume(SettingFiles.NameOf(path), path, "File", readOnly: true);

    // Without strictARP, every node would answer for the addresses that kube-proxy gives it in IPVS mode.
    private static void AddForKubeProxy(List<ConfigurationNode> documents, ClusterSpec spec)
    {
        const string Kind = ConfigurationFields.KubeProxy;
        var own = documents.Find(d => d.Find("kind")?.Value == Kind);
        var added = Map();
        if (spec.Metrics && string.IsNullOrEmpty(own?.Find("metricsBindAddress")?.Value))
        {
            added.Add(Map(("metricsBindAddress", Text(MetricsEndpoints.OfKubeProxy))));
        }

        if (spec.NodesHaveLoadBalancerIps())
        {
            added.Add(Map(("ipvs", Map(("strictARP", Literal("true"))))));
        }

        if (own is null && added.Fields!.Count > 0)
        {
            own = Map(("apiVersion", Text(OwnConfiguration.ApisOf(Kind)[^1])), ("kind", Text(Kind)));
            documents.Add(own);
        }

        own?.Add(added);
    }

    private static IEnumerable<ConfigurationNode> Volumes(ClusterSpec spec, string component)
    {
        if (
            component == ChangedComponents.ApiServer
            && (spec.AuditLog is not null || EncryptionSettings.Flags(spec).Any() || HardenedSettings.AdmissionFile(spec) is not null)
        )
        {
            yield return Volume("settings", SettingFiles.Folder, "Directory", readOnly: true);
        }

        if (component == ChangedComponents.ApiServer && spec.AuditLog is not null)
        {
            yield return Volume("audit-log", AuditSettings.LogFolder, "DirectoryOrCreate", readOnly: false);
        }

        // Not its folder, which can have the keys of others.
        foreach (var path in ComponentPaths.ToMount(spec, component))
        {
            yield return FileVolume(path);
        }
    }

    // As kubeadm stores it, which omits what is false.
    private static ConfigurationNode Volume(string name, string path, string type, bool readOnly)
    {
        var volume = Map(
            ("name", Text("clusterpanel-" + name)),
            ("hostPath", Text(path)),
            ("mountPath", Text(path)),
            ("pathType", Text(type))
        );
        volume.Add(readOnly ? Map(("readOnly", Literal("true"))) : Map());
        return volume;
    }
}
