using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Monitoring;

internal static class MonitoringMessages
{
    private static readonly MessageCatalog Texts = new(nameof(MonitoringMessages));

    public static Message ReadEtcdMembers => Texts.Get();
    public static Message ReadNodeState => Texts.Get();
    public static Message CheckReachability => Texts.Get();
    public static Message CheckLostMasters => Texts.Get();
    public static Message ReadCertificates => Texts.Get();
    public static Message ControllerManagerInMemory => Texts.Get();
    public static Message SchedulerInMemory => Texts.Get();

    public static Message ApiServerInMemory(int port) => Texts.Get([port]);

    public static Message HostNotInInventory => Texts.Get();
    public static Message EtcdAnswer => Texts.Get();
    public static Message NodeAnswer => Texts.Get();
    public static Message BalancerTime => Texts.Get();
    public static Message BalancerList => Texts.Get();
    public static Message BalancerMode => Texts.Get();
    public static Message BalancedMasterAddress => Texts.Get();
    public static Message BalancedMasterResponse => Texts.Get();
    public static Message BalancedMasterConnections => Texts.Get();

    public static Message UnitNotActive(string unit, string? state) => Texts.Get([unit, state ?? Texts.Variant("Missing")]);

    public static Message HostsEntriesMissing => Texts.Get();
    public static Message RemovalIncomplete => Texts.Get();
    public static Message PodLogsForbidden => Texts.Get();
    public static Message BalancerTrustsOtherCa => Texts.Get();
    public static Message BalancerVersionDiffers => Texts.Get();

    public static Message BalancerMastersDiffer(BalancerState balancer, IEnumerable<ClusterMember> masters) =>
        Texts.Get([balancer.Listed, masters.Select(m => m.Address)]);

    public static Message NodeMissing => Texts.Get();

    public static Message EtcdOfMasterEmptied(ClusterMember master) => Texts.Get([master.NodeName]);

    public static Message EtcdClustersDiffer(IEnumerable<IEnumerable<string>> masters) =>
        Texts.Get([string.Join("; ", masters.Select(c => string.Join(", ", c)))]);

    public static Message EtcdEmpty(ClusterMember master) => Texts.Get([master.HostName]);

    public static Message EtcdMemberMissing => Texts.Get();

    public static Message EtcdDownForMasterChange(Message errors) => Texts.Get([errors]);

    public static Message EtcdQuorumLost(int healthy, int voters, int majority) => Texts.Get([healthy, voters, majority]);

    public static Message EtcdMemberUnknown(EtcdMember member) => Texts.Get([member.PeerUrl]);

    public static Message PodNetworkMissing(ClusterSpec spec) => Texts.Get([spec.PodSubnet]);

    public static Message NotCleanedHostIsBack(ClusterMember member) => Texts.Get([member.NodeName]);

    public static Message CertificateExpires(NodeCertificate certificate, DateTimeOffset now) =>
        Texts.Variant(
            certificate.InMemory
                ? certificate.Ends < now
                    ? "ServedPast"
                    : "Served"
                : certificate.Ends < now
                    ? "FilePast"
                    : "File",
            [certificate.HostName, certificate.Place, certificate.Ends]
        );

    public static Message CertificatesShort(IReadOnlyList<NodeCertificate> certificates, int years) =>
        Texts.Variant(
            certificates.Count == 1 ? "One" : "Several",
            [certificates.Count, years, certificates[0].File, certificates[0].HostName]
        );

    private static Message EtcdWritesRefused => Texts.Get();
    public static Message EtcdDataDiffers => Texts.Get([EtcdWritesRefused]);

    public static Message EtcdDataOfMasterDiffers(ClusterMember master) => Texts.Get([master.NodeName, EtcdWritesRefused]);

    public static Message EtcdFull(EtcdMemberState? fullest, bool mostInUse) => Texts.Get([EtcdSize(fullest), EtcdRemedy(mostInUse)]);

    public static Message EtcdNearlyFull(int percent, EtcdMemberState? fullest, bool mostInUse) =>
        Texts.Get([percent, EtcdSize(fullest), EtcdRemedy(mostInUse)]);

    private static Message EtcdSize(EtcdMemberState? fullest) =>
        fullest is null
            ? ""
            : Texts.Get([
                EtcdQuota.Text(fullest.SizeBytes!.Value),
                EtcdQuota.Text(fullest.QuotaBytes!.Value),
                fullest.InUseBytes is { } used ? Texts.Variant("InUse", [EtcdQuota.Text(used)]) : "",
            ]);

    private static Message EtcdRemedy(bool mostInUse) => mostInUse ? Texts.Variant("InUse") : Texts.Get();

    public static Message EtcdHasQuorum => Texts.Get();

    public static Message EtcdMajorityReachable(IReadOnlyList<ClusterMember> masters, int members) =>
        Texts.Variant(masters.Count == 1 ? "One" : "Several", [Names(masters), members]);

    public static Message LostMastersUnconfirmed(IEnumerable<ClusterMember> masters) => Texts.Get([masters.Select(m => m.HostName)]);

    public static Message LostMasterMayWork(ClusterMember master, HostException error) =>
        MasterNotLost(master, Texts.Variant("MayWork"), error);

    public static Message LostMasterServesWorker(ClusterMember master, ClusterMember worker, HostException error) =>
        MasterNotLost(master, Texts.Get([worker.HostName]), error);

    private static Message MasterNotLost(ClusterMember master, Message sign, HostException error) =>
        Texts.Get([master.HostName, sign, error.Reason]);

    public static Message EtcdDataMissing => Texts.Get();

    public static Message NewestEtcdDataUnknown(IEnumerable<ClusterMember> notReported) => Texts.Get([Names(notReported)]);

    private static Message Names(IEnumerable<ClusterMember> members) => string.Join(", ", members.Select(m => m.HostName));

    public static Message ReturnedHostHolds(string address) => Texts.Get([address]);

    public static Message ReturnedHostServesOldData => Texts.Get();

    public static Message ReturnedHostCanTakeAddress => Texts.Get();
}
