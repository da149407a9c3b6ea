namespace ClusterPanel.Core.Upgrades;

/// <summary>All gates of an upgrade, in the order in which pages list them.</summary>
internal static class Gates
{
    public static readonly Gate Package = new("package", "Package", UpgradesMessages.WhyPackage);
    public static readonly Gate Nodes = new("nodes", "Nodes", UpgradesMessages.WhyNodes);
    public static readonly Gate Versions = new("versions", "Version skew", UpgradesMessages.WhyVersions);
    public static readonly Gate EtcdMembers = new("etcd-members", "etcd members", UpgradesMessages.WhyEtcdMembers);
    public static readonly Gate EtcdAlarms = new("etcd-alarms", "etcd alarms", UpgradesMessages.WhyEtcdAlarms);
    public static readonly Gate EtcdVersion = new("etcd-version", "etcd version", UpgradesMessages.WhyEtcdVersion);
    public static readonly Gate Configuration = new("kubeadm-configuration", "kubeadm configuration", UpgradesMessages.WhyConfiguration);
    public static readonly Gate Settings = new("removed-settings", "Removed settings", UpgradesMessages.WhySettings);
    public static readonly Gate StaticPods = new("edited-static-pods", UpgradesMessages.EditedStaticPods, UpgradesMessages.WhyStaticPods);
    public static readonly Gate Objects = new("removed-apis", "Removed APIs", UpgradesMessages.WhyObjects);
    public static readonly Gate Pods = new("drain", "Immovable pods", UpgradesMessages.WhyPods);
    public static readonly Gate PodNetwork = new("pod-network", "Pod network", UpgradesMessages.WhyPodNetwork);
    public static readonly Gate Kernel = new("kernel", "Kernel", UpgradesMessages.WhyKernel);
    public static readonly Gate Cgroup = new("cgroup", "cgroup", UpgradesMessages.WhyCgroup);
    public static readonly Gate Runtime = new("container-runtime", "Container runtime", UpgradesMessages.WhyRuntime);
    public static readonly Gate KubeletFlags = new("kubelet-flags", "kubelet flags", UpgradesMessages.WhyKubeletFlags);
    public static readonly Gate Disk = new("disk", "Disk", UpgradesMessages.WhyDisk);
    public static readonly Gate Certificates = new("certificates", "Certificates", UpgradesMessages.WhyCertificates);

    public static IReadOnlyList<Gate> All { get; } =
    [
        Package,
        Nodes,
        Versions,
        EtcdMembers,
        EtcdAlarms,
        EtcdVersion,
        Configuration,
        Settings,
        StaticPods,
        Objects,
        Pods,
        PodNetwork,
        Kernel,
        Cgroup,
        Runtime,
        KubeletFlags,
        Disk,
        Certificates,
    ];
}
