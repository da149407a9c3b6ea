using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Upgrades;

/// <summary>What the gates of an upgrade say, and the commands that read them.</summary>
internal static class UpgradesMessages
{
    public const string WhyPackage = "kubeadm stops at an image that it cannot find, and the hosts may have no internet access.";
    public const string WhyNodes = "kubeadm upgrades no master while another one is down, and a worker that is down cannot be drained.";
    public const string WhyVersions =
        "A kubelet must not be newer than the API server. It can be three minor versions older, but only one before Kubernetes 1.29.";
    public const string WhyEtcdMembers =
        "etcd restarts on one master after the other. With another member down, it would lose its quorum, and the cluster its API.";
    public const string WhyEtcdAlarms = "During an alarm, etcd refuses the writes of the upgrade.";
    public const string WhyEtcdVersion = "etcd is upgraded by one minor version at a time, and only from its later patches.";
    public const string WhyConfiguration =
        "kubeadm reads the cluster's configuration, and later versions of it no longer know old formats.";
    public const string WhySettings = "A component does not start with a flag or feature gate that its version no longer has.";
    public const string EditedStaticPods = "Edited static pods";
    public const string WhyStaticPods = "kubeadm writes the manifests of the masters again, from the ConfigMap kubeadm-config alone.";
    public const string WhyObjects =
        "The objects stay, but their manifests can no longer be applied, and programs that use the old API version fail.";
    public const string WhyPods = "Each node is drained before its upgrade. What cannot move delays the drain, or makes it fail.";
    public const string WhyPodNetwork = "The pod network stays as it is, but nodes that join later get only the images of the new package.";
    public const string WhyKernel = "kubeadm 1.32 and 1.33 let no host with an old kernel join, not even to replace a master.";
    public const string WhyCgroup = "From Kubernetes 1.35 on, kubelet does not start with cgroup v1 by default.";
    public const string WhyRuntime = "kubelet and container runtime must speak the same version of their protocol.";
    public const string WhyKubeletFlags = "kubelet does not start with a flag or feature gate that its version no longer has.";
    public const string WhyDisk =
        "The host needs space for the package and its images, and a master also for two copies of etcd's data. "
        + "On a full disk, kubelet evicts pods.";
    public const string WhyCertificates = "The upgrade keeps the certificates, and components do not start with expired ones.";

    public const string ReadNodes = "Read the version and readiness of every node";
    public const string Nodes = "The list of nodes";
    public const string NodeList = "the list";
    public const string NodeName = "a node's name";

    public const string ReadPods = "Read the images of this master's static pods, in their manifests and as the API reports them";
    public const string Pods = "The list of static pods";
    public const string PodList = "The list of pods";
    public const string PodWord = "an image";
    public const string PodLineInvalid = "a line is not a component, two images and its readiness.";

    public static string PodState(string component, string manifest, string image, bool isReady) =>
        $"{component} has {manifest} in its manifest, and {image} in its pod{(isReady ? "" : ", which is not ready")}";

    public const string ReadEtcd = "Read etcd's members with their health, alarms and versions";
    public const string CheckRestored = "Check whether etcd was ever restored";
    public const string EtcdState = "The state of etcd";
    public const string ReadConfiguration = "Read the configurations of kubeadm, kubelet and kube-proxy in the cluster";
    public const string ClusterConfiguration = "The cluster's configuration";
    public const string ReadImmovablePods = "Find pods that a drain cannot move, and PodDisruptionBudgets";
    public const string ObjectList = "The list of objects";
    public const string ObjectWord = "a name";

    public static string FindObjects(IEnumerable<string> apis) => $"Find objects that were applied with {string.Join(", ", apis)}";

    public const string ReadKubeletFlags = "Read the flags that somebody has added to kubelet";
    public const string KubeletFlags = "The list of kubelet's flags";
    public const string KubeletFlag = "a flag";
    public const string ReadCertificates = "Read the validity of the host's certificates";

    public const string ReadUsedDisk = "Check what the host already has of the package, and read the size of etcd's data";
    public const string UsedDisk = "The used disk space";

    /// <summary>A finding with something to do, in one line.</summary>
    public static string Finding(GateFinding finding) =>
        $"{finding.Gate.Title}: {finding.Measured}. {finding.Fix}"
        + (finding.Items.Count == 0 ? "" : $" Affected: {string.Join(", ", finding.Items)}.");

    public const string CheckedLater = "checked during the upgrade";

    public const string ImagesMissing = "kubeadm needs images that the package lacks. Register a complete package of this version.";

    public static string NodesReady(int ready, int all) => string.Create(CultureInfo.InvariantCulture, $"{ready} of {all} Ready");

    public const string RepairNodes =
        "Repair these nodes on the cluster's page. A worker can also be skipped during the upgrade, and upgraded later.";

    public static string VersionRange(int oldestMinor, KubernetesVersion newest) =>
        string.Create(CultureInfo.InvariantCulture, $"v1.{oldestMinor} to {newest}");

    public const string UpgradeNodesFirst = "Upgrade these nodes to the cluster's current version first, or remove them.";

    public static string MembersHealthy(int healthy, int all) => string.Create(CultureInfo.InvariantCulture, $"{healthy} of {all} healthy");

    public static string MemberNotStarted(EtcdMember member) => $"{member.PeerUrl} was added but has not started";

    public static string MemberWithoutMaster(EtcdMember member) => $"{member.Name} ({member.PeerUrl}) belongs to no master";

    public static string MemberIsLearner(EtcdMember member) => $"{member.Name} is still a learner";

    public static string MemberUnhealthy(EtcdMember member) => $"{member.Name} is unhealthy";

    public static string MasterWithoutMember(ClusterMember master) => $"{master.HostName} has no member";

    public const string RepairEtcd = "Repair, replace or remove these members first. The cluster's page names the masters.";

    public const string EndAlarms =
        "On the cluster's page, free space in etcd (NOSPACE), or replace the master whose data differs (CORRUPT).";

    public const string CompleteEtcdUpgrade = "Complete the previous upgrade, or update of etcd, on all masters first.";

    public static string UpgradeEtcdFirst(Version oldest) =>
        $"First upgrade to the latest patch of the current minor version of Kubernetes, whose etcd is {oldest} or later. "
        + "From earlier versions, etcd may not start after the upgrade.";

    public static string EtcdUpdateMissing(EtcdUpdate update) =>
        $"From this patch, etcd can lose its quorum in the upgrade. Use a package that also has {update.Image}, "
        + "as those that the panel builds: the upgrade then installs it first.";

    public static string EtcdUpdatedFirst(string versions, EtcdUpdate update) => $"{versions}; {update.Image} is installed first";

    public static string FormerMembersReturn(KubernetesVersion version, bool wasRestored) =>
        (wasRestored ? "This cluster's etcd was restored, so" : "If this cluster's etcd was ever restored,")
        + $" etcd 3.5.0 of Kubernetes {version} brings back former members that cannot be removed. Choose a package of v1.22.17.";

    public static string EtcdRecommended(Version recommended) =>
        $"The developers of etcd recommend {recommended} or later before this upgrade. kubeadm also upgrades earlier patches. "
        + "With a package that the panel builds, the upgrade installs such a patch first.";

    public const string MigrateConfiguration =
        "Run kubeadm config migrate with the cluster's current version of kubeadm, and write the result to the ConfigMap kubeadm-config.";

    public const string ReadManifests = "Read the manifests of the static pods, and those that kubeadm would write";
    public const string Manifests = "The list of manifests";
    public const string ManifestItem = "a flag or volume";
    public const string NoEdits = "none";
    public const string NotCompared = "unknown";

    public static string EditsLost(int count) => string.Create(CultureInfo.InvariantCulture, $"{count} would be lost");

    public static string Volume(string component, string source, string path) => $"{component} volume {source} at {path}";

    public const string KeepEdits =
        "To keep these, copy them from /etc/kubernetes/manifests to the component's extraArgs and extraVolumes: "
        + "kubectl -n kube-system edit configmap kubeadm-config.";

    public const string KeepEncryption = "Without its encryption configuration, the API server cannot read Secrets. " + KeepEdits;

    public const string CompareAgain =
        "The panel cannot find out which flags and volumes the upgrade would lose. Fix this error and check again.";

    public const string NoneRemoved = "none";

    public static string Removed(int count) => string.Create(CultureInfo.InvariantCulture, $"{count} removed");

    public static string RemoveSettings(KubernetesVersion version) =>
        $"Kubernetes {version} no longer has these. Remove them from the ConfigMaps in kube-system: kubeadm-config (apiServer, "
        + "controllerManager, scheduler, etcd), kubelet-config and kube-proxy.";

    public static string ApplyObjects(KubernetesVersion version, bool hasOldVersions, bool hasPolicies) =>
        string.Join(
            ' ',
            new[]
            {
                hasOldVersions
                    ? $"Change apiVersion in the manifests to one that Kubernetes {version} has, and apply them again. "
                        + "Update charts and programs that use the old one."
                    : null,
                hasPolicies
                    ? "PodSecurityPolicies have no effect after the upgrade. Set the labels of Pod Security admission on namespaces before."
                    : null,
            }.OfType<string>()
        );

    public const string NotDrained = "not drained, because it is the only node";

    public static string ImmovablePods(int count) => string.Create(CultureInfo.InvariantCulture, $"{count} found");

    public static string PodAlone(string pod) => $"pod {pod} has no controller";

    public static string PodLocal(string pod) => $"pod {pod} loses its emptyDir";

    public static string BudgetStrict(string budget) => $"budget {budget} never allows an eviction";

    public static string BudgetBusy(string budget) => $"budget {budget} allows no eviction now";

    public static string MovePods(bool hasAlone, bool hasStrict, bool hasBusy, bool hasLocal) =>
        string.Join(
            ' ',
            new[]
            {
                hasAlone ? "Delete pods without a controller, because nothing would create them again." : null,
                hasStrict ? "Add replicas or relax budgets that need all of their pods." : null,
                hasBusy ? "Drains wait for budgets until their pods are healthy." : null,
                hasLocal ? "Data in an emptyDir is lost when its pod moves." : null,
            }.OfType<string>()
        );

    public static string NetworkImages(int missing) => string.Create(CultureInfo.InvariantCulture, $"images missing: {missing}");

    public static string KernelTooOldToJoin(KubernetesVersion version, Version oldest) =>
        $"These nodes are upgraded, but while the cluster runs {version}, no host with Linux before {oldest} can join. "
        + "Continue to Kubernetes 1.34, which accepts them again.";

    public const string CgroupV1Allowed =
        "The cluster allows cgroup v1, but a later version of Kubernetes removes it. Plan the change to v2.";

    public static string CgroupV1(KubernetesVersion version) =>
        $"kubelet {version} does not start with cgroup v1. Switch one host after the other to cgroup v2: drain it, "
        + "set the kernel parameter systemd.unified_cgroup_hierarchy=1 in its boot loader, and reboot it.";

    public static string CgroupV1NotAllowed(KubernetesVersion version) =>
        $"{CgroupV1(version)} To postpone this, allow hosts with cgroup v1 when you choose the upgrade. "
        + "A later version of Kubernetes does not support them.";

    public static string DockerNotSupported(KubernetesVersion version) =>
        $"Kubernetes {version} cannot use Docker. Create a new cluster with containerd, and move the workloads.";

    public static string RuntimeMissing(string runtime) => $"{runtime} was not found on the host. Repair the node first.";

    public static string RuntimeReplaced(string current, string? offered) =>
        offered is null ? $"{current}, which the package's replaces" : $"{current}, which {offered} of the package replaces";

    public static string RuntimeUnfit(string why, string advice) => $"The container runtime does not fit: {why}. {advice}.";

    public static string RemoveKubeletFlags(KubernetesVersion version) =>
        $"kubelet {version} no longer has these. Remove them from the named files.";

    public static string DiskFree(long mebibytes) =>
        mebibytes < 1024
            ? string.Create(CultureInfo.InvariantCulture, $"{mebibytes} MiB free")
            : string.Create(CultureInfo.InvariantCulture, $"{mebibytes / 1024.0:0.0} GiB free");

    public static string AllowPrograms(string path) =>
        $"The upgrade runs the new kubeadm in {path}. Mount its file system without noexec until the upgrade has ended.";

    public static string FreeDisk(string path, long? threshold) =>
        $"Free disk space at {path}."
        + (threshold is null ? "" : $" kubelet deletes new images on a disk that is {threshold} % full (imageGCHighThresholdPercent).");

    public static string ValidUntil(DateTimeOffset end) => string.Create(CultureInfo.InvariantCulture, $"until {end:yyyy-MM-dd}");

    public static string Days(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalDays:0} days");

    public const string RenewCertificates = "Renew the certificates on the cluster's page first.";
}
