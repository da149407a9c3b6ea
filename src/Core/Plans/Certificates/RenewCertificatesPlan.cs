using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>The workers that were off during an extension of the CAs, and a master that has the extended CAs.</summary>
public sealed record MissedExtension(IReadOnlyList<ClusterMember> Workers, ClusterMember Source);

/// <summary>The nodes whose kubelets need no place in a wave.</summary>
/// <param name="Expired">The workers that an expired certificate has cut off from the API.</param>
/// <param name="Unreachable">The nodes that do not respond.</param>
public sealed record DownNodes(IReadOnlyList<ClusterMember> Expired, IReadOnlyList<ClusterMember> Unreachable);

/// <summary>Renews certificates on one master at a time, so that the others stay available.</summary>
public static class RenewCertificatesPlan
{
    private static readonly string Admin = RenewableCertificate.All[0].Name;

    /// <summary>Computes the plan that renews certificates of nodes.</summary>
    /// <param name="names">Names of the certificates.</param>
    /// <param name="expired">The masters among them with certificates that have expired or lack names, or null.</param>
    /// <param name="missed">The workers among them that need the extended CA, or null.</param>
    /// <param name="down">The nodes among them that serve no pods, or null.</param>
    public static Plan Build(
        PlanInput input,
        IReadOnlyList<string> names,
        IReadOnlyList<ClusterMember> nodes,
        IReadOnlyList<ClusterMember>? expired = null,
        MissedExtension? missed = null,
        DownNodes? down = null
    )
    {
        var masters = nodes.Masters();
        var renewal = new CertificateRenewal(names);
        var ofMasters = names.Any(n => n != RenewableCertificate.Kubelet);
        var ofKubelets = names.Contains(RenewableCertificate.Kubelet);
        var plan = new PlanBuilder(input);
        plan.RenewExpired(expired ?? [], renewal);
        plan.Then().Run(new CopyAuthorities(), missed?.Source).On(missed?.Workers ?? []);
        plan.GiveAuthorityToBalancers(missed?.Workers ?? []);
        plan.Then();
        if (ofMasters && masters.Count > 0)
        {
            plan.Renew(masters, renewal);
            plan.Then().UpdateKubectl().On(masters).When(names.Contains(Admin));
        }

        if (ofKubelets)
        {
            plan.RenewKubelets(nodes, renewal, down ?? new([], []));
        }

        plan.Then().Run(new VerifyCluster()).On(input.Spec.ControlPlane.First()).OneByOne();
        return plan.Build(PlanMessages.RenewCertificates(names, ofKubelets ? nodes : masters, input.Spec));
    }

    /// <summary>
    /// Computes the plan for a cluster that expired certificates have cost its quorum. No master can work before the others do, so all get
    /// their files and restart before anything waits.
    /// </summary>
    public static Plan BuildForLostQuorum(PlanInput input)
    {
        var nodes = input.Spec.Members;
        var masters = input.Spec.Members.Masters();
        var renewal = new CertificateRenewal(RenewableCertificate.Names);
        var plan = new PlanBuilder(input);
        plan.RenewAllMastersAtOnce();
        plan.Run(new IssueKubeletCertificates(), renewal).On(nodes.Workers());
        plan.Then().Run(new VerifyNode()).On(nodes);
        plan.Then().Run(new VerifyCluster()).On(masters[0]).OneByOne();
        return plan.Build(PlanMessages.RenewCertificates(RenewableCertificate.Names, nodes, input.Spec)) with
        {
            Warning = RepairMessages.AllAtOnce,
        };
    }

    /// <summary>Computes the plan that changes the additional API server names (SANs).</summary>
    /// <param name="input">The cluster with its new names.</param>
    /// <param name="before">The previous additional names.</param>
    public static Plan BuildForNames(PlanInput input, IReadOnlyList<string> before)
    {
        var plan = new PlanBuilder(input);
        plan.ChangeNames(before);
        return plan.Build(PlanMessages.ChangeApiServerNames(input.Spec));
    }

    private static void RenewKubelets(this PlanBuilder plan, IReadOnlyList<ClusterMember> nodes, CertificateRenewal renewal, DownNodes down)
    {
        var step = new IssueKubeletCertificates();
        var serving = nodes.Except(down.Expired).Except(down.Unreachable).ToList();
        var workers = serving.Workers();
        // Kubernetes evicts the pods of these workers meanwhile, so none of them waits for another.
        plan.Then().Run(step, renewal).On(down.Expired).Suffixed("-expired-workers");
        plan.ThenRestartKubelets(step, renewal, serving.Masters(), WorkerWave.OneByOne, "-masters");
        plan.ThenRestartKubelets(step, renewal, workers, WorkerWave.TenthOf(workers.Count));
        // A failure ends a wave, so the nodes that will fail come last.
        plan.Then().Run(step, renewal).On(down.Unreachable).Suffixed("-unreachable");
        plan.Run(new VerifyNode()).On(nodes);
    }

    internal static void ChangeNames(this PlanBuilder plan, IReadOnlyList<string> before)
    {
        var masters = plan.Input.Spec.Members.Masters();
        plan.Run(new UpdateApiServerNames(), before).On(masters[0]).OneByOne();
        plan.Then().Renew(masters, new CertificateRenewal(["apiserver"], NewSans: true));
        plan.Then().Run(new VerifyCluster()).On(masters[0]).OneByOne();
    }

    /// <summary>A restart needs a kubelet that runs, and other masters that can be asked for the quorum.</summary>
    internal static void RenewExpired(this PlanBuilder plan, IReadOnlyList<ClusterMember> masters, CertificateRenewal renewal)
    {
        var ofMasters = renewal.Names.Any(n => n != RenewableCertificate.Kubelet);
        var ofKubelets = renewal.Names.Contains(RenewableCertificate.Kubelet);
        plan.Run(new RenewMasterCertificates(), renewal with { WritesOnly = true }).On(masters).Suffixed("-expired").When(ofMasters);
        plan.Run(new IssueKubeletCertificates(), renewal).On(masters).Suffixed("-expired").When(ofKubelets);
    }

    internal static void RenewAllMastersAtOnce(this PlanBuilder plan)
    {
        var masters = plan.Input.Spec.Members.Masters();
        var renewal = new CertificateRenewal(RenewableCertificate.Names);
        plan.Run(new RenewMasterCertificates(), renewal with { WritesOnly = true }).On(masters);
        plan.Then().Run(new RestartWithNewCertificates()).On(masters);
        // A kubelet that starts anew does not wait after the earlier crashes of its pods.
        plan.Run(new IssueKubeletCertificates(), renewal).On(masters).Suffixed("-masters");
        plan.Then().Run(new AwaitControlPlane()).On(masters);
        plan.UpdateKubectl().On(masters);
    }

    /// <summary>If clients would notice the restart of a component, the workers' load balancers skip that master in the meantime.</summary>
    internal static void Renew(this PlanBuilder plan, List<ClusterMember> masters, CertificateRenewal renewal)
    {
        if (plan.Input.Spec.ControlPlane.Count() == 1 || !RenewableCertificate.Restarted(renewal.Names).Any(RenewableCertificate.IsNoticed))
        {
            plan.Run(new RenewMasterCertificates(), renewal).On(masters).OneByOne();
            return;
        }

        foreach (var master in masters)
        {
            plan.Then().Unlist(master);
            plan.Then().Run(new RenewMasterCertificates(), renewal).InTurnOf(master);
        }

        plan.Then().ListAllMasters();
    }
}
