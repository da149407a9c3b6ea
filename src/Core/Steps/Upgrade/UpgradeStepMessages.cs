using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>The sentences of the steps that upgrade a cluster.</summary>
internal static class UpgradeStepMessages
{
    public const string SaveSnapshot = "Save and verify a snapshot of etcd on this master";

    public const string CheckConfiguration = "Check whether kubeadm's and kubelet's ConfigMaps have the settings that this version needs";

    public const string WriteConfiguration =
        "Write the package's image repository, the validity of certificates and renamed settings to these ConfigMaps";

    public static string CheckEtcdPatch(Version needed) => $"Check whether this master's etcd is {needed} or later";

    public static string UpdateEtcd(string image) =>
        $"Move etcd's leadership away, then restart etcd with {image}; if it does not become healthy, put back its previous manifest";

    public const string RestoreEtcdManifest =
        "Put back etcd's previous manifest if the new one does not work (only if the upgrade is stopped)";

    public const string MembersToBeHealthy = "all etcd members to be healthy";

    public const string ListPins = "List the images that the panel has pinned";

    public const string ListUsedImages = "List the images of the cluster's workloads";

    public const string UnpinImages = "Unpin the images that neither the new package nor a workload has, so that kubelet can delete them";

    public const string ImageNames = "the names of these images";

    public const string ImageList = "The list of images";

    public static string CheckControlPlane(KubernetesVersion version) => $"Check whether kubeadm has upgraded this master to {version}";

    public const string CheckRemovedMasters = "Check whether the cluster still lists the API server of a removed master";

    public const string RemovedMastersToBeGone = "Kubernetes to delete the pods of removed masters";

    public const string PodsOfRemovedMastersStay = "no controller manager runs, or the pod has a finalizer";

    public static string UpgradeFirst(KubernetesVersion version) =>
        $"Move etcd's leadership away, then run kubeadm upgrade apply {version}, which keeps the certificates; "
        + "if a new static pod does not start, put back its previous manifest";

    public const string UpgradeOther =
        "Move etcd's leadership away, then run kubeadm upgrade node, which keeps the certificates; "
        + "if a new static pod does not start, put back its previous manifest";

    public const string RestoreControlPlane =
        "Put back the previous manifests of static pods that do not work (only if the upgrade is stopped)";

    public static string UpgradeRepeated(string why, string pods) =>
        $"{why} Running kubeadm again, because it also gives up when kubelet reports a new static pod late. Now: {pods}.";

    public const string PodsUnknown = "the API server does not respond yet";

    public const string RefreshPodStatus =
        "Annotate this master's static pods for a moment, so that kubelet reports their status (only if one is not ready)";

    public const string CheckNodeVersion = "Check whether kubelet runs in the new version";

    public static string ListDnsPods(ClusterMember node) => $"List the pods of the cluster's DNS on {node.NodeName}";

    public const string NoDnsPods = "No pod of the cluster's DNS runs here.";

    public static string CordonForUpgrade(ClusterMember node) =>
        $"Cordon {node.NodeName}, then move the pods of the cluster's DNS away from it, one after the other";

    public const string UpgradeKubeletConfiguration = "Run kubeadm upgrade node, which writes kubelet's new configuration";

    public const string RestartKubelet =
        "Set the pause image, remove flags that this kubelet no longer has, restart it, and delete the packages of other versions from "
        + "the host";

    public static string UncordonAfterUpgrade(ClusterMember node) => $"Uncordon {node.NodeName}, unless it was cordoned before";

    public static string NodeAlreadyUpgraded(KubernetesVersion version) => $"Already up to date: the node runs {version}.";

    public static string NodeToRun(ClusterMember node, KubernetesVersion version) => $"{node.NodeName} to be Ready with kubelet {version}";

    public const string KubeletRestartsSlowly = "kubelet does not start, see its journal";

    public static string NodeHasVersion(string version, string ready) => $"kubelet is {version}, and Ready is {ready}";

    public const string NodeVersion = "The node's version";
    public const string NodeVersionWord = "a version";

    public const string DrainFailed = "The node is not drained, so it keeps its version and is uncordoned again.";

    public const string ReadMasterCertificates = "Read the validity of this master's certificates";

    public static string CertificatesKept(int years) => $"Already up to date: the certificates are valid for {years} years, as chosen.";

    public static string CertificatesShort(IEnumerable<string> names) =>
        $"Valid for less time than the cluster's other certificates: {string.Join(", ", names)}. Renewing them.";

    public const string RunInPod = "Run a command in a pod on this master through its API server, as kubectl exec does";

    public const string ExecToWork = "kubectl exec to work through this master";

    public const string ReadEtcdVersions = "Read the version of every etcd member";

    public static string UpgradeToBeComplete(KubernetesVersion version) => $"all nodes and static pods to run {version}";

    public const string PodsStartSlowly = "a static pod or a kubelet is still starting";

    public const string CheckAddOns = "Check whether kube-proxy has the new version";

    public static string AddOnsOld(string image, KubernetesVersion version) =>
        $"kubeadm has not upgraded the add-ons: kube-proxy still has {image}. Choose Upgrade and {version} again.";

    public static string NodesDiffer(IEnumerable<string> nodes) => $"not ready in the new version: {string.Join(", ", nodes)}";

    public static string EtcdVersionsDiffer(IEnumerable<string> members) => $"the versions of etcd differ: {string.Join(", ", members)}";

    public static string ExecFails(ClusterMember master, string why) => $"kubectl exec through {master.HostName} fails: {why}";

    public static string UpgradeComplete(KubernetesVersion version, int nodes) => $"All {nodes} nodes and the control plane run {version}.";

    public static string GatesOpen(int count) => count == 1 ? "The gate passed." : $"All {count} gates passed.";

    public const string GateClosed = "The upgrade cannot start";
}
