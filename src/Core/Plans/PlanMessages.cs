using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Plans;

internal static class PlanMessages
{
    private static readonly MessageCatalog Texts = new(nameof(PlanMessages));

    // A wave can have hundreds of nodes.
    private const int MaxNamed = 10;

    public static Message CreateCluster(ClusterSpec spec) => Texts.Get([spec.Name]);

    public static Message AddNodes(IReadOnlyList<ClusterMember> nodes, ClusterSpec spec) => Texts.Get([Names(nodes), spec.Name]);

    public static Message ListAddedMasters => Texts.Get();

    public static Message RemoveNodes(IReadOnlyList<ClusterMember> nodes, ClusterSpec spec) => Texts.Get([Names(nodes), spec.Name]);

    public static Message UnlistRemovedMasters => Texts.Get();
    public static Message VerifyNodesStayDeleted => Texts.Get();

    public static Message ReplaceMaster(ClusterMember old, ClusterMember added, ClusterSpec spec) =>
        Texts.Get([old.HostName, spec.Name, added.HostName]);

    public static Message RepairNodes(IReadOnlyList<ClusterMember> nodes, ClusterSpec spec) => Texts.Get([Names(nodes), spec.Name]);

    public static Message ChangeNodeLabels(IReadOnlyList<ClusterMember> nodes, ClusterSpec spec) => Texts.Get([Names(nodes), spec.Name]);

    public static Message UpdateLoadBalancers(IReadOnlyList<ClusterMember> workers, ClusterSpec spec) =>
        Texts.Get([Names(workers), spec.Name]);

    public static Message UpdateReturnedWorkers => Texts.Get();

    public static Message RenewCertificates(IReadOnlyList<string> names, IReadOnlyList<ClusterMember> nodes, ClusterSpec spec)
    {
        var certificates = names.Count == RenewableCertificate.Names.Count ? Texts.Variant("All") : string.Join(", ", names);
        return Texts.Get([certificates, Names(nodes), spec.Name]);
    }

    public static Message ChangeApiServerNames(ClusterSpec spec) => Texts.Get([spec.Name]);

    public static Message UnlistMaster(ClusterMember master) => Texts.Get([master.HostName]);

    public static Message ListAllMasters => Texts.Get();

    public static Message ChangeEtcdQuota(ClusterSpec spec) => Texts.Get([spec.Name, spec.EtcdQuotaGiB]);

    public static Message EtcdMemberUnhealthy(EtcdMember member) => Texts.Get([member.Started ? member.Name : member.PeerUrl]);

    public static Message UpgradeCluster(ClusterSpec spec, IReadOnlyList<OfflinePackage> packages) =>
        Texts.Get([spec.Name, spec.Version, Message.Join(Texts.Variant("Then"), [.. packages.Select(p => p.Manifest.Version.ToString())])]);

    public static Message CordonWorkers => Texts.Get();
    public static Message UpgradeWorkers => Texts.Get();

    public static Message StageOfVersion(Message title, KubernetesVersion version) => Texts.Get([title, version]);

    public static Message RecoverEtcd(ClusterMember survivor, ClusterSpec spec) => Texts.Get([spec.Name, survivor.HostName]);

    public static Message UnlistLostMasters => Texts.Get();

    public static Message MaintainNodes(IReadOnlyList<ClusterMember> nodes, MaintenanceWork work, ClusterSpec spec)
    {
        var which = nodes.Count <= MaxNamed ? Names(nodes) : Texts.Variant("Nodes", [nodes.Count]);
        if (work.Command is not null)
        {
            return Texts.Variant("Command", [which, spec.Name]);
        }

        return Texts.Variant(work.Restart is not null ? "Restart" : "Drain", [which, spec.Name]);
    }

    public static Message CheckBeforeMaintenance => Texts.Get();

    public static Message ResetCluster(Cluster cluster) => Texts.Get([cluster.Name]);

    public static Message CleanHosts(Cluster cluster) => Texts.Get([cluster.Name]);

    /// <summary>"master h1 and workers h4, h5"</summary>
    public static Message Names(IReadOnlyList<ClusterMember> members)
    {
        return ListMessages.And(members.GroupBy(m => m.Role).OrderBy(g => g.Key).Select(OfRole));

        static Message OfRole(IGrouping<NodeRole, ClusterMember> same)
        {
            var names = same.Select(m => m.HostName);
            if (same.Key == NodeRole.ControlPlane)
            {
                return Texts.Variant(same.Count() > 1 ? "Masters" : "Master", [names]);
            }

            return Texts.Variant(same.Count() > 1 ? "Workers" : "Worker", [names]);
        }
    }
}
