using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Sets, changes or removes the floating IP of a cluster's API, or that of its gateway.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="Address">The address, or null to remove it.</param>
/// <param name="OfGateway">True for that of the gateway.</param>
public sealed record ChangeFloatingIp(Guid ClusterId, string? Address, bool OfGateway = false) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) =>
        OfGateway
            ? new ChangeFloatingIpPlanner(services, SharedIp.Gateway, DeploymentKind.ChangeGatewayIp)
            : new ChangeFloatingIpPlanner(services, SharedIp.Api, DeploymentKind.ChangeFloatingIp);
}
