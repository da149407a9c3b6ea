using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Asks a running cluster what a change of its metrics or of its addresses for LoadBalancer Services needs.</summary>
internal sealed class NetworkSettings(PlannerServices services, ClusterMember master)
{
    /// <exception cref="InvalidInputException">The ranges do not suit the hosts, or MetalLB cannot be installed.</exception>
    /// <exception cref="ConflictException">The user has not accepted what the change loses.</exception>
    public async Task<NetworkNeeds> ReadAsync(ChangeSettings request, SettingsChange change, CancellationToken cancellationToken)
    {
        var (before, after) = change;
        var rangesDiffer = MetalLb.RangesDiffer(before, after);
        var withMetalLb = rangesDiffer ? await ChoosePackageAsync(request, change, cancellationToken) : null;
        var firewalled = rangesDiffer || before.Metrics != after.Metrics ? await FindFirewalledAsync(after, cancellationToken) : [];
        return new(firewalled, withMetalLb);
    }

    // Null if MetalLB need not be installed.
    private async Task<OfflinePackage?> ChoosePackageAsync(
        ChangeSettings request,
        SettingsChange change,
        CancellationToken cancellationToken
    )
    {
        var spec = change.After;
        InvalidInputException.ThrowIfAny([.. LoadBalancerRules.CheckHosts(spec, await services.Hosts.ListAsync(cancellationToken))]);
        var read = await services.Members.RunAsync(
            [master],
            MetalLbMessages.ReadUse,
            _ => LoadBalancerUse.Script,
            Parse,
            cancellationToken
        );
        var use = read[0].Answer ?? throw new ConflictException(read[0].Error!.Reason);
        AcceptedRisks.Require(use.Risks(change), request);
        var isInstalled = use.Managers.Count > 0;
        if (spec.LoadBalancerIps is null || (isInstalled && MetalLb.IsIn(spec)))
        {
            return null;
        }

        // A change that has stopped can have applied the add-on, which the record then lacks.
        if (isInstalled && !use.Managers.Contains("clusterpanel"))
        {
            throw new InvalidInputException(LoadBalancerRules.Field, MetalLbMessages.OfOwner);
        }

        var package = await services.Joining.PackageAsync(spec, cancellationToken)
            ?? throw new InvalidInputException([ClusterSpecBuilder.NoPackage(spec)]);
        InvalidInputException.ThrowIfAny([.. LoadBalancerRules.CheckPackage(package, isRunning: true)]);
        return package.Obstacle is { } obstacle ? throw new InvalidInputException(LoadBalancerRules.Field, obstacle) : package;
    }

    // A node that does not respond is taken to be like the others. It fails in the plan, where a user can skip it.
    private async Task<List<ClusterMember>> FindFirewalledAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        var readings = await services.Health.ReadNodesAsync(spec, spec.Members, null, cancellationToken);
        return readings.Any(r => r.Answer?.Installed is { HasPanelsFirewall: true })
            ? [.. readings.Where(r => r.Answer?.Installed is not { HasPanelsFirewall: false }).Select(r => r.Member)]
            : [];
    }

    private static LoadBalancerUse Parse(ClusterMember node, CommandResult result) =>
        result.Succeeded
            ? HostAnswer.Read(node.HostName, MetalLbMessages.ReadUse, result.Redactor.Clean(result.Output), LoadBalancerUse.Parse)
            : throw new CommandFailedException(node.HostName, MetalLbMessages.ReadUse, result.ExitCode, result.FailureLines);
}
