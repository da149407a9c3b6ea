using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class ChangeFloatingIpPlanner(PlannerServices services)
    : ChangePlanner<ChangeFloatingIp>(DeploymentKind.ChangeFloatingIp, "floating-ip.change")
{
    protected override async Task<Plan> PlanAsync(Cluster cluster, ChangeFloatingIp change, CancellationToken cancellationToken)
    {
        var wanted = cluster.Spec with { FloatingIp = change.Address };
        InvalidInputException.ThrowIfAny([.. FloatingIpRules.Check(wanted), .. FloatingIpRules.CheckMembers(wanted)]);
        var spec = await services.Running.ReadSpecAsync(cluster, cancellationToken) with { FloatingIp = change.Address };
        var withFirewall = change.Address is { } address ? await CheckMastersAsync(spec, address, cancellationToken) : [];

        // The firewall's rules are written as a whole, and only the package knows the ports of the pod network.
        var package = withFirewall is []
            ? null
            : (await services.Joining.FittingPackagesAsync(spec, cancellationToken)).FirstOrDefault()
                ?? throw new InvalidInputException([ClusterSpecBuilder.NoPackage(spec)]);
        var plan = FloatingIpPlan.Build(new(cluster.Id, spec, package), cluster.Spec.FloatingIp, withFirewall);
        return plan with { Warning = ChangesMessages.Together(plan.Warning, FloatingIpRules.Warning(spec)) };
    }

    // Returns those that have a firewall.
    private async Task<IReadOnlyList<ClusterMember>> CheckMastersAsync(ClusterSpec spec, string address, CancellationToken stop)
    {
        var read = await services.Members.RunAsync(
            spec.ControlPlane,
            FloatingIpMessages.ReadUse(address),
            master => FloatingIpUse.Script(address, master.Address),
            (master, result) => FloatingIpUse.Parse(master.HostName, result),
            stop
        );
        var uses = read.Select(r => (r.Member, Use: r.Answer ?? throw new ConflictException(r.Error!.Reason))).ToList();

        // After a change that has stopped, masters can share an address that the record does not have.
        var isOurs = uses.Exists(u => u.Use.IsOurs);
        return uses.Select(u => u.Use.Obstacle(spec, u.Member.HostName, isOurs)).OfType<Message>().FirstOrDefault() is { } obstacle
            ? throw new InvalidInputException(FloatingIpRules.Field, obstacle)
            : [.. uses.Where(u => u.Use.HasFirewall).Select(u => u.Member)];
    }
}
