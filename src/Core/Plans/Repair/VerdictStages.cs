using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>The end of every remedy of a node.</summary>
internal static class VerdictStages
{
    /// <summary>The simulator starts no pods, so its health says nothing about a remedy.</summary>
    /// <param name="nodes">The nodes that the plan has verified.</param>
    /// <param name="tester">A master that responds, if the cluster's last test has failed. Otherwise null.</param>
    /// <param name="changesMembers">True if the record needs the plan's members, even if a finding remains.</param>
    public static void ThenJudge(this PlanBuilder plan, IReadOnlyList<ClusterMember> nodes, ClusterMember? tester, bool changesMembers)
    {
        plan.Then().Run(new JudgeRemedy()).On(nodes[0]).FollowsChange(changesMembers).When(!plan.Input.Spec.IsSimulator);
        if (tester is not null)
        {
            plan.TestCluster(nodes.Masters().FirstOrDefault() ?? tester);
        }
    }
}
