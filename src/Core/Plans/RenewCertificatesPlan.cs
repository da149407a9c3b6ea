using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Renews certificates on one master at a time, so that the others stay available.</summary>
public static class RenewCertificatesPlan
{
    private static readonly string Admin = RenewableCertificate.All[0].Name;

    /// <summary>Computes the plan that renews certificates of nodes.</summary>
    /// <param name="input">The cluster.</param>
    /// <param name="names">Names of the certificates.</param>
    /// <param name="nodes">The nodes.</param>
    public static Plan Build(PlanInput input, IReadOnlyList<string> names, IReadOnlyList<ClusterMember> nodes)
    {
        var (masters, renewal) = (nodes.Masters(), new CertificateRenewal(names));
        var (ofMasters, ofKubelets) = (names.Any(n => n != RenewableCertificate.Kubelet), names.Contains(RenewableCertificate.Kubelet));
        var plan = new PlanBuilder(input);
        if (ofMasters && masters.Count > 0)
        {
            plan.Renew(masters, renewal);
            plan.Then().Run(new ConfigureKubectl()).On(masters).When(names.Contains(Admin));
        }

        plan.Then().Run(new IssueKubeletCertificates(), renewal).On(nodes).When(ofKubelets);
        plan.Run(new VerifyNode()).On(nodes).When(ofKubelets);
        plan.Then().Run(new VerifyCluster()).On(input.Spec.ControlPlane.First()).OneByOne();
        return plan.Build(PlanMessages.RenewCertificates(names, ofKubelets ? nodes : masters, input.Spec));
    }

    /// <summary>Computes the plan that changes the additional API server names (SANs).</summary>
    /// <param name="input">The cluster with its new names.</param>
    /// <param name="before">The previous additional names.</param>
    public static Plan BuildForNames(PlanInput input, IReadOnlyList<string> before)
    {
        var masters = input.Spec.Members.Masters();
        var plan = new PlanBuilder(input);
        plan.Run(new UpdateApiServerNames(), before).On(masters[0]).OneByOne();
        plan.Then().Renew(masters, new CertificateRenewal(["apiserver"], NewSans: true));
        plan.Then().Run(new VerifyCluster()).On(masters[0]).OneByOne();
        return plan.Build(PlanMessages.ChangeApiServerNames(input.Spec));
    }

    // If clients would notice the restart of a component, the workers' load balancers skip that master in the meantime.
    private static void Renew(this PlanBuilder plan, List<ClusterMember> masters, CertificateRenewal renewal)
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
