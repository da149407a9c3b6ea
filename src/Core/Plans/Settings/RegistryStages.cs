using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>The stages for a cluster's registries, and for the proxy to them.</summary>
internal static class RegistryStages
{
    public static StageBuilder WriteRegistries(this PlanBuilder plan, IEnumerable<ClusterMember> nodes) =>
        plan.Run(new ConfigureRegistries()).On(nodes).When(ConfigureRegistries.IsNeeded(plan.Input.Spec));

    public static StageBuilder WriteProxy(this PlanBuilder plan, IEnumerable<ClusterMember> nodes) =>
        plan.Run(new ConfigureImageProxy()).On(nodes).When(plan.Input.Spec.ImageProxy is not null);

    /// <summary>
    /// Workers come first. Unchanged registries are compared too, because a node can have lost them, but that stage is optional.
    /// </summary>
    public static void ChangeRegistries(this PlanBuilder plan, SettingsChange change)
    {
        var (before, after) = change;
        var differ = PullSetting.Registries.Differs(before, after);
        List<ClusterMember> nodes = [.. after.Workers, .. after.ControlPlane];
        plan.Then()
            .Run(new ConfigureRegistries())
            .On(nodes)
            .OneByOne()
            .Optional(!differ)
            .When(differ || IsCompared(PullSetting.Registries));
        if (differ)
        {
            plan.Restarts(ContainerRuntimes.Of(after).Registries.Restarts);
        }

        var proxyDiffers = PullSetting.Proxy.Differs(before, after);
        var proxy = plan.Then().Run(new ConfigureImageProxy()).On(nodes).OneByOne();
        proxy.Optional(!proxyDiffers).When(proxyDiffers || IsCompared(PullSetting.Proxy));
        if (proxyDiffers)
        {
            plan.Restarts(RegistryMessages.ProxyRestarts(ContainerRuntimes.Of(after).Name));
        }

        bool IsCompared(PullSetting setting) => setting.IsIn(after) && !change.LeftAlone.Contains(setting);
    }
}
