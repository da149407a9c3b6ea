using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>The stages for the metrics and the addresses of LoadBalancer Services that kubeadm's configuration does not cover.</summary>
internal static class NetworkStages
{
    public static void OpenFirewalls(this PlanBuilder plan, NetworkNeeds needs) =>
        plan.Then().Run(new OpenFirewall()).On(needs.Firewalled).Named(Plan.FirewallForSettings);

    /// <summary>Must follow kube-proxy, because in IPVS mode every node would otherwise answer for the addresses.</summary>
    public static void ConfigureMetalLb(this PlanBuilder plan, ClusterMember master, SettingsChange change, NetworkNeeds needs)
    {
        if (needs.WithMetalLb is not null)
        {
            plan.Then().SendImages(isNewPackage: change.Before.PackageId != change.After.PackageId);
            plan.ThenApply(needs.AddOns, master, overwrite: false, followsChange: false);
        }

        plan.Then()
            .Run(new ConfigureAddressPool(), new AddressPoolOptions(Replace: true))
            .On(master)
            .Suffixed("-of-settings")
            .When(MetalLb.RangesDiffer(change.Before, change.After));
    }

    public static void SwitchGatewayMetrics(this PlanBuilder plan, ClusterMember master, SettingsChange change)
    {
        if (change.Before.Metrics != change.After.Metrics && Traefik.HasMetrics(change.After))
        {
            plan.Then().Run(new PublishGatewayIp()).On(master).Titled(AddOnMessages.SwitchMetricsTitle);
            plan.Restarts(Traefik.Program);
        }
    }

    /// <summary>What an owner who switches the metrics on should know.</summary>
    public static IEnumerable<Message> MetricsWarnings(ClusterSettings before, ClusterSpec after)
    {
        if (before.Metrics || !after.Metrics)
        {
            yield break;
        }

        yield return ChangeSettingsMessages.MetricsAreOpen;
        if (Traefik.IsIn(after) && !Traefik.HasMetrics(after))
        {
            yield return AddOnMessages.GatewayLacksMetrics;
        }
    }
}
