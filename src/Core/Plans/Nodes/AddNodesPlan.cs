using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Adds masters and workers to a cluster. Of the existing nodes, it only changes the members in their firewalls, and for new masters the
/// workers' load balancers. A node that does not respond causes a warning.
/// </summary>
public static class AddNodesPlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="input">The cluster with its new members.</param>
    /// <param name="members">The current members.</param>
    /// <param name="edits">What happens to edits by hand.</param>
    public static Plan Build(PlanInput input, IReadOnlyList<ClusterMember> members, EditHandling? edits = null)
    {
        var added = input.Spec.Members.ExceptBy(members.Select(m => m.HostId), m => m.HostId).ToList();
        var plan = new PlanBuilder(input);
        plan.Run(new ClaimHost()).On(added);
        plan.Then().Prepare(added);
        plan.StoreEdits(edits, added[0]);
        plan.AdmitInFirewalls(members);
        plan.Then().AllowJoins(added);
        plan.Then().CopyImagesTo(added).CheckBeforeJoin(added);
        plan.Then().Join(added, members);
        plan.FreeDisks(added);
        plan.ThenPruneFirewalls().When(added.Count > 1);
        plan.ThenSpreadDns();
        return plan.Build(PlanMessages.AddNodes(added, input.Spec));
    }

    /// <summary>The stages after the preparation of the new hosts.</summary>
    internal static void Join(this PlanBuilder plan, IReadOnlyList<ClusterMember> added, IReadOnlyList<ClusterMember> members)
    {
        plan.JoinMasters(added.Masters());
        plan.CompleteMasters(added.Masters(), members);
        plan.Then().JoinWorkers(added.Workers());
        plan.ThenAddTo(SharedIp.Gateway, added);
    }

    /// <summary>The stages after the new masters have their control planes.</summary>
    internal static void CompleteMasters(this PlanBuilder plan, IReadOnlyList<ClusterMember> masters, IReadOnlyList<ClusterMember> members)
    {
        if (masters.Count > 0)
        {
            plan.PatchKubelets(masters, "-masters");
            plan.Label(masters).Named("labels-of-masters");
            plan.Run(new ConfigureKubectl()).On(masters);
            plan.Run(new IssueKubeletCertificates()).On(masters).Named("kubelet-certificates-of-masters");
            plan.Run(new VerifyNode()).On(masters).Named("verify-masters");
            plan.Then().KeepEtcdRunning().On(masters);
            plan.Then().UpdateLoadBalancers(PlanMessages.ListAddedMasters).On(members.Workers()).Named("enter-load-balancer-lists");
            plan.ThenAddTo(SharedIp.Api, masters);
        }
    }

    /// <summary>The stages from the load balancer of new workers to their verification.</summary>
    internal static void JoinWorkers(this PlanBuilder plan, IReadOnlyList<ClusterMember> workers)
    {
        plan.Run(new InstallLoadBalancer()).On(workers);
        plan.Run(new JoinWorker()).On(workers);
        plan.PatchKubelets(workers);
        plan.Label(workers);
        plan.Run(new IssueKubeletCertificates()).On(workers);
        plan.Run(new VerifyNode()).On(workers);
    }
}
