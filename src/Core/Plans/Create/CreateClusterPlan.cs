using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Creates a cluster.</summary>
public static class CreateClusterPlan
{
    /// <summary>Computes the plan.</summary>
    public static Plan Build(PlanInput input)
    {
        var all = input.Spec.Members;
        var masters = all.Masters();
        var workers = all.Workers();
        var plan = new PlanBuilder(input);
        plan.Run(new ClaimHost()).On(all);
        foreach (var ip in SharedIp.All)
        {
            plan.Run(new CheckFloatingIp(ip)).On(ip.NodesIn(input.Spec));
        }

        // The first master has the panel's network to itself, and the others get the package during its kubeadm init.
        var send = plan.Then().Prepare([.. masters, .. workers]);
        plan.Run(new CheckSettings()).On(masters[0]).OneByOne();
        if (input.Package.HostAddress is null && all.Count > 1)
        {
            // Masters join one by one, so they must not wait for the workers' transfers. Many workers take longer than all joins.
            send.After(plan.LastKey).AtOnce(workers.Count < 10 ? 2 : 5);
        }

        plan.Run(new RunKubeadmInit()).On(masters[0]).OneByOne();
        plan.PatchKubeadmAddOns(masters[0]);
        plan.Run(new InstallPodNetwork()).On(masters[0]).OneByOne().When(!input.Spec.HasOwnNetwork);

        var initialized = plan.LastKey;
        var allVote = plan.JoinOtherMasters(masters[1..], initialized);
        plan.Run(new InstallLoadBalancer()).On(workers).After(initialized);
        plan.Run(new JoinWorker()).On(workers);
        plan.PatchKubelets(all);
        plan.Label(all);
        plan.Run(new ConfigureKubectl()).On(masters);
        // From here on, every node asks the first master, which the joins need until all masters vote.
        plan.Run(new IssueKubeletCertificates()).On(all).After(allVote);
        plan.FreeDisks(all);
        // The time limits of the verification assume that the nodes for cluster DNS have all their images, and are about to join.
        var lastImages = input.Spec.Images is null ? new ImportImages().Key : new LoadImages().Key;
        plan.Run(new VerifyNode()).On(all).After(all.Count > 1 ? lastImages : null);
        // The last master waits up to ten seconds for its Lease. By then, a verified worker and the first master can take DNS.
        var spreadsEarly = masters.Count > 1 && workers.Count > 0;
        plan.SpreadDns().On(workers.Take(1)).After(new DeleteStagedFiles().Key).When(spreadsEarly);

        plan.Then().KeepEtcdRunning().On(masters);
        plan.ThenPruneFirewalls().When(workers.Count > 0);
        plan.ThenAddTo(SharedIp.Api, masters);
        plan.ThenSpreadDns().When(!spreadsEarly);
        plan.Then().Run(new VerifyCluster()).On(masters[0]).OneByOne();
        // The cluster is complete even if an add-on fails, because only then can it get a corrected add-on, or a worker to run it.
        plan.ThenApply(input.Spec.AddOns ?? [], masters[0], overwrite: false, followsChange: true);
        plan.ThenAddTo(SharedIp.Gateway, all);
        return plan.Build(PlanMessages.CreateCluster(input.Spec));
    }

    // Returns the key of the stage after which all masters vote in etcd while their joins go on, or null if there is none.
    private static string? JoinOtherMasters(this PlanBuilder plan, List<ClusterMember> masters, string initialized)
    {
        var overlaps = masters.Count > 0 && JoinPart.CanSplit(plan.Input.Spec);
        var firstPart = overlaps ? JoinPart.UntilVote : JoinPart.Whole;
        var join = plan.Run(new JoinControlPlane(firstPart, savesEtcd: false)).On(masters).OneByOne().After(initialized);
        plan.Run(new JoinControlPlane(JoinPart.Rest, savesEtcd: false))
            .On(masters)
            .OneByOne()
            .After(join.Key)
            .Named("finish-join")
            .When(overlaps);
        plan.AfterJoinOfMasters(masters);
        return overlaps ? join.Key : null;
    }
}
