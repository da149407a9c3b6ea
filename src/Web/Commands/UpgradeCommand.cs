using System.CommandLine;
using ClusterPanel.Core.Changes;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel upgrade</c>: Kubernetes with the runtime and the add-ons, or only those if Kubernetes is current.</summary>
internal sealed class UpgradeCommand(ClientCommands commands)
{
    private readonly Flags _flags = commands.Flags;

    private readonly Option<bool> _updateParts = new("--update-parts")
    {
        Description = "Also update containerd, runc, the CNI plugins and the add-ons. To keep them: --update-parts=false",
        DefaultValueFactory = _ => true,
    };

    public Command Create() =>
        commands.New(
            "upgrade",
            "Upgrade Kubernetes, the runtime and the add-ons",
            [
                _flags.Version,
                _flags.Package,
                _flags.WorkersAtOnce,
                _updateParts,
                _flags.AllowDowngrade,
                _flags.AllowCgroupV1,
                _flags.DrainMinutes,
                _flags.Cluster,
                _flags.Force,
                .. _flags.OfChanges,
                .. Flags.SealosOptions(),
            ],
            RunAsync,
            "upgrade --version 1.34",
            "upgrade --pkg-url kube1.36.6-amd64.tar.gz"
        );

    private async Task RunAsync(Session session)
    {
        var line = session.Line;
        var cluster = await session.ClusterAsync();
        var package = await new PackageSupply(session.Api).BringAsync(line.GetValue(_flags.Package));
        var version = line.GetValue(_flags.Version);
        var updateParts = line.GetValue(_updateParts);
        var asksForParts = updateParts && line.GetResult(_updateParts) is { Implicit: false };
        var wanted = version
            ?? package?.Version
            ?? (asksForParts ? cluster.Version : null)
            ?? throw new CommandException($"Cluster {cluster.Name} runs {cluster.Version}. Name another with --version or --pkg-url.");
        var accept = session.Accepted;
        var drainMinutes = line.GetValue(_flags.DrainMinutes);
        var allowDowngrade = line.GetValue(_flags.AllowDowngrade);
        bool? allowCgroupV1 = line.GetValue(_flags.AllowCgroupV1) ? true : null;
        if (await FindUnfinishedAsync(session, cluster, wanted) is { } rest)
        {
            var body = new
            {
                packages = rest.Hops,
                accept,
                drainMinutes,
                updateParts,
                allowDowngrade,
                allowCgroupV1,
            };
            await session.ChangeAsync($"/clusters/{cluster.Id}/upgrade", body);
            return;
        }

        var keepsKubernetes = wanted.TrimStart('v') == cluster.Version.TrimStart('v');
        var outdated = keepsKubernetes && updateParts && package is not null ? await ListOutdatedAsync(session, cluster, package) : [];
        if (
            keepsKubernetes
            && (asksForParts || outdated.Exists(p => p.Kind is nameof(ClusterPartKind.Runtime) or nameof(ClusterPartKind.AddOn)))
        )
        {
            var workersAtOnce = line.GetValue(_flags.WorkersAtOnce);
            var body = new
            {
                packageId = package?.Id,
                accept,
                drainMinutes,
                workersAtOnce,
                allowDowngrade,
            };
            await session.ChangeAsync($"/clusters/{cluster.Id}/parts", body);
        }
        else
        {
            var flow = new ApplyFlow(session, commands.Hosts) { UpdatesParts = updateParts };
            await flow.RunAsync(
                cluster.Name,
                new
                {
                    version,
                    package = package?.Id,
                    allowCgroupV1,
                }
            );
        }

        // The plan of an upgrade of Kubernetes has this command, but here there can be no plan.
        if (outdated.Find(p => p.Kind == nameof(ClusterPartKind.PodNetwork)) is { } network)
        {
            Terminal.Say($"The package has {network.Name} {network.Offered}. To update the pod network, name the same package:");
            Terminal.Say($"  clusterpanel update-pod-network --cluster {cluster.Name} --pkg-url FILE");
        }
    }

    // A worker that was skipped still has the old version, which the panel's record does not show.
    private static async Task<UpgradeTargetAnswer?> FindUnfinishedAsync(Session session, ClusterAnswer cluster, string wanted)
    {
        if (!$"{cluster.Version}.".StartsWith($"v{wanted.TrimStart('v')}.", StringComparison.Ordinal))
        {
            return null;
        }

        var targets = await session.Api.GetAsync<List<UpgradeTargetAnswer>>($"/clusters/{cluster.Id}/upgrades");
        return targets.Find(t => t.Version == cluster.Version);
    }

    private static async Task<List<ClusterPartAnswer>> ListOutdatedAsync(Session session, ClusterAnswer cluster, PackageAnswer package)
    {
        var reading = session.Api.GetAsync<List<ClusterPartAnswer>>($"/clusters/{cluster.Id}/parts?packageId={package.Id}");
        return (await Terminal.WaitAsync("Reading the versions…", reading)).FindAll(part => part.IsOutdated);
    }
}
