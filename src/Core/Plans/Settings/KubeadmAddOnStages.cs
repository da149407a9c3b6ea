using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>The stages that change kube-proxy and CoreDNS.</summary>
internal static class KubeadmAddOnStages
{
    /// <summary>What the owner must replace.</summary>
    public static IEnumerable<Message> Warnings(ClusterSettings before, ClusterSettings after) =>
        KubeadmAddOn
            .All.Where(a => a.IsIn(before) && !a.IsIn(after))
            .Select(a => a == KubeadmAddOn.KubeProxy ? KubeadmAddOnMessages.WithoutKubeProxy : KubeadmAddOnMessages.WithoutCoreDns);

    /// <summary>The objects of an add-on that a change writes.</summary>
    public static List<string> Targets(KubeadmAddOn addOn, SettingsChange change)
    {
        var had = addOn.IsIn(change.Before);
        var master = change.After.ControlPlane.First();
        var map = addOn.Prefix + "configmap";
        return addOn
            .Targets.Where(t => !had || KubeadmPatches.Differ(t, change, master))
            .Union(addOn.Targets.Append(map).Intersect(change.Rewritten.Select(r => r.Component)))
            .Union(addOn == KubeadmAddOn.KubeProxy && SettingsMap.KubeProxy.Differs(change) ? [map] : [])
            .ToList();
    }

    /// <summary>Installs, changes or removes each add-on whose settings differ.</summary>
    public static void ConfigureKubeadmAddOns(this PlanBuilder plan, ClusterMember master, SettingsChange change)
    {
        foreach (var addOn in KubeadmAddOn.All)
        {
            var had = addOn.IsIn(change.Before);
            var has = addOn.IsIn(change.After);
            var map = addOn.Prefix + "configmap";
            var targets = Targets(addOn, change);
            plan.Then().Remove(master, new(addOn.Name)).When(had && !has);
            plan.Then()
                .Configure(
                    master,
                    new(addOn.Name)
                    {
                        Targets = targets,
                        Before = EffectiveConfiguration.Of(change.Before),
                        Waits = true,
                        IsUpgrade = change.IsUpgrading,
                    }
                );
            if (had && has && targets.Intersect([map, addOn.Prefix + addOn.Workload]).Any())
            {
                plan.Restarts(addOn.Name);
            }
        }
    }

    /// <summary>
    /// Patches the objects that kubeadm has just written. Their pods may need later nodes, so <see cref="VerifyNode"/> tries them.
    /// </summary>
    public static void PatchKubeadmAddOns(this PlanBuilder plan, ClusterMember master, bool isUpgrade = false)
    {
        foreach (var addOn in KubeadmAddOn.All)
        {
            var targets = addOn.Targets.Where(t => KubeadmPatches.For(t, plan.Input.Spec, master).Any()).ToList();
            plan.Configure(master, new(addOn.Name) { Targets = targets, IsUpgrade = isUpgrade });
        }
    }

    /// <summary>Keeps an upgrade from installing the add-ons that the cluster does not have.</summary>
    public static void HideKubeadmAddOns(this PlanBuilder plan, ClusterMember master)
    {
        foreach (var addOn in KubeadmAddOn.All.Where(a => !a.IsIn(plan.Input.Spec) && !plan.Input.Spec.Version.IsAtLeast(1, 32)))
        {
            plan.Remove(master, new(addOn.Name) { IsUpgrade = true });
        }
    }

    private static void Configure(this PlanBuilder plan, ClusterMember master, KubeadmAddOnChange change) =>
        plan.Run(new ConfigureKubeadmAddOn(), change)
            .Named($"configure-{change.Name}")
            .InTurnOf(master)
            .Titled(KubeadmAddOnMessages.ConfigureOne(change.Name))
            .When(change.Targets.Count > 0 && change.AddOn.IsIn(plan.Input.Spec));

    private static StageBuilder Remove(this PlanBuilder plan, ClusterMember master, KubeadmAddOnChange change) =>
        plan.Run(new RemoveKubeadmAddOn(), change)
            .On(master)
            .Named($"remove-{change.Name}")
            .Titled(KubeadmAddOnMessages.RemoveOne(change.Name));
}
