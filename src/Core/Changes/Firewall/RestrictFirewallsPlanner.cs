using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class RestrictFirewallsPlanner(PlannerServices services)
    : ChangePlanner<RestrictFirewalls>(DeploymentKind.RestrictFirewalls, "firewalls.restrict")
{
    protected override async Task<Plan> PlanAsync(Cluster cluster, RestrictFirewalls change, CancellationToken cancellationToken)
    {
        cluster.ThrowUnlessReady();
        var spec = cluster.Spec;
        var state = await services.Running.ReadStateAsync(cluster, cancellationToken);
        var readings = await services.Health.ReadNodesAsync(spec, spec.Members, null, cancellationToken);
        var open = readings.Where(r => r.Answer?.Installed is { HasOpenFirewall: true }).Select(r => r.Member).ToList();
        if (open.Count == 0)
        {
            throw new ConflictException(InstalledMessages.NoFirewallIsOpen);
        }

        var strangers = state.Nodes.Select(n => n.Name).Except(spec.Members.Select(m => m.NodeName)).ToList();
        if (strangers.Count > 0)
        {
            AcceptedRisks.Require([new("other-nodes", InstalledMessages.OtherNodesCutOff(strangers))], change);
        }

        var package = await services.Joining.PackageForFirewallsAsync(spec, cancellationToken);
        return RestrictFirewallsPlan.Build(new PlanInput(cluster.Id, spec, package), open) with
        {
            Warning = InstalledMessages.OthersLoseAccess,
        };
    }
}
