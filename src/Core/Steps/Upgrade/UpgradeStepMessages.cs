using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>The sentences of the steps that upgrade a cluster.</summary>
internal static class UpgradeStepMessages
{
    private static readonly MessageCatalog Texts = new(nameof(UpgradeStepMessages));

    public static Message SaveSnapshot => Texts.Get();
    public static Message CheckConfiguration => Texts.Get();
    public static Message WriteConfiguration => Texts.Get();

    public static Message CheckEtcdPatch(Version needed) => Texts.Get([needed]);

    public static Message UpdateEtcd(string image) => Texts.Get([image]);

    public static Message RestoreEtcdManifest => Texts.Get();
    public static Message MembersToBeHealthy => Texts.Get();
    public static Message ListPins => Texts.Get();
    public static Message ListUsedImages => Texts.Get();
    public static Message UnpinImages => Texts.Get();
    public static Message ImageNames => Texts.Get();
    public static Message ImageList => Texts.Get();

    public static Message CheckControlPlane(KubernetesVersion version) => Texts.Get([version]);

    public static Message CheckRemovedMasters => Texts.Get();
    public static Message RemovedMastersToBeGone => Texts.Get();
    public static Message PodsOfRemovedMastersStay => Texts.Get();

    public static Message UpgradeFirst(KubernetesVersion version) => Texts.Get([version]);

    public static Message UpgradeOther => Texts.Get();
    public static Message RestoreControlPlane => Texts.Get();

    public static Message UpgradeRepeated(Message why, Message pods) => Texts.Get([why, pods]);

    public static Message PodsUnknown => Texts.Get();
    public static Message RefreshPodStatus => Texts.Get();
    public static Message CheckNodeVersion => Texts.Get();

    public static Message ListDnsPods(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message NoDnsPods => Texts.Get();

    public static Message CordonForUpgrade(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message UpgradeKubeletConfiguration => Texts.Get();
    public static Message RestartKubelet => Texts.Get();

    public static Message UncordonAfterUpgrade(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message NodeAlreadyUpgraded(KubernetesVersion version) => Texts.Get([version]);

    public static Message NodeToRun(ClusterMember node, KubernetesVersion version) => Texts.Get([node.NodeName, version]);

    public static Message KubeletRestartsSlowly => Texts.Get();

    public static Message NodeHasVersion(string version, string ready) => Texts.Get([version, ready]);

    public static Message NodeVersion => Texts.Get();
    public static Message NodeVersionWord => Texts.Get();
    public static Message DrainFailed => Texts.Get();
    public static Message ReadMasterCertificates => Texts.Get();

    public static Message CertificatesKept(int years) => Texts.Get([years]);

    public static Message CertificatesShort(IEnumerable<string> names) => Texts.Get([names]);

    public static Message RunInPod => Texts.Get();
    public static Message ExecToWork => Texts.Get();
    public static Message ReadEtcdVersions => Texts.Get();

    public static Message UpgradeToBeComplete(KubernetesVersion version) => Texts.Get([version]);

    public static Message PodsStartSlowly => Texts.Get();
    public static Message CheckAddOns => Texts.Get();

    public static Message AddOnsOld(string image, KubernetesVersion version) => Texts.Get([image, version]);

    public static Message NodesDiffer(IEnumerable<string> nodes) => Texts.Get([nodes]);

    public static Message EtcdVersionsDiffer(IEnumerable<string> members) => Texts.Get([members]);

    public static Message ExecFails(ClusterMember master, string why) => Texts.Get([master.HostName, why]);

    public static Message UpgradeComplete(KubernetesVersion version, int nodes) => Texts.Get([nodes, version]);

    public static Message ChecksPassed(int count) => count == 1 ? Texts.Variant("One") : Texts.Get([count]);

    public static Message CheckFailed => Texts.Get();
    public static Message CheckClusterForUpgradeTitle => Texts.Get();
    public static Message CheckHostForUpgradeTitle => Texts.Get();
    public static Message ConfigureUpgradeTitle => Texts.Get();
    public static Message UpdateEtcdTitle => Texts.Get();
    public static Message UpgradeControlPlaneTitle => Texts.Get();
    public static Message MoveDnsPodsTitle => Texts.Get();
    public static Message SnapshotBeforeUpgradeTitle => Texts.Get();
    public static Message UnpinOldImagesTitle => Texts.Get();
    public static Message UpgradeNodeTitle => Texts.Get();
    public static Message VerifyUpgradeTitle => Texts.Get();
}
