namespace ClusterPanel.Core.Kubernetes;

/// <summary>What a minor version of Kubernetes needs, and what it no longer supports. <see cref="KubernetesReleases"/> has all.</summary>
public sealed record KubernetesRelease
{
    // The first etcd without flags that start with "experimental-".
    private static readonly Version EtcdWithoutExperimental = new(3, 7);

    /// <summary>The minor version.</summary>
    public required int Minor { get; init; }

    /// <summary>The day after which the Kubernetes project publishes no more patches. Null if it is not announced.</summary>
    public DateOnly? SupportEnds { get; init; }

    /// <summary>The newest version of kubeadm's configuration API that its kubeadm supports.</summary>
    public required string KubeadmApi { get; init; }

    /// <summary>Commands without which its kubeadm refuses a host, except <c>crictl</c>, which packages contain.</summary>
    public required IReadOnlyList<string> HostCommands { get; init; }

    /// <summary>The oldest Linux that its kubeadm accepts, if there are hosts with an older one. Null otherwise.</summary>
    public Version? OldestKernel { get; init; }

    /// <summary>On which versions of cgroup its kubelet starts.</summary>
    public required CgroupSupport Cgroups { get; init; }

    /// <summary>True if its kubelet can use Docker, through dockershim.</summary>
    public bool HasDockershim { get; init; }

    /// <summary>The oldest containerd that its kubelet can use.</summary>
    public required Version OldestContainerd { get; init; }

    /// <summary>The first containerd that its kubelet can no longer use. Null if there is none.</summary>
    public Version? FirstUnusableContainerd { get; init; }

    /// <summary>The modes of its kube-proxy that are stable.</summary>
    public required IReadOnlyList<KubeProxyMode> KubeProxyModes { get; init; }

    /// <summary>True if its kube-proxy warns that the mode IPVS ends.</summary>
    public bool DeprecatesIpvs { get; init; }

    /// <summary>The images that its kubeadm needs, by patch version.</summary>
    public required IReadOnlyList<ReleaseImages> Images { get; init; }

    /// <summary>True if the ConfigMap <c>kubeadm-config</c> has a <c>ClusterStatus</c> with every API server.</summary>
    public bool HasClusterStatus { get; init; }

    /// <summary>
    /// True if kubelet restarts etcd while an alarm is active, because kubeadm's probes for etcd fail then:
    /// https://github.com/kubernetes/kubernetes/pull/110744
    /// </summary>
    public bool RestartsEtcdOnAlarm { get; init; }

    /// <summary>True if there is a <c>super-admin.conf</c>, and <c>admin.conf</c> has its rights from the cluster.</summary>
    public bool HasSuperAdmin { get; init; }

    /// <summary>True if its kubelet does not start with this flag, because it was removed.</summary>
    /// <param name="flag">The flag without the hyphens before it.</param>
    public bool HasRemovedFlag(string flag) => IsRemoved(RemovedNames.KubeletFlags, flag);

    /// <summary>True if its API server, controller manager or scheduler does not start with this flag, because it was removed.</summary>
    /// <param name="component">The component as kubeadm's configuration names it, for example <c>apiServer</c>.</param>
    /// <param name="flag">The flag without the hyphens before it.</param>
    public bool HasRemovedControlPlaneFlag(string component, string flag) =>
        IsRemoved(RemovedNames.ControlPlaneFlags, flag) || IsRemoved(RemovedNames.ControlPlaneFlags, $"{component}.{flag}");

    /// <summary>True if its etcd does not start with this flag, because it was removed.</summary>
    /// <param name="flag">The flag without the hyphens before it.</param>
    public bool HasRemovedEtcdFlag(string flag) =>
        flag.StartsWith("experimental-", StringComparison.Ordinal) && EtcdVersion >= EtcdWithoutExperimental;

    /// <summary>True if its components do not start with this feature gate, because it was removed.</summary>
    /// <param name="gate">The feature gate.</param>
    public bool HasRemovedGate(string gate) => IsRemoved(RemovedNames.FeatureGates, gate);

    /// <summary>True if its API server does not start with this admission plugin, because it was removed.</summary>
    public bool HasRemovedPlugin(string plugin) => IsRemoved(RemovedNames.AdmissionPlugins, plugin);

    /// <summary>True if it has removed this version of an API.</summary>
    /// <param name="api">The <c>apiVersion</c> of an object or of a configuration file.</param>
    public bool HasRemovedApi(string api) => IsRemoved(RemovedNames.Apis, api);

    /// <summary>The etcd that its newest kubeadm needs.</summary>
    internal Version EtcdVersion => Version.Parse(Images[^1].Etcd.Split('-')[0]);

    /// <summary>The flags with which its kubelet does not start, because they were removed.</summary>
    internal IEnumerable<string> RemovedKubeletFlags => RemovedNames.KubeletFlags.Where(f => Minor >= f.Value).Select(f => f.Key);

    private bool IsRemoved(Dictionary<string, int> names, string name) => names.TryGetValue(name, out var minor) && Minor >= minor;
}
