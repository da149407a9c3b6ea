using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Tries on every node what applications need. Each stage whose key begins with "test-" is a column of its result.</summary>
internal static class TestClusterPlan
{
    /// <param name="master">A master whose API server responds.</param>
    public static Plan Build(PlanInput input, ClusterMember master)
    {
        var plan = new PlanBuilder(input);
        plan.TestCluster(master);
        return plan.Build(DeploymentKind.TestCluster.Text(input.Spec.Name));
    }

    /// <summary>Also ends a remedy, if the last test has failed.</summary>
    public static void TestCluster(this PlanBuilder plan, ClusterMember master)
    {
        var input = plan.Input;
        var all = input.Spec.Members;
        var parts = plan.Then().Run(new TestParts(endsRepair: false)).On(all).Optional();
        plan.Run(new StartTestPod()).On(all).Optional().UndoneBy(new EndTestPod().Key);
        plan.Run(new TestName()).On(all).Optional();
        plan.Then().Run(new TestTransfer()).On(all).Optional();
        plan.Run(new CreateTestRoute()).On(master).Optional();
        plan.Then().Run(new TestService(throughGateway: false)).On(all).Optional();
        plan.Run(new TestService(throughGateway: true)).On(all).Optional().When(Traefik.NodesIn(input.Spec).Count > 0);
        plan.Then().Run(new EndTestPod()).On(all).Optional();
        plan.Run(new DeleteTestRoute()).On(master).Optional();

        // These test the whole cluster, so they are the last columns, and only one row has them.
        plan.Run(new TestScheduling()).On(master).Optional().When(!input.Spec.IsSimulator);
        plan.Run(new TestJoin()).On(master).Optional().When(input.Spec is { IsSimulator: false, Adopted: null });
        plan.Then().Run(new JudgeTests()).On(master).JudgesFrom(parts.Key);
    }
}
