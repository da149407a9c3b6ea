using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Steps;
using static ClusterPanel.Core.Plans.PlanStages;

namespace ClusterPanel.Core.Plans;

/// <summary>Brings a package's images to all nodes, and applies add-ons of it.</summary>
internal static class ApplyAddOnsPlan
{
    // If nodes got the package before, one that is down is no reason to stop.
    public static Plan Build(PlanInput input, ClusterMember master, IReadOnlyList<AddOn> addOns, bool overwrite, bool isNewPackage) =>
        new(
            AddOnMessages.Plan(addOns, input.Spec),
            [
                .. Together(
                        On(input, input.Spec.Members, new SendPackage(), Transfers),
                        On(input, input.Spec.Members, new ImportImages(), Wide)
                    )
                    .Select(stage => stage with { Optional = !isNewPackage }),
                .. Stages(input, master, addOns, overwrite),
            ],
            input.Spec
        );

    /// <summary>One after the other, because an add-on can need the CRDs or webhooks of another.</summary>
    public static IEnumerable<Stage> Stages(PlanInput input, ClusterMember master, IReadOnlyList<AddOn> addOns, bool overwrite) =>
        addOns.Select(
            (addOn, index) =>
                On(input, [master], new ApplyAddOn(), OneByOne, $"add-on-{index + 1}", new AddOnOptions(addOn.Name, overwrite))! with
                {
                    Title = AddOnMessages.Stage(addOn),
                }
        );
}
