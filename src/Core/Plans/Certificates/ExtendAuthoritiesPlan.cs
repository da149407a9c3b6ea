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

    public bool BacksUp { get; init; }
}

/// <summary>Extends the CAs, and then renews all certificates. All nodes get the files before anything restarts.</summary>
internal static class ExtendAuthoritiesPlan
{
    public static Plan Build(PlanInput input, FoundAuthorities found)
    {
        var renewal = new CertificateRenewal(RenewableCertificate.Names);
        var masters = found.Nodes.Masters();
        var workers = found.Nodes.Workers();
        var plan = new PlanBuilder(input);
        if (found.BacksUp)
        {
            plan.BackUp(new(BackupOrigin.BeforeExtension, input.Spec), found.Source);
        }

        plan.Run(new ExtendAuthorities()).On(found.Source);
        plan.Then().Run(new CopyAuthorities(), found.Source).On(found.Nodes.Except([found.Source]));
        if (found.LacksQuorum)
        {
            plan.Then().RenewAllMastersAtOnce();
        }
        else
        {
            plan.Then().RenewExpired(found.Expired, renewal);
            plan.Then().Renew(masters, renewal);
            plan.Then().UpdateKubectl().On(masters);
            plan.Then().Run(new IssueKubeletCertificates(), renewal).On(masters).Suffixed("-masters");
        }

        plan.Then().Run(new PublishAuthority()).On(found.Source);
        plan.Then().GiveAuthorityToBalancers(workers);
        plan.Run(new IssueKubeletCertificates(), renewal).On(workers);
        plan.Then().Run(new RestartNetworkPods()).On(found.Source).When(found.RestartsPods);
        plan.Then().Run(new VerifyNode()).On(found.Nodes);
        plan.Then().Run(new VerifyCluster()).On(found.Source);
        plan.Run(new ConfirmExtension(), new ConfirmExtension.Before(found.OldEnd.UtcDateTime)).On(found.Source);
        return plan.Build(AuthorityMessages.PlanTitle(input.Spec.Name));
    }

    /// <summary>A load balancer reads the CA only at its start. The step restarts it if the worker has another one.</summary>
    public static void GiveAuthorityToBalancers(this PlanBuilder plan, IEnumerable<ClusterMember> workers) =>
        plan.Run(new InstallLoadBalancer()).On(workers).Suffixed("-with-ca").When(plan.Input.Spec.Adopted is null);
}
