using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Cleans the hosts of a cluster, or hosts that left it without being cleaned.</summary>
public static class ResetClusterPlan
{
    /// <summary>
    /// Computes the plan that cleans every host of the cluster except the skipped ones. The cluster does not exist afterwards.
    /// </summary>
    public static Plan Build(Cluster cluster, IReadOnlyCollection<Guid> skipped)
    {
        var all = cluster.Spec.Members.Concat(cluster.Spec.NotCleaned).ToList();
        var spec = cluster.Spec with { Members = [], NotCleaned = [.. all.Where(m => skipped.Contains(m.HostId))] };
        return Build(PlanMessages.ResetCluster(cluster), cluster, spec, [.. all.Where(m => !skipped.Contains(m.HostId))]);
    }

    /// <summary>Computes the plan that cleans hosts that left the cluster without being cleaned.</summary>
    public static Plan BuildForLeft(Cluster cluster, IReadOnlyCollection<Guid> hosts) =>
        Build(
            PlanMessages.CleanHosts(cluster),
            cluster,
            cluster.Spec with
            {
                NotCleaned = [.. cluster.Spec.NotCleaned.Where(m => !hosts.Contains(m.HostId))],
            },
            [.. cluster.Spec.NotCleaned.Where(m => hosts.Contains(m.HostId))]
        );

    private static Plan Build(Message title, Cluster cluster, ClusterSpec spec, IReadOnlyList<ClusterMember> hosts)
    {
        var plan = new PlanBuilder(new PlanInput(cluster.Id, spec, null));
        plan.Run(new CleanHost(hosts)).On(hosts);
        // If the cluster still exists, the kubelet of a host that started again may have registered its Node. Does not delete a Node whose
        // name now belongs to another host.
        plan.Run(new DeleteNode()).On(hosts.Where(h => spec.Members.All(m => m.NodeName != h.NodeName))).When(spec.ControlPlane.Any());
        return plan.Build(title);
    }
}
