using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Replaces a master. The new one joins first if it can: etcd accepts a new member only while all are healthy, and a Node's name is unique.
/// </summary>
public static class ReplaceMasterPlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="without">The cluster without the old master.</param>
    /// <param name="input">The cluster with the new master.</param>
    /// <param name="old">The old master.</param>
    /// <param name="drain">How the old master is drained.</param>
    /// <param name="order">When the old master leaves.</param>
    /// <param name="edits">What happens to edits by hand.</param>
    /// <param name="repeatsTest">True if the cluster's last test has failed.</param>
    public static Plan Build(
        PlanInput without,
        PlanInput input,
        ClusterMember old,
        DrainOptions drain,
        ReplacedMaster order,
        EditHandling? edits = null,
        bool repeatsTest = false
    )
    {
        var added = input.Spec.ControlPlane.Single(m => without.Spec.Members.All(o => o.HostId != m.HostId));
        var plan = new PlanBuilder(input);
        if (order == ReplacedMaster.LeavesAtOnce)
        {
            if (without.Spec.IsNotCleaned(old.HostId))
            {
                plan.For(without).RemoveWhileOff(old);
            }
            else
            {
                plan.For(without).Remove([old], drain);
            }

            // The old master leaves while the new one is prepared. A host that replaces itself goes through its stages one after the other.
            plan.Run(new ClaimHost()).On(added);
            plan.Prepare(added);
        }
        else
        {
            plan.Run(new ClaimHost()).On(added);
            plan.Then().Prepare(added);
        }

        plan.StoreEdits(edits, added);
        var both = plan.For(new PlanInput(input.ClusterId, input.Spec with { Members = [old, .. input.Spec.Members] }, input.Package));
        both.AdmitInFirewalls(order == ReplacedMaster.LeavesAfterJoin ? [old, .. without.Spec.Members] : without.Spec.Members);
        // The check needs the cluster's API, which can depend on the removal of a master that is off or has wrong data.
        plan.Then().AllowJoins([added]);
        plan.CopyImagesTo(added).CheckBeforeJoin(added);
        if (order == ReplacedMaster.LeavesAfterPreparation)
        {
            plan.Then().For(without).Remove([old], drain);
        }

        if (order == ReplacedMaster.LeavesAfterJoin)
        {
            both.Then().Join([added], without.Spec.Members);
            plan.Then().Remove([old], drain);
            plan.ThenShareWithout(old);
        }
        else
        {
            plan.Then().Join([added], without.Spec.Members);
        }

        plan.FreeDisks([added]);
        plan.ThenPruneFirewalls();
        plan.ThenSpreadDns();
        plan.ThenJudge([added], repeatsTest ? added : null, changesMembers: true);
        return plan.Build(PlanMessages.ReplaceMaster(old, added, input.Spec));
    }
}
