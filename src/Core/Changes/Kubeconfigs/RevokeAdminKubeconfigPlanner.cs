using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class RevokeAdminKubeconfigPlanner(PlannerServices services)
    : ChangePlanner<RevokeAdminKubeconfig>(DeploymentKind.RevokeAdminKubeconfig, "kubeconfig.revoke-admin")
{
    protected override void Validate(Cluster cluster, RevokeAdminKubeconfig change)
    {
        cluster.ThrowUnlessReady();
        if (cluster.Spec.IsSimulator)
        {
            throw new ConflictException(KubeconfigMessages.Simulated);
        }
    }

    protected override async Task<Plan> PlanAsync(Cluster cluster, RevokeAdminKubeconfig change, CancellationToken cancellationToken)
    {
        var stored = await services.Clusters.OpenKubeconfigAsync(cluster.Id, cancellationToken)
            ?? throw new ConflictException(ChangesMessages.KubeconfigMissing(cluster));
        if (stored.Group == AdminGroup.Irrevocable)
        {
            throw new ConflictException(KubeconfigMessages.Irrevocable);
        }

        var check = ApiReady.Plan(cluster.Spec);
        var asked = await services.Members.RunAsync(
            cluster.Spec.ControlPlane,
            check.Sentence,
            _ => check.Script,
            (_, result) => result,
            cancellationToken
        );
        var ready = asked.Where(a => a.Answer?.Succeeded == true).Select(a => a.Member).ToList();
        var unready = asked.Where(a => a.Answer?.Succeeded == false).Select(a => a.Member).ToList();
        var unreachable = asked.Where(a => a.Answer is null).Select(a => a.Member.NodeName).ToList();
        if (ready.Count == 0)
        {
            throw new ConflictException(KubeconfigMessages.NoMasterIsReady);
        }

        List<string> revoked = [.. new[] { AdminGroup.OfKubeadm, AdminGroup.Newest(stored.Group) }.OfType<string>()];
        return RevokeAdminKubeconfigPlan.Build(new PlanInput(cluster.Id, cluster.Spec, null), ready, unready, revoked) with
        {
            Warning = ChangesMessages.Together(
                KubeconfigMessages.RevocationEnds,
                KubeconfigMessages.RevocationDoesNotEnd,
                KubeconfigMessages.KubeadmJoinsFail,
                unreachable.Count > 0 ? KubeconfigMessages.MastersKeepOldFile(unreachable) : null
            ),
        };
    }
}
