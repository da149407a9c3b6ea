using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class SwitchOffFloatingIpsPlanner(PlannerServices services)
    : ChangePlanner<SwitchOffFloatingIps>(DeploymentKind.SwitchOffFloatingIps, AuditedAction)
{
    public const string AuditedAction = "floating-ips.switch-off";

    public override Role NeededRole(ClusterChange change) =>
        change.Accepted.Contains(RestoreClusterPlanner.TakeOver) ? Role.Administrator : Role.Operator;

    protected override async Task<Plan> PlanAsync(Cluster cluster, SwitchOffFloatingIps change, CancellationToken cancellationToken)
    {
        var hosts = cluster.Spec.NotCleaned.Where(m => change.HostIds.Contains(m.HostId)).ToList();
        var isMember = cluster.Spec.Members.Any(m => change.HostIds.Contains(m.HostId));
        if (hosts.Count == 0 || hosts.Count != change.HostIds.Distinct().Count() || isMember)
        {
            throw new InvalidInputException("hosts", ChangesMessages.HostsNotLeft(cluster));
        }

        var read = await services.Health.ReadReturnedAsync(cluster, hosts, cancellationToken);
        var returned = read.Select(r => r.Answer ?? throw new ConflictException(r.Error!.Reason));
        var foreign = returned.Where(r => r.Panel is { } panel && panel != services.Panel.Id).Select(r => r.Host).ToList();
        if (foreign.Count > 0)
        {
            var risk = new Risk(RestoreClusterPlanner.TakeOver, FloatingIpMessages.OtherPanelsHosts(PlanMessages.Names(foreign)));
            AcceptedRisks.Require([risk], change);
        }

        return FloatingIpPlan.BuildSwitchOff(cluster, hosts, foreign, isOptional: false);
    }
}
