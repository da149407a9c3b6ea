using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Gives every node exactly the owner's images that the spec lists.</summary>
internal static class ChangeImagesPlan
{
    /// <param name="importsPackage">True if the package has an image with the name of a removed one. Nodes must keep that image.</param>
    public static Plan Build(PlanInput input, bool importsPackage)
    {
        var nodes = input.Spec.Members;
        var plan = new PlanBuilder(input);
        plan.Run(new LoadImages()).On(nodes).AtOnce(5);
        if (importsPackage)
        {
            plan.SendPackageTo(nodes, withPrograms: false);
            plan.Run(new ImportImages()).On(nodes);
            plan.FreeDisks(nodes);
        }

        return plan.Build(DeploymentKind.ChangeImages.Text(input.Spec.Name));
    }
}
