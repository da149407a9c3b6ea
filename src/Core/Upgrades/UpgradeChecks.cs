using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Upgrades;

/// <summary>All upgrade checks, in the order in which pages list them.</summary>
internal static class UpgradeChecks
{
    private static readonly List<Check> Declared = [];

    public static readonly Check Package = Declare("package");
    public static readonly Check Nodes = Declare("nodes");
    public static readonly Check Versions = Declare("versions");
    public static readonly Check EtcdMembers = Declare("etcd-members");
    public static readonly Check EtcdAlarms = Declare("etcd-alarms");
    public static readonly Check EtcdVersion = Declare("etcd-version");
    public static readonly Check Configuration = Declare("kubeadm-configuration");
    public static readonly Check Settings = Declare("removed-settings");
    public static readonly Check Edits = Declare("edited-static-pods");
    public static readonly Check Objects = Declare("removed-apis");
    public static readonly Check Pods = Declare("drain");
    public static readonly Check Corefile = Declare("corefile");
    public static readonly Check PodNetwork = Declare("pod-network");
    public static readonly Check Kernel = Declare("kernel");
    public static readonly Check Cgroup = Declare("cgroup");
    public static readonly Check Runtime = Declare("container-runtime");
    public static readonly Check KubeletFlags = Declare("kubelet-flags");
    public static readonly Check Disk = Declare("disk");
    public static readonly Check Certificates = Declare("certificates");

    public static IReadOnlyList<Check> All => Declared;

    private static Check Declare(string key)
    {
        Declared.Add(new Check(key, UpgradesMessages.CheckTitle(key), UpgradesMessages.CheckReason(key)));
        return Declared[^1];
    }
}
