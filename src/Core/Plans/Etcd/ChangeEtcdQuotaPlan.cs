using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Changes etcd's quota. Restarts the masters' members one by one, disarms the alarm, and then changes kubeadm's configuration, which needs
/// writes.
/// </summary>
public static class ChangeEtcdQuotaPlan
{
    /// <summary>Computes the plan. The leader comes last.</summary>
    /// <param name="input">The cluster with its new quota.</param>
    /// <param name="etcd">The members of etcd.</param>
    /// <exception cref="ConflictException">A member is unhealthy, so no other one can restart.</exception>
    public static Plan Build(PlanInput input, IReadOnlyList<EtcdMemberState> etcd)
    {
        if (etcd.FirstOrDefault(e => !e.Member.Healthy) is { } unhealthy)
        {
            throw new ConflictException(PlanMessages.EtcdMemberUnhealthy(unhealthy.Member));
        }

        var masters = input.Spec.ControlPlane.OrderBy(m => etcd.Any(e => e.Leader && e.Member.Serves(m.Address))).ToList();
        var plan = new PlanBuilder(input);
        plan.Run(new SetEtcdQuota()).On(masters).OneByOne();
        plan.Then().Run(new DisarmEtcd()).On(masters[0]).OneByOne();
        plan.Then().Run(new UpdateEtcdQuotaConfiguration()).On(masters[0]).OneByOne();
        return plan.Build(PlanMessages.ChangeEtcdQuota(input.Spec));
    }
}
