using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Etcd;

internal static class EtcdMessages
{
    private static readonly MessageCatalog Texts = new(nameof(EtcdMessages));

    public static Message SingleMaster => Texts.Get();
    public static Message TwoMasters => Texts.Get();

    public static Message EvenMasters(int masters) => Texts.Get([masters, masters - 1]);

    public static Message QuotaOutOfRange(int minGiB, int maxGiB, int defaultGiB) => Texts.Get([minGiB, maxGiB, defaultGiB]);

    public static Message OutputInvalid => Texts.Get();
    public static Message LastMember => Texts.Get();

    public static Message MemberNotStarted(EtcdMember member) => Texts.Get([member.PeerUrl]);

    public static Message RemovalWouldLoseQuorum(int healthy, int members, int majority) => Texts.Get([healthy, members, majority]);

    public static Message RestartWouldLoseQuorum(int healthy, int members, int majority) => Texts.Get([healthy, members, majority]);

    public static Message QuorumLost(int healthy, int members, int majority) => Texts.Get([healthy, members, majority]);

    public static Message DataDiffers => Texts.Get();

    public static Message DatabaseFull(IReadOnlyList<EtcdMember> members) => Texts.Get([members.Count(m => m.Healthy), members.Count]);

    public static Message MasterNotRemovable(ClusterMember master, Message reason) => Texts.Get([master.HostName, reason]);

    public static Message MemberBlocksJoin(EtcdMember member, IReadOnlyList<EtcdMember> members) =>
        Texts.Get([
            member.Started ? Texts.Variant("Unhealthy", [member.Name]) : Texts.Variant("NotStarted", [member.PeerUrl]),
            members.Count(m => m.Healthy),
            members.Count,
        ]);

    public static Message Members(IEnumerable<EtcdMember> members) => Texts.Get([members.Select(Member)]);

    private static Message Member(EtcdMember member) =>
        Texts.Variant(member.Healthy ? "Healthy" : "Unhealthy", [member.Started ? member.Name : member.PeerUrl]);
}
