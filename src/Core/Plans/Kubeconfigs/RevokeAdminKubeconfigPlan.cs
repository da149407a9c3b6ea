using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Revokes the administrator's kubeconfig. The old group keeps its rights until the masters and the panel have the new file, so the plan
/// locks nobody out wherever it stops.
/// </summary>
public static class RevokeAdminKubeconfigPlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="masters">The masters whose API server is ready.</param>
    /// <param name="others">Other masters that the panel reaches.</param>
    /// <param name="revoked">The groups of the old files.</param>
    public static Plan Build(
        PlanInput input,
        IReadOnlyList<ClusterMember> masters,
        IReadOnlyList<ClusterMember> others,
        IReadOnlyList<string> revoked
    )
    {
        var plan = new PlanBuilder(input);
        plan.Run(new AdmitAdminGroup(), new AdmitAdminGroup.Options(IsNew: true)).On(masters).OneByOne();
        plan.Then().ReplaceAdminKubeconfig([.. masters, .. others], withNewGroup: true);
        plan.Then().Run(new UnbindRevoked()).On(masters[0]).OneByOne();
        plan.Then().Run(new VerifyOldAdminRefused(), revoked).On(masters);
        return plan.Build(KubeconfigStepMessages.RevokeAdmin(input.Spec.Name));
    }

    /// <summary>Gives masters, and root on them, an admin.conf with a new group or with that of the last revocation.</summary>
    internal static void ReplaceAdminKubeconfig(this PlanBuilder plan, IReadOnlyList<ClusterMember> masters, bool withNewGroup)
    {
        var renewal = new CertificateRenewal(["admin.conf"]) { WritesOnly = true, NewAdminGroup = withNewGroup };
        plan.Run(new RenewMasterCertificates(), renewal).On(masters).OneByOne().Titled(KubeconfigStepMessages.ReplaceAdminTitle);
        plan.UpdateKubectl().On(masters);
    }
}
