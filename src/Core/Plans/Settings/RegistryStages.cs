using System.Text.Json;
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
    /// Workers come first. Unchanged registries are compared too, because a stopped change can have left others, but that stage is
    /// optional.
    /// </summary>
    public static void ChangeRegistries(this PlanBuilder plan, SettingsChange change)
    {
        var (before, after) = change;
        var differ = JsonSerializer.Serialize(before.Registries ?? []) != JsonSerializer.Serialize(after.Registries ?? []);
        List<ClusterMember> nodes = [.. after.Workers, .. after.ControlPlane];
        plan.Then()
            .Run(new ConfigureRegistries())
            .On(nodes)
            .OneByOne()
            .Optional(!differ)
            .When(differ || ConfigureRegistries.IsNeeded(after));
        if (differ)
        {
            plan.Restarts(ContainerRuntimes.Of(after).Registries.Restarts);
        }

        var proxyDiffers = JsonSerializer.Serialize(before.ImageProxy) != JsonSerializer.Serialize(after.ImageProxy);
        var proxy = plan.Then().Run(new ConfigureImageProxy()).On(nodes).OneByOne();
        proxy.Optional(!proxyDiffers).When(proxyDiffers || after.ImageProxy is not null);
        if (proxyDiffers)
        {
            plan.Restarts(RegistryMessages.ProxyRestarts(ContainerRuntimes.Of(after).Name));
        }
    }
}
