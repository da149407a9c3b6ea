using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>Finds the static pods that a change of settings restarts.</summary>
internal static class ChangedComponents
{
    public const string Etcd = "etcd",
        ApiServer = "kube-apiserver";

    // In the order in which they depend on each other, with their fields in the ClusterConfiguration.
    public static readonly (string Name, string Field)[] All =
    [
        (Etcd, "etcd"),
        (ApiServer, "apiServer"),
        ("kube-controller-manager", "controllerManager"),
        ("kube-scheduler", "scheduler"),
    ];

    /// <summary>The names of the components that change on a master, in the order of their restarts.</summary>
    public static IReadOnlyList<string> On(ClusterMember master, SettingsChange change)
    {
        var (before, after) = (Describe(change.Before, master), Describe(change.After, master));
        var readers = SettingFiles.Changed(change).SelectMany(path => ComponentPaths.Readers(change.After, path)).ToList();
        return
        [
            .. All.Select(c => c.Name)
                .Where(c => before[c] != after[c] || readers.Contains(c) || change.Rewritten.Contains((master.NodeName, c))),
        ];
    }

    // All settings from which kubeadm writes each manifest.
    private static Dictionary<string, string> Describe(ClusterSpec spec, ClusterMember master)
    {
        var cluster = OwnConfiguration.Document(EffectiveConfiguration.Of(spec), ConfigurationFields.Cluster, spec.Version);
        var patches = (spec.Patches ?? []).Where(p => p.AppliesTo(master)).ToLookup(p => p.Target, p => $"\n{p.Type} {p.Text}");
        var gates = ConfigurationMerge.Canonical(cluster.Find("featureGates"));
        return All.ToDictionary(
            c => c.Name,
            c => gates + ConfigurationMerge.Canonical(cluster.Find(c.Field)) + string.Concat(patches[c.Name])
        );
    }
}
