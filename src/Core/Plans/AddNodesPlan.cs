using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;
using static ClusterPanel.Core.Plans.PlanStages;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Adds masters and workers to a cluster. Of the existing nodes, it only changes the workers' load balancers, and only for new masters. A
/// worker that does not respond causes a warning.
/// </summary>
public static class AddNodesPlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="input">The cluster with its new members.</param>
    /// <param name="members">The current members.</param>
    public static Plan Build(PlanInput input, IReadOnlyList<ClusterMember> members)
    {
        var added = Added(input, members);
        return new Plan(
            PlanMessages.AddNodes(added, input.Spec),
            [.. Prepare(input, added), .. CheckBeforeJoin(input, added), .. Join(input, members)],
            input.Spec
        );
    }

    /// <summary>The stages after the preparation of the new hosts.</summary>
    internal static IEnumerable<Stage> Join(PlanInput input, IReadOnlyList<ClusterMember> members)
    {
        var added = Added(input, members);
        var masters = added.Where(m => m.Role == NodeRole.ControlPlane).ToList();
        var workers = added.Where(m => m.Role == NodeRole.Worker).ToList();
        var others = masters.Count == 0 ? [] : members.Where(m => m.Role == NodeRole.Worker).ToList();
        return
        [
            .. Together(
                On(input, masters, new JoinControlPlane(), OneByOne),
                ReleaseLeases(input, masters),
                On(input, masters, new UseOwnApiServer(), Wide),
                Label(input, masters, "labels-of-masters"),
                On(input, masters, new ConfigureKubectl(), Wide),
                On(input, masters, new IssueKubeletCertificates(), Wide, "kubelet-certificates-of-masters"),
                On(input, masters, new VerifyNode(), Wide, "verify-masters")
            ),
            .. KeepEtcdRunning(input, masters),
            .. Together(Lists(input, others, "enter-load-balancer-lists", PlanMessages.ListAddedMasters)),
            .. Together(
                On(input, workers, new InstallLoadBalancer(), Wide),
                On(input, workers, new JoinWorker(), Wide),
                Label(input, workers),
                On(input, workers, new IssueKubeletCertificates(), Wide),
                On(input, workers, new VerifyNode(), Wide)
            ),
        ];
    }

    private static List<ClusterMember> Added(PlanInput input, IReadOnlyList<ClusterMember> members) =>
        [.. input.Spec.Members.Where(m => members.All(o => o.HostId != m.HostId))];
}
