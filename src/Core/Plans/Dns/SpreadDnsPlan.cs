using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Moves the pods of the cluster's DNS onto different nodes.</summary>
internal static class SpreadDnsPlan
{
    public static Plan Build(PlanInput input)
    {
        var plan = new PlanBuilder(input);
        plan.Run(new SpreadDnsPods()).On(input.Spec.ControlPlane.First());
        return plan.Build(DeploymentKind.SpreadDns.Text(input.Spec.Name));
    }
}
