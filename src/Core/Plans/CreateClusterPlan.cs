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
        var (masters, workers) = (all.Masters(), all.Workers());
        var plan = new PlanBuilder(input);
        plan.Run(new ClaimHost()).On(all);

        // The first master does not wait until the last host has the package.
        plan.Then().Prepare(all);
        plan.Run(new CheckSettings()).On(masters[0]).OneByOne();
        plan.Run(new RunKubeadmInit()).On(masters[0]).OneByOne();
        plan.PatchKubeadmAddOns(masters[0]);
        plan.Run(new InstallPodNetwork()).On(masters[0]).OneByOne().When(!input.Spec.HasOwnNetwork);

        plan.Then().JoinMasters(masters[1..]);
        plan.Run(new InstallLoadBalancer()).On(workers);
        plan.Run(new JoinWorker()).On(workers);
        plan.PatchKubelets(all);
        plan.Label(all);
        plan.Run(new ConfigureKubectl()).On(masters);
        plan.Run(new IssueKubeletCertificates()).On(all);
        plan.Run(new VerifyNode()).On(all);

        plan.Then().KeepEtcdRunning().On(masters);
        plan.Then().Run(new VerifyCluster()).On(masters[0]).OneByOne();
        // The cluster is complete without them, and only a complete one can get a corrected add-on or a worker for it.
        plan.ThenApply(input.Spec.AddOns ?? [], masters[0], overwrite: false, optional: true);
        return plan.Build(PlanMessages.CreateCluster(input.Spec));
    }
}
