using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Changes;

/// <summary>Completes requests: finds hosts and packages by name, and adds the defaults. The services that it calls check roles.</summary>
public sealed class ClusterResolver(HostService hosts, PackageService packages, ClusterChangeService changes, PreflightService preflight)
{
    /// <summary>The first package with this ID, file name or version, or null.</summary>
    public static OfflinePackage? FindPackage(string? name, IEnumerable<OfflinePackage> packages) =>
        packages.FirstOrDefault(p => p.Id.ToString() == name || p.FileName == name || p.Manifest.Version.ToString() == name);

    /// <summary>A request to add hosts to a cluster, without hosts yet.</summary>
    public static ClusterRequest Joining(Cluster cluster) => new(cluster.Spec) { ClusterId = cluster.Id };

    /// <summary>A cluster as the new masters of a restore find it: without masters, and in the version of the backup.</summary>
    public static Cluster WithoutMasters(Cluster cluster, Backup backup) =>
        new()
        {
            Id = cluster.Id,
            Name = cluster.Name,
            Status = cluster.Status,
            Spec = cluster.Spec with { Members = [.. cluster.Spec.Workers], Version = backup.Version ?? cluster.Spec.Version },
        };

    /// <summary>The request for a new cluster. Preflight and plan report an unknown package, with the other invalid fields.</summary>
    /// <exception cref="InvalidInputException">A host is unknown.</exception>
    public async Task<ClusterRequest> ResolveAsync(Guid? clusterId, IClusterDefinition definition, CancellationToken cancellationToken)
    {
        // A file name and a version can also match a package whose file was replaced.
        var package = FindPackage(definition.Package, (await packages.ListAsync(cancellationToken)).OrderBy(p => p.Obstacle is not null));
        var request = new ClusterRequest
        {
            ClusterId = clusterId ?? Guid.NewGuid(),
            Name = definition.Name ?? "",
            PackageId = package?.Id,
            CniManifest = definition.CniManifest,
            AddOns = definition.AddOns ?? [],
            WithoutAddOns = definition.WithoutAddOns ?? [],
            Images = definition.Images ?? [],
        };
        NamedHosts.Choose(request, definition, await hosts.ListAsync(cancellationToken));
        request.Settings = definition.ApplyTo(ClusterDefaults.For(request, package));
        return request;
    }

    /// <summary>The request to add nodes to a cluster.</summary>
    /// <exception cref="InvalidInputException">A host is unknown.</exception>
    public async Task<ClusterRequest> ResolveAsync(Cluster cluster, INodesDefinition nodes, CancellationToken cancellationToken)
    {
        var request = Joining(cluster);
        NamedHosts.Choose(request, nodes, await hosts.ListAsync(cancellationToken));
        return request;
    }

    /// <summary>Gives hosts that join a cluster the package of the version that it runs now. Preflight needs it.</summary>
    public async Task ChoosePackageAsync(ClusterRequest request, CancellationToken cancellationToken)
    {
        if (request.Existing is { } spec)
        {
            var package = spec.ControlPlane.Any()
                ? changes.PackageAsync(request.ClusterId, cancellationToken)
                : changes.PackageAsync(spec, cancellationToken);
            request.PackageId = (await package).Id;
        }
    }

    /// <summary>Runs the preflight checks of a request.</summary>
    public async Task<PreflightReport> CheckAsync(ClusterRequest request, CancellationToken cancellationToken)
    {
        await ChoosePackageAsync(request, cancellationToken);
        return await preflight.RunAsync(request, null, cancellationToken);
    }

    /// <summary>
    /// Checks the hosts again, because they may have changed since the client read its report. Returns the warnings for the deployment.
    /// </summary>
    /// <param name="accepted">The warnings that the client accepts.</param>
    /// <param name="source">Where the client gets the report. Errors refer to it.</param>
    /// <exception cref="ConflictException">A check failed, or the client does not accept all warnings.</exception>
    public async Task<IReadOnlyList<Message>> AcceptAsync(
        ClusterRequest request,
        IReadOnlyList<string> accepted,
        string source,
        CancellationToken cancellationToken
    )
    {
        var report = await CheckAsync(request, cancellationToken);
        if (!report.Passed)
        {
            var failed = PreflightIssue.Of(report.Rows).Where(i => i.Verdict == Verdict.Failed).Select(i => i.Check.Title);
            throw new ConflictException(RequestMessages.PreflightFailed(failed.Distinct(), source));
        }

        if (report.NotAccepted(accepted).FirstOrDefault() is { } other)
        {
            throw new ConflictException(RequestMessages.WarningsNotAccepted(source, other.Sentence));
        }

        return [.. report.Warnings];
    }
}
