using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>What the planner of an extension has found.</summary>
/// <param name="Source">The master that extends the CAs.</param>
/// <param name="Nodes">All masters, and the workers that respond.</param>
/// <param name="OldEnd">The end of the cluster's CA.</param>
internal sealed record FoundAuthorities(ClusterMember Source, IReadOnlyList<ClusterMember> Nodes, DateTimeOffset OldEnd)
{
    /// <summary>The masters with a certificate or CA that has expired.</summary>
    public IReadOnlyList<ClusterMember> Expired { get; init; } = [];

    /// <summary>True if etcd has no quorum, or accepts no client.</summary>
    public bool LacksQuorum { get; init; }

    /// <summary>True if pods can have a CA that has expired.</summary>
    public bool RestartsPods { get; init; }

    /// <summary>True if nothing that has expired stops a master.</summary>
    public bool Works => !LacksQuorum && Expired.Count == 0;
}

/// <summary>Extends the CAs, and then renews all certificates. All nodes get the files before anything restarts.</summary>
internal static class ExtendAuthoritiesPlan
{
    private static readonly CertificateRenewal Renewal = new(RenewableCertificate.Names);

    public static Plan Build(PlanInput input, FoundAuthorities found)
    {
        var workers = found.Nodes.Workers();
        var plan = new PlanBuilder(input);
        if (found.Works && !input.Spec.IsSimulator)
        {
            plan.BackUp(new(BackupOrigin.BeforeExtension, input.Spec), found.Source);
        }

        // kubeadm leaves all DNS pods on the first master, and the restart of its kubelet would take them out of their Service together.
        plan.Then().Run(new SpreadDnsPods()).On(found.Source).Optional().When(found.Works && SpreadDnsPods.Suits(input.Spec));
        plan.Then().Run(new ExtendAuthorities()).On(found.Source);
        plan.Then().Run(new CopyAuthorities(), found.Source).On(found.Nodes.Except([found.Source]));
        if (found.LacksQuorum)
        {
            plan.Then().RenewAllMastersAtOnce();
        }
        else
        {
            plan.Then().RenewExpired(found.Expired, Renewal);
            plan.RenewMastersInTurns(found);
        }

        plan.Then().Run(new PublishAuthority()).On(found.Source);
        plan.Then().GiveAuthorityToBalancers(workers);
        plan.RenewWorkers(found);
        plan.Then().Run(new RestartNetworkPods()).On(found.Source).When(found.RestartsPods);
        plan.Then().Run(new VerifyNode()).On(found.Nodes);
        plan.Then().Run(new VerifyCluster()).On(found.Source);
        plan.Run(new ConfirmExtension(), new ConfirmExtension.Before(found.OldEnd.UtcDateTime)).On(found.Source);
        return plan.Build(AuthorityMessages.PlanTitle(input.Spec.Name));
    }

    /// <summary>A load balancer reads the CA only at its start. The step restarts it if the worker has another one.</summary>
    public static void GiveAuthorityToBalancers(this PlanBuilder plan, IEnumerable<ClusterMember> workers) =>
        plan.Run(new InstallLoadBalancer()).On(workers).Suffixed("-with-ca").When(plan.Input.Spec.Adopted is null);

    private static void RenewMastersInTurns(this PlanBuilder plan, FoundAuthorities found)
    {
        var masters = found.Nodes.Masters();
        foreach (var master in masters)
        {
            plan.Then().Unlist(master);
            plan.Then().Run(new RenewMasterCertificates(), Renewal).InTurnOf(master);
            plan.Run(new IssueKubeletCertificates(), Renewal).InTurnOf(master);
            plan.Run(new AwaitReadyPods()).InTurnOf(master).When(found.Works);
        }

        plan.Then().ListAllMasters();
        plan.Then().UpdateKubectl().On(masters);
    }

    // In a cluster that does not work, pods cannot become Ready, so all kubelets restart together.
    private static void RenewWorkers(this PlanBuilder plan, FoundAuthorities found)
    {
        var workers = found.Nodes.Workers();
        if (found.Works)
        {
            plan.ThenRestartKubelets(new IssueKubeletCertificates(), Renewal, workers, WorkerWave.TenthOf(workers.Count));
        }
        else
        {
            plan.Then().Run(new IssueKubeletCertificates(), Renewal).On(workers);
        }
    }
}
