using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>The stages for a <see cref="SharedIp"/>. Nodes do not depend on it, so other changes only warn of it.</summary>
internal static class FloatingIpPlan
{
    /// <summary>Computes the plan that sets, changes or removes an address.</summary>
    /// <param name="ip">Which address.</param>
    /// <param name="input">The cluster with its new address.</param>
    /// <param name="before">The previous address, or null.</param>
    /// <param name="withFirewall">The nodes whose firewall may have to be opened. The input needs a package only for them.</param>
    public static Plan Build(SharedIp ip, PlanInput input, string? before, IReadOnlyList<ClusterMember> withFirewall)
    {
        var address = ip.AddressIn(input.Spec);
        var loses = before is not null && before != address;
        var plan = new PlanBuilder(input);
        // Also without a previous address, because a change that has stopped can have left one.
        plan.Run(new RemoveFloatingIp(ip)).On(ip.NodesIn(ip.With(input.Spec, before ?? ""))).When(loses || address is null);
        plan.Run(new OpenFirewall()).On(withFirewall);
        if (ip == SharedIp.Api)
        {
            // No master holds a new address yet, so nothing has to be moved.
            var named = input.Spec with { ExtraSans = input.Spec.OutsideNames(), FloatingIp = address == before ? address : null };
            plan.For(new(input.ClusterId, named, null)).Then().ChangeNames(before is null ? [] : [before]);
        }

        plan.Then().Share(ip, ip.NodesIn(input.Spec)).Optional(false);
        if (ip == SharedIp.Gateway)
        {
            plan.ThenPublishGatewayIp();
        }

        var kind = ip == SharedIp.Api ? DeploymentKind.ChangeFloatingIp : DeploymentKind.ChangeGatewayIp;
        var warning = ip == SharedIp.Api ? FloatingIpMessages.KubeconfigsEnd(before ?? "") : FloatingIpMessages.ClientsEnd(before ?? "");
        return plan.Build(kind.Text(input.Spec.Name)) with { Warning = loses ? warning : null };
    }

    /// <summary>Computes the plan that keeps hosts that have left from taking the addresses.</summary>
    /// <param name="hosts">Hosts that were not cleaned.</param>
    /// <param name="foreign">Those of them that bear the mark of another panel.</param>
    /// <param name="isOptional">True to give a host up after 30 seconds.</param>
    public static Plan BuildSwitchOff(
        Cluster cluster,
        IReadOnlyList<ClusterMember> hosts,
        IReadOnlyList<ClusterMember> foreign,
        bool isOptional
    )
    {
        var plan = new PlanBuilder(new(cluster.Id, cluster.Spec, null));
        plan.Run(new ClaimFromOtherPanel()).On(foreign);
        plan.Run(new DisableFloatingIps()).On(hosts).Optional(isOptional);
        return plan.Build(FloatingIpMessages.SwitchOffPlan(PlanMessages.Names(hosts), cluster.Name));
    }

    /// <summary>Installs an address on those of the nodes that share it, one by one, so that it always has a holder.</summary>
    public static StageBuilder Share(this PlanBuilder plan, SharedIp ip, IEnumerable<ClusterMember> nodes) =>
        plan.Run(new InstallFloatingIp(ip)).On(nodes.Where(m => ip.IsSharedBy(plan.Input.Spec, m))).OneByOne().Optional();

    /// <summary>Optional, because the address works without being published, and health reports a failure.</summary>
    public static void ThenPublishGatewayIp(this PlanBuilder plan) =>
        plan.Then().Run(new PublishGatewayIp()).On(plan.Input.Spec.ControlPlane.Take(1)).Optional().When(Traefik.IsIn(plan.Input.Spec));

    /// <summary>
    /// The present nodes learn of the added ones first: a node to which the holder sends nothing would take the address too.
    /// </summary>
    public static void ThenAddTo(this PlanBuilder plan, SharedIp ip, IReadOnlyList<ClusterMember> added)
    {
        if (added.Any(m => ip.IsSharedBy(plan.Input.Spec, m)))
        {
            plan.Then().Share(ip, plan.Input.Spec.Members.ExceptBy(added.Select(m => m.HostId), m => m.HostId)).Suffixed("-of-others");
            plan.Then().Share(ip, added);
        }
    }

    /// <summary>
    /// Must come after the leaving nodes have given up the address: once the holder sends them nothing, they would take it too.
    /// </summary>
    public static StageBuilder ThenShareAmongRemaining(this PlanBuilder plan, SharedIp ip) =>
        plan.Then().Share(ip, ip.NodesIn(plan.Input.Spec)).Suffixed("-of-remaining");

    /// <summary>Lets the remaining nodes share each address that the departed nodes can have shared.</summary>
    public static void ThenShareWithout(this PlanBuilder plan, params IReadOnlyList<ClusterMember> gone)
    {
        foreach (var ip in SharedIp.All.Where(ip => gone.Any(m => ip.Suits(plan.Input.Spec, m.Role))))
        {
            plan.ThenShareAmongRemaining(ip);
        }
    }

    /// <summary>
    /// Gives the gateway IP to the remaining workers if all that share it leave. One of those knows the new nodes and keeps the address
    /// until they run, so that it always has exactly one holder.
    /// </summary>
    /// <param name="before">The cluster before the removal.</param>
    public static void HandGatewayIpOver(this PlanBuilder plan, ClusterSpec before)
    {
        var ip = SharedIp.Gateway;
        var spec = plan.Input.Spec;
        var sharing = ip.NodesIn(before);
        if (ip.NodesIn(spec).Count == 0 || sharing.Any(m => ip.IsSharedBy(spec, m)))
        {
            return;
        }

        var responding = sharing.Where(m => !spec.IsNotCleaned(m.HostId)).ToList();
        var last = responding.Take(1).ToList();
        var meanwhile = spec with { Members = [.. spec.ControlPlane, .. last, .. spec.Workers] };
        var bridged = plan.For(new(plan.Input.ClusterId, meanwhile, null));
        plan.Then().Run(new RemoveFloatingIp(ip)).On(responding.Except(last)).OneByOne().Suffixed("-ahead");
        bridged.Then().Share(ip, [.. last, .. spec.Workers]).Suffixed("-ahead");
    }

    /// <summary>Takes an address from nodes that leave. If several of them only moved it, they could pass it among each other.</summary>
    public static void TakeFromLeaving(this PlanBuilder plan, SharedIp ip, IReadOnlyList<ClusterMember> nodes)
    {
        var suited = nodes.Where(m => ip.Suits(plan.Input.Spec, m.Role)).ToList();
        plan.MoveFrom(ip, nodes).When(suited.Count == 1);
        plan.Run(new RemoveFloatingIp(ip)).On(suited).OneByOne().Optional().When(suited.Count > 1);
    }

    /// <summary>Moves an address away from these nodes, if another node can hold it. A drain leaves the gateway's pod running.</summary>
    public static StageBuilder MoveFrom(this PlanBuilder plan, SharedIp ip, params IEnumerable<ClusterMember> nodes)
    {
        var spec = plan.Input.Spec;
        var sharing = ip.NodesIn(spec);
        var holders = nodes.Where(m => ip.Suits(spec, m.Role) && sharing.Any(other => other.HostId != m.HostId));
        return plan.Run(new MoveFloatingIp(ip)).On(holders).OneByOne().Optional();
    }
}
