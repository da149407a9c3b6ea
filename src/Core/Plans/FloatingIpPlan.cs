using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>The stages for <see cref="ClusterSettings.FloatingIp"/>. Nodes do not depend on it, so other changes only warn of it.</summary>
public static class FloatingIpPlan
{
    /// <summary>Computes the plan that sets, changes or removes the address.</summary>
    /// <param name="input">The cluster with its new address.</param>
    /// <param name="before">The previous address, or null.</param>
    /// <param name="withFirewall">The masters that have a firewall. The input needs a package only for them.</param>
    public static Plan Build(PlanInput input, string? before, IReadOnlyList<ClusterMember> withFirewall)
    {
        var (address, masters) = (input.Spec.FloatingIp, input.Spec.Members.Masters());
        var loses = before is not null && before != address;
        var plan = new PlanBuilder(input);
        plan.Run(new RemoveFloatingIp()).On(masters).When(loses || address is null);
        plan.Run(new OpenFirewall()).On(withFirewall);
        // No master holds a new address yet, so nothing has to be moved.
        var named = input.Spec with { ExtraSans = input.Spec.OutsideNames(), FloatingIp = address == before ? address : null };
        plan.For(new(input.ClusterId, named, null)).Then().ChangeNames(before is null ? [] : [before]);
        plan.Then().ShareFloatingIp(masters).Optional(false);
        return plan.Build(DeploymentKind.ChangeFloatingIp.Text(input.Spec.Name)) with
        {
            Warning = loses ? FloatingIpMessages.KubeconfigsEnd(before!) : null,
        };
    }

    /// <summary>One by one, so that the address always has a holder.</summary>
    internal static StageBuilder ShareFloatingIp(this PlanBuilder plan, IEnumerable<ClusterMember> masters) =>
        plan.Run(new InstallFloatingIp()).On(masters).OneByOne().Optional().When(plan.Input.Spec.FloatingIp is not null);

    /// <summary>The others come first, because a master to which the holder sends nothing would take the address too.</summary>
    internal static void ThenAddToFloatingIp(this PlanBuilder plan, IReadOnlyList<ClusterMember> added)
    {
        var others = plan.Input.Spec.ControlPlane.ExceptBy(added.Select(m => m.HostId), m => m.HostId);
        plan.Then().ShareFloatingIp(others).Suffixed("-of-others");
        plan.Then().ShareFloatingIp(added);
    }

    /// <summary>Only when the masters that leave can no longer take the address, for the same reason.</summary>
    internal static StageBuilder ThenRemoveFromFloatingIp(this PlanBuilder plan) =>
        plan.Then().ShareFloatingIp(plan.Input.Spec.ControlPlane).Suffixed("-of-remaining");

    internal static StageBuilder MoveFloatingIpFrom(this PlanBuilder plan, params IEnumerable<ClusterMember> masters) =>
        plan.Run(new MoveFloatingIp()).On(masters).OneByOne().Optional().When(plan.Input.Spec.FloatingIp is not null);
}
