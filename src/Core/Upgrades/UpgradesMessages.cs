using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Upgrades;

/// <summary>What the upgrade checks say, and the commands that read them.</summary>
internal static class UpgradesMessages
{
    private static readonly MessageCatalog Texts = new(nameof(UpgradesMessages));

    public static Message CheckTitle(string key) => Texts.Variant(key);

    public static Message CheckReason(string key) => Texts.Variant(key);

    public static Message ReadNodes => Texts.Get();
    public static Message Nodes => Texts.Get();
    public static Message NodeList => Texts.Get();
    public static Message NodeName => Texts.Get();
    public static Message ReadPods => Texts.Get();
    public static Message Pods => Texts.Get();
    public static Message PodList => Texts.Get();
    public static Message PodWord => Texts.Get();
    public static Message PodLineInvalid => Texts.Get();

    public static Message PodState(string component, string manifest, string image, bool isReady) =>
        Texts.Get([component, manifest, image, isReady ? "" : Texts.Variant("NotReady")]);

    public static Message ReadEtcd => Texts.Get();
    public static Message CheckRestored => Texts.Get();
    public static Message EtcdState => Texts.Get();
    public static Message ReadConfiguration => Texts.Get();
    public static Message ClusterConfiguration => Texts.Get();
    public static Message ReadImmovablePods => Texts.Get();
    public static Message ObjectList => Texts.Get();
    public static Message ObjectWord => Texts.Get();

    public static Message FindObjects(IEnumerable<string> apis) => Texts.Get([apis]);

    public static Message ReadKubeletFlags => Texts.Get();
    public static Message KubeletFlags => Texts.Get();
    public static Message KubeletFlag => Texts.Get();
    public static Message ReadCertificates => Texts.Get();
    public static Message ReadUsedDisk => Texts.Get();
    public static Message UsedDisk => Texts.Get();

    /// <summary>A finding with something to do, in one line.</summary>
    public static Message Finding(Finding finding) =>
        Texts.Get([
            finding.Check.Title,
            finding.Measured,
            finding.Fix,
            (finding.Items.Count == 0 ? null : Texts.Variant("Affected", [finding.Items]))
                + (finding.Risks.Count == 0 ? null : Texts.Variant("Risks", [finding.Risks.Select(r => r.Name)])),
        ]);

    public static Message CheckedLater => Texts.Get();
    public static Message ImagesMissing => Texts.Get();

    public static Message NodesReady(int ready, int all) => Texts.Get([ready, all]);

    public static Message RepairNodes => Texts.Get();

    public static Message VersionRange(int oldestMinor, KubernetesVersion newest) => Texts.Get([oldestMinor, newest]);

    public static Message UpgradeNodesFirst => Texts.Get();

    public static Message MembersHealthy(int healthy, int all) => Texts.Get([healthy, all]);

    public static Message MemberNotStarted(EtcdMember member) => Texts.Get([member.PeerUrl]);

    public static Message MemberWithoutMaster(EtcdMember member) => Texts.Get([member.Name, member.PeerUrl]);

    public static Message MemberIsLearner(EtcdMember member) => Texts.Get([member.Name]);

    public static Message MemberUnhealthy(EtcdMember member) => Texts.Get([member.Name]);

    public static Message MasterWithoutMember(ClusterMember master) => Texts.Get([master.HostName]);

    public static Message RepairEtcd => Texts.Get();
    public static Message EndAlarms => Texts.Get();
    public static Message CompleteEtcdUpgrade => Texts.Get();

    public static Message UpgradeEtcdFirst(Version oldest) => Texts.Get([oldest]);

    public static Message EtcdUpdateMissing(EtcdUpdate update) => Texts.Get([update.Image]);

    public static Message EtcdUpdatedFirst(Message versions, EtcdUpdate update) => Texts.Get([versions, update.Image]);

    public static Message FormerMembersReturn(KubernetesVersion version, bool wasRestored) =>
        Texts.Get([wasRestored ? Texts.Variant("Restored") : Texts.Variant("Unknown"), version]);

    public static Message EtcdRecommended(Version recommended) => Texts.Get([recommended]);

    public static Message MigrateConfiguration => Texts.Get();

    public static Message None => Texts.Get();

    public static Message Removed(int count) => Texts.Get([count]);

    public static Message RemoveSettings(KubernetesVersion version) => Texts.Get([version]);

    public static Message ApplyObjects(KubernetesVersion version, bool hasOldVersions, bool hasPolicies) =>
        Message.Join(
            " ",
            new[] { hasOldVersions ? Texts.Get([version]) : null, hasPolicies ? Texts.Variant("Policies") : null }.OfType<Message>()
        );

    public static Message NotDrained => Texts.Get();

    public static Message ImmovablePods(int count) => Texts.Get([count]);

    public static Message PodAlone(string pod) => Texts.Get([pod]);

    public static Message BudgetStrict(string budget) => Texts.Get([budget]);

    public static Message BudgetBusy(string budget) => Texts.Get([budget]);

    public static Message ReadCorefile => Texts.Get();
    public static Message CheckPlugins => Texts.Get();

    public static Message NetworkImages(int missing) => Texts.Get([missing]);

    public static Message KernelTooOldToJoin(KubernetesVersion version, Version oldest) => Texts.Get([version, oldest]);

    public static Message CgroupV1Allowed => Texts.Get();

    public static Message CgroupV1(KubernetesVersion version) => Texts.Get([version]);

    public static Message CgroupV1NotAllowed(KubernetesVersion version) => Texts.Get([CgroupV1(version)]);

    public static Message DockerNotSupported(KubernetesVersion version) => Texts.Get([version]);

    public static Message RuntimeMissing(string runtime) => Texts.Get([runtime]);

    public static Message RuntimeReplaced(Message current, string? offered) =>
        offered is null ? Texts.Variant("UnknownVersion", [current]) : Texts.Get([current, offered]);

    public static Message RuntimeUnfit(Message why, Message advice) => Texts.Get([why, advice]);

    public static Message RemoveKubeletFlags(KubernetesVersion version) => Texts.Get([version]);

    public static Message DiskFree(long mebibytes) =>
        mebibytes < 1024 ? Texts.Variant("Mebibytes", [mebibytes]) : Texts.Variant("Gibibytes", [mebibytes / 1024.0]);

    public static Message AllowPrograms(string path) => Texts.Get([path]);

    public static Message FreeDisk(string path, long? threshold) =>
        Texts.Get([path, threshold is null ? "" : Texts.Variant("Threshold", [threshold])]);

    public static Message ValidUntil(DateTimeOffset end) => Texts.Get([end]);

    public static Message Days(TimeSpan time) => Texts.Get([time.TotalDays]);

    public static Message RenewCertificates => Texts.Get();
}
