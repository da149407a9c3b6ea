using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class ChangeFloatingIpPlanner(PlannerServices services, SharedIp ip, DeploymentKind kind)
    : ChangePlanner<ChangeFloatingIp>(kind, $"{ip.Name}.change")
{
    protected override void Validate(Cluster cluster, ChangeFloatingIp change)
    {
        var wanted = ip.With(cluster.Spec, change.Address);
        var errors = FloatingIpRules.Check(ip, wanted).Concat(FloatingIpRules.CheckCluster(ip, wanted));
        InvalidInputException.ThrowIfAny([.. errors.Take(1)]);
    }

    protected override async Task<Plan> PlanAsync(Cluster cluster, ChangeFloatingIp change, CancellationToken cancellationToken)
    {
        var running = await services.Running.ReadSpecAsync(cluster, cancellationToken);
        var spec = ip.With(running, change.Address);
        var withFirewall = change.Address is { } address ? await CheckNodesAsync(spec, address, cancellationToken) : [];
        if (withFirewall.Count > 0)
        {
            // Only the first workers share the address. The others need open firewalls too, because they replace any that leaves.
            withFirewall.AddRange(spec.Members.Where(m => ip.Suits(spec, m.Role) && !ip.IsSharedBy(spec, m)));
        }

        var package = withFirewall is [] ? null : await services.Joining.PackageForFirewallsAsync(spec, cancellationToken);
        var plan = FloatingIpPlan.Build(ip, new(cluster.Id, spec, package), ip.AddressIn(cluster.Spec), withFirewall);
        return plan with { Warning = ChangesMessages.Together(plan.Warning, FloatingIpRules.Warning(spec)) };
    }

    // Returns the nodes that have a firewall.
    private async Task<List<ClusterMember>> CheckNodesAsync(ClusterSpec spec, string address, CancellationToken cancellationToken)
    {
        var read = await services.Members.RunAsync(
            ip.NodesIn(spec),
            FloatingIpMessages.ReadUse(address),
            node => FloatingIpUse.Script(ip, spec, node.Address),
            (node, result) => FloatingIpUse.Parse(node.HostName, result),
            cancellationToken
        );
        var uses = read.Select(r => (r.Member, Use: r.Answer ?? throw new ConflictException(r.Error!.Reason))).ToList();

        // After a change that has stopped, nodes can share an address that the record does not have.
        var isOurs = uses.Exists(u => u.Use.IsOurs);
        var obstacles = uses.Select(u => u.Use.Obstacle(ip, spec, u.Member.HostName, isOurs)).OfType<Message>();
        if (obstacles.FirstOrDefault() is { } obstacle)
        {
            throw new InvalidInputException(ip.Field, obstacle);
        }

        return [.. uses.Where(u => u.Use.HasFirewall).Select(u => u.Member)];
    }
}
