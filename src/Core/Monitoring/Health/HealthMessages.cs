using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Monitoring;

internal static class HealthMessages
{
    private const int MaxNames = 5;

    private static readonly MessageCatalog Texts = new(nameof(HealthMessages));

    public static Message SecretsPlain => Texts.Get();

    public static Message ReadingsOld => Texts.Get([HealthJudge.MaxAge.TotalMinutes]);

    public static Message NoAccess(IEnumerable<ClusterMember> masters, bool serves, Message reason) =>
        Texts.Variant(serves ? "Serving" : "Unseen", [Names(masters), reason]);

    public static Message ProbeUnclear(ClusterMember master) => Texts.Get([master.NodeName]);

    public static Message EtcdUnread(Message error) => Texts.Get([error]);

    public static Message NodesUnread(Message error) => Texts.Get([error]);

    public static Message PodsUnread => Texts.Get();

    public static Message AllMastersDead(IReadOnlyList<ClusterMember> masters) =>
        Texts.Variant(masters.Count == 1 ? "One" : "Several", [Names(masters)]);

    public static Message QuorumLost(IReadOnlyList<ClusterMember> dead) =>
        Texts.Variant(dead.Count == 1 ? "One" : "Several", [Names(dead)]);

    public static Message EtcdFailed(IEnumerable<ClusterMember> masters) => Texts.Get([Names(masters)]);

    public static Message EtcdUnhealthy => Texts.Get();

    public static Message EtcdRestartsWhenFull => Texts.Get();

    public static Message NoApiServer(IEnumerable<ClusterMember> masters) => Texts.Get([Names(masters)]);

    public static Message HostDead(ClusterMember member) => Texts.Get([Node(member)]);

    public static Message HostUnreachable(ClusterMember member, Message reason) => Texts.Get([Node(member), reason]);

    public static Message EtcdMemberFailed(ClusterMember master) => Texts.Get([master.NodeName]);

    public static Message ApiServerFailed(ClusterMember master, bool silent) =>
        Texts.Variant(silent ? "Silent" : "NotReady", [master.NodeName]);

    public static Message NodeNotReady(ClusterMember member) => Texts.Get([Node(member)]);

    public static Message NodeTroubled(ClusterMember member, NodeTroubles troubles) =>
        Texts.Get([Node(member), Enum.GetValues<NodeTroubles>().Where(t => (troubles & t) != 0).Select(Trouble)]);

    private static Message Trouble(NodeTroubles trouble) => Texts.Variant(trouble.ToString());

    public static Message NodeDrifted(NodeDrift drift) => Texts.Get([Node(drift.Node), Message.Join(" ", drift.What)]);

    public static Message NoSpareMaster => Texts.Get();
    public static Message DnsLost => Texts.Get();

    public static Message BalancersStalled(IEnumerable<ClusterMember> workers) => Texts.Get([Names(workers)]);

    public static Message BalancersCut(IEnumerable<ClusterMember> workers, IEnumerable<ClusterMember> masters, int port) =>
        Texts.Get([Names(workers), Names(masters), port]);

    public static Message PodsNotReady(SystemWorkload workload) =>
        Texts.Variant(workload.Kind.ToString(), [workload.Ready, workload.Wanted])
        + (workload.FailingNodes.Count == 0 ? "" : " " + FailingOn(workload.FailingNodes));

    private static Message FailingOn(IReadOnlyList<string> nodes) => Texts.Get([Shortened(nodes)]);

    public static Message CertificatesEnding(int count) => Texts.Get([count]);

    public static Message ChangeStopped(Deployment deployment) => Texts.Variant(deployment.Status.ToString(), [deployment.Kind.Text()]);

    public static Message UpgradeIncomplete(string version, IEnumerable<ClusterMember> older) => Texts.Get([version, Names(older)]);

    public static Message Restarting(IEnumerable<ClusterMember> nodes) => Texts.Get([Names(nodes)]);

    public static Message PlannedOutage(IEnumerable<ClusterMember> masters) => Texts.Get([Names(masters)]);

    private static Message Node(ClusterMember member) =>
        Texts.Variant(member.Role == NodeRole.Worker ? "Worker" : "Master", [member.NodeName]);

    public static Message Names(IEnumerable<ClusterMember> members) => Shortened([.. members.Select(m => m.NodeName).Distinct()]);

    private static Message Shortened(IReadOnlyList<string> names) =>
        names.Count > MaxNames ? Texts.Get([names.Take(MaxNames), names.Count - MaxNames]) : string.Join(", ", names);

    public static Message BackupFailed(Message reason) => Texts.Get([reason]);

    public static Message BackupOverdue(DateTimeOffset due, Message reason) => Texts.Get([due, reason]);

    public static Message BackupsOnPanelNode(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message EtcdUnsteady(ClusterMember master) => Texts.Get([master.NodeName]);

    public static Message NextRemedy(Remedy? remedy, string node) =>
        remedy switch
        {
            Remedy.Rebuild => Texts.Variant("Rebuild", [node]),
            Remedy.Replace => Texts.Variant("Replace", [node]),
            Remedy.Remove => Texts.Variant("Remove", [node]),
            Remedy.RevertEdits => Texts.Variant("Revert"),
            Remedy.RenewCertificates or Remedy.ExtendCas => Texts.Variant("Renew"),
            Remedy.FreeSpace => Texts.Variant("FreeSpace"),
            Remedy.Backups => Texts.Variant("Restore"),
            _ => Texts.Variant("Diagnose", [node]),
        };

    public static Message LeftOutside(Deployment deployment, ClusterMember member) => Texts.Get([deployment.Kind.Text(), Node(member)]);

    public static Message JoinsAgain(ClusterMember member) => Texts.Get([Node(member)]);

    public static Message BeingReplaced(ClusterMember old, ClusterMember successor) => Texts.Get([old.NodeName, successor.NodeName]);
}
