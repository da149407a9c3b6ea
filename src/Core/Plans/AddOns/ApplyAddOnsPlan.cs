using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Brings a package's images to all nodes, and applies add-ons of it.</summary>
internal static class ApplyAddOnsPlan
{
    public static Plan Build(PlanInput input, ClusterMember master, IReadOnlyList<AddOn> addOns, bool overwrite, bool isNewPackage)
    {
        var plan = new PlanBuilder(input);
        plan.SendImages(isNewPackage);
        plan.Run(new OpenFirewall()).On(Traefik.NodesIn(input.Spec)).Optional(!isNewPackage).When(addOns.Any(a => a.IsGateway));
        plan.ThenApply(addOns, master, overwrite, followsChange: false);
        return plan.Build(AddOnMessages.Plan(addOns, input.Spec));
    }

    /// <summary>If nodes got the package before, one that is down is no reason to stop.</summary>
    public static void SendImages(this PlanBuilder plan, bool isNewPackage)
    {
        var nodes = plan.Input.Spec.Members;
        plan.SendPackageTo(nodes, withPrograms: false).Optional(!isNewPackage);
        plan.Run(new ImportImages()).On(nodes).Optional(!isNewPackage);
        plan.FreeDisks(nodes);
    }

    /// <summary>Applies the add-ons one after the other, because an add-on can need the CRDs or webhooks of another.</summary>
    public static void ThenApply(
        this PlanBuilder plan,
        IReadOnlyList<AddOn> addOns,
        ClusterMember master,
        bool overwrite,
        bool followsChange
    )
    {
        foreach (var (index, addOn) in addOns.Index())
        {
            var stage = plan.Then().Run(new ApplyAddOn(), new AddOnOptions(addOn.Name, overwrite)).On(master).OneByOne();
            stage.Named($"add-on-{index + 1}").Titled(AddOnMessages.Stage(addOn)).FollowsChange(followsChange);
        }

        var hasPool = plan.Input.Spec.LoadBalancerIps is not null && addOns.Any(a => a.Name == AddOn.MetalLb);
        if (hasPool)
        {
            plan.Then().Run(new ConfigureAddressPool()).On(master).FollowsChange(followsChange);
        }
    }
}
