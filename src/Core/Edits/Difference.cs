using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Edits;

/// <summary>An edit by hand in one place, with its values in clear. Only a <see cref="HandEdit"/> is shown.</summary>
/// <param name="Target">As in <see cref="HandEdit"/>.</param>
/// <param name="Path">The way to the value in the <see cref="ObjectShape"/>.</param>
/// <param name="Expected">What kubeadm writes, or null.</param>
/// <param name="Actual">What is there, or null.</param>
/// <param name="Node">The node, or null for an object in the cluster.</param>
internal sealed record Difference(
    string Target,
    IReadOnlyList<string> Path,
    ConfigurationNode? Expected,
    ConfigurationNode? Actual,
    ClusterMember? Node
)
{
    public const string ClusterMap = "kubeadm-config",
        KubeletMap = "kubelet-config",
        ProxyMap = "kube-proxy",
        Manifests = "manifests",
        Unit = "kubelet.service",
        File = "file",
        Copy = "copy";

    public static IReadOnlyDictionary<string, SettingsMap> Maps { get; } =
        new OrderedDictionary<string, SettingsMap>
        {
            [ClusterMap] = SettingsMap.Cluster,
            [KubeletMap] = SettingsMap.Kubelet,
            [ProxyMap] = SettingsMap.KubeProxy,
        };

    /// <summary>Knows the secrets of the host's login.</summary>
    public Redactor Redactor { get; init; } = Redactor.OfShapes;

    /// <summary>The ID is equal on all nodes that have this value.</summary>
    public string Id =>
        $"edit:{Target}:{ShownValues.Plain(Key, Redactor)}:"
        + SettingFiles.NameOf(Field + "=" + (HasSecret ? Redactor.Mask : ActualMeaning));

    /// <summary>The ID together with the node.</summary>
    public string Place => $"{Node?.NodeName} {Id}";

    public string Key => Path is [.., var last] ? last : "";

    public string Field => Path is [ObjectShape.Flags, var flag] ? flag : string.Join('.', Path).Replace(".[", "[");

    public string ExpectedMeaning => NormalizedValue.Of(Path, Expected);

    public string ActualMeaning => NormalizedValue.Of(Path, Actual);

    public bool HasSecret => Target is not (File or Manifests) && ShownValues.HasSecret(Field, Actual, Redactor);

    public bool IsFlag => Path is [.., ObjectShape.Flags, _];

    public bool IsOfMap => Maps.ContainsKey(Target);

    /// <summary>True for a stray file that describes one of kubeadm's static pods.</summary>
    public bool IsCopy => Target == Manifests && Actual?.Value == Copy;

    public bool IsDeletedManifest => this is { Path: [], Actual: null } && KubeadmPatches.StaticPods.Contains(Target);

    /// <summary>Why only its owner can undo it, or null.</summary>
    public Message? WhyNotReverted =>
        Target == Unit ? EditMessages.InUnit
        : IsDeletedManifest && Target == ChangedComponents.Etcd ? EditMessages.EtcdDeleted
        : null;

    public KubeadmAddOn? AddOn => KubeadmAddOn.All.FirstOrDefault(a => Target.StartsWith(a.Prefix, StringComparison.Ordinal));

    /// <summary>The part of a path for the component's own container.</summary>
    public string OwnContainer => $"[name={AddOn?.Name ?? Target}]";

    /// <summary>True if it decides which image a component has.</summary>
    public bool IsImage =>
        Target == ClusterMap ? Path is ["imageRepository"] or [.., "imageTag"] : Path is [.., var owner, "image"] && owner == OwnContainer;

    /// <summary>This edit's counterpart in the ConfigMap from which kubeadm writes the target. Null if it can have none.</summary>
    public Difference? InMap =>
        (Target, Path) switch
        {
            _ when IsOfMap => this,
            (KubeadmPatches.Kubelet, _) => this with { Target = KubeletMap, Node = null },
            (ChangedComponents.Etcd, [ObjectShape.Flags, _]) => InClusterMap("etcd", "local"),
            (not ChangedComponents.Etcd, [ObjectShape.Flags or ObjectShape.Volumes, _]) when AddOn is null => InClusterMap(
                ChangedComponents.All.Single(c => c.Name == Target).Field
            ),
            _ => null,
        };

    /// <summary>True if both are about the same value, or one is about a part of the other's.</summary>
    public bool Overlaps(Difference other) => Target == other.Target && Path.Zip(other.Path).All(p => p.First == p.Second);

    private Difference InClusterMap(params string[] parents) =>
        this with
        {
            Target = ClusterMap,
            Path = [.. parents, .. Path],
            Node = null,
        };
}
