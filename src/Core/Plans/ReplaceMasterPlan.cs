using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Replaces a master. The old one leaves before the new one joins, because etcd accepts a new member only while all are healthy. What
/// concerns only the new host does not wait for that.
/// </summary>
public static class ReplaceMasterPlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="without">The cluster without the old master.</param>
    /// <param name="input">The cluster with the new master.</param>
    /// <param name="old">The old master.</param>
    /// <param name="drain">How the old master is drained.</param>
    /// <param name="staysUntilReady">
    /// True if the old master stays until the new host is prepared. False if it leaves at once, because it is off or has wrong data.
    /// </param>
    public static Plan Build(PlanInput without, PlanInput input, ClusterMember old, DrainOptions drain, bool staysUntilReady)
    {
        var added = input.Spec.ControlPlane.Single(m => without.Spec.Members.All(o => o.HostId != m.HostId));
        var plan = new PlanBuilder(input);
        if (staysUntilReady)
        {
            plan.Run(new ClaimHost()).On(added);
            plan.Then().Prepare(added);
            plan.Then().CheckBeforeJoin(added);
            plan.Then().For(without).Remove([old], drain);
        }
        else
        {
            if (without.Spec.IsNotCleaned(old.HostId))
            {
                plan.For(without).RemoveWhileOff(old);
            }
            else
            {
                plan.For(without).Remove([old], drain);
            }

            // Both masters work at once. A host that replaces itself goes through its stages one after the other.
            plan.Run(new ClaimHost()).On(added);
            plan.Prepare(added);
            // The check needs the cluster's API, which can depend on the removal of a master that is off or has wrong data.
            plan.Then().CheckBeforeJoin(added);
        }

        plan.Then().Join([added], without.Spec.Members);
        return plan.Build(PlanMessages.ReplaceMaster(old, added, input.Spec));
    }
}
