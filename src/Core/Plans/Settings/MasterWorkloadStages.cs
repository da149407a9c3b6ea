using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Applies <see cref="ClusterSettings.WorkloadsOnMasters"/> to masters that already have a Node.</summary>
internal static class MasterWorkloadStages
{
    /// <summary>Masters whose labels and taints change in the same way share a stage.</summary>
    public static void SwitchWorkloads(this PlanBuilder plan, IEnumerable<ClusterMember> masters, bool when)
    {
        var spec = plan.Input.Spec;
        var title = spec.WorkloadsOnMasters ? MasterWorkloadMessages.AllowWorkloads : MasterWorkloadMessages.KeepWorkloadsOff;
        foreach (var same in masters.GroupBy(m => string.Join(' ', MasterWorkloads.Switch(spec, m))).Where(g => g.Key.Length > 0))
        {
            plan.Run(new SetNodeLabels(), same.Key).On(same).Named($"workloads-{same.First().HostName}").Titled(title).When(when);
        }
    }

    /// <summary>Masters run the gateway only with workloads, so its ports and its address follow the setting.</summary>
    public static void SwitchGateway(this PlanBuilder plan, ClusterSpec before)
    {
        var spec = plan.Input.Spec;
        var masters = spec.Members.Masters();
        if (spec.WorkloadsOnMasters && !before.WorkloadsOnMasters)
        {
            plan.Run(new OpenFirewall()).On(masters).When(Traefik.IsIn(spec));
            plan.ThenAddTo(SharedIp.Gateway, masters);
        }
        else if (before.WorkloadsOnMasters && !spec.WorkloadsOnMasters && spec.GatewayIp is not null)
        {
            plan.Run(new RemoveFloatingIp(SharedIp.Gateway)).On(masters).OneByOne();
            plan.ThenShareAmongRemaining(SharedIp.Gateway);
        }
    }

    /// <summary>What a change of the setting means for the owner's pods.</summary>
    public static IEnumerable<Message> Warnings(ClusterSettings before, ClusterSpec after)
    {
        var isOn = after.WorkloadsOnMasters;
        if (isOn == before.WorkloadsOnMasters)
        {
            yield break;
        }

        yield return isOn ? MasterWorkloadMessages.MastersTakePods : MasterWorkloadMessages.MastersTakeNoPods;
        var label = MasterWorkloads.Exclusion.Key;
        if (after.ControlPlane.SelectMany(m => MasterWorkloads.Switch(after, m)).Any(l => l.Name == label))
        {
            yield return isOn ? MasterWorkloadMessages.MastersGetTraffic(label) : MasterWorkloadMessages.MastersGetNoTraffic(label);
        }

        var others = after.ControlPlane.Where(m => MasterWorkloads.TakesPods(after, m) != isOn).ToList();
        if (others.Count > 0)
        {
            yield return isOn ? MasterWorkloadMessages.MastersStayTainted(others) : MasterWorkloadMessages.MastersStayUntainted(others);
        }

        if (!MasterWorkloads.HasNodeForPods(after))
        {
            yield return MasterWorkloadMessages.NoNodeForPods;
        }
    }
}
