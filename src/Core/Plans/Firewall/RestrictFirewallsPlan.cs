using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Gives nodes the current rules for their firewalls, and verifies that each still works before the next changes.</summary>
internal static class RestrictFirewallsPlan
{
    public static Plan Build(PlanInput input, IReadOnlyList<ClusterMember> nodes)
    {
        var plan = new PlanBuilder(input);
        foreach (var master in nodes.Masters())
        {
            plan.Then().Run(new OpenFirewall()).InTurnOf(master);
            plan.Run(new VerifyNode()).InTurnOf(master);
        }

        var workers = nodes.Workers();
        plan.Then().Run(new OpenFirewall()).On(workers).StartsWave(WorkerWave.TenthOf(workers.Count));
        plan.Run(new VerifyKubeletPort()).On(workers);
        plan.Run(new VerifyNode()).On(workers);
        return plan.Build(DeploymentKind.RestrictFirewalls.Text(input.Spec.Name));
    }
}
