using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>Exports cluster files, compares them and adds their hosts. <see cref="ApplyService"/> applies them.</summary>
public sealed class ClusterFileService(
    IAccess access,
    FileComparer comparer,
    IClusterStore clusters,
    HostService hosts,
    ICredentialStore credentials,
    IPackageStore packages,
    IBackupStore backups
)
{
    /// <summary>The file of a cluster, without secrets.</summary>
    /// <exception cref="ConflictException">The cluster does not exist, or was adopted.</exception>
    public async Task<string> ExportAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var cluster = await clusters.RequireAsync(clusterId, cancellationToken);
        cluster.ThrowIfAdopted();
        var schedule = await backups.GetScheduleAsync(clusterId, cancellationToken);
        var isDefault = schedule.Cron is null && cluster.Spec.IsSimulator;
        return (await NewExportAsync(cancellationToken)).Of(cluster.Spec, isDefault ? null : schedule);
    }

    /// <summary>The file of a cluster that the wizard has not created yet. It only names its secrets.</summary>
    public async Task<string> WriteDraftAsync(ClusterRequest request, BackupSchedule? schedule, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var package = request.PackageId is { } id ? await packages.FindAsync(id, cancellationToken) : null;
        return (await NewExportAsync(cancellationToken)).Of(request, package, schedule);
    }

    /// <summary>What the wizard starts with. Secrets are empty, and hosts and packages that the panel lacks are left out.</summary>
    /// <exception cref="InvalidInputException">The file is invalid.</exception>
    public async Task<(ClusterRequest Request, BackupSchedule? Schedule, IReadOnlyList<FileHost> Hosts)> ReadDraftAsync(
        string text,
        CancellationToken cancellationToken
    )
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var file = new ClusterFile(text);
        var listed = new FileHosts(file, await hosts.ListAsync(cancellationToken), null).Find();
        var (request, _) = await comparer.RequestAsync(file, listed, Guid.NewGuid(), null, cancellationToken);
        return (request, comparer.FirstSchedule(file, request.ClusterId), listed);
    }

    /// <summary>How the cluster differs from a file. Changes nothing, and contacts no host.</summary>
    /// <exception cref="InvalidInputException">The file is invalid, or changes what cannot change.</exception>
    /// <exception cref="ConflictException">A deployment of the cluster has not succeeded.</exception>
    public async Task<FileComparison> CompareAsync(ApplyRequest request, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        if (request.Secrets.Count > 0)
        {
            // The difference tells whether a guess is the stored secret.
            await access.RequireAsync(Role.Operator, cancellationToken);
        }

        return await comparer.CompareAsync(request, cancellationToken);
    }

    /// <summary>Adds the hosts of a file that the panel lacks. Their keys must then be read and approved.</summary>
    /// <param name="credentialId">Replaces the credentials that it names, or null.</param>
    /// <returns>The file's hosts that have no approved key or no facts.</returns>
    /// <exception cref="InvalidInputException">The file is invalid, or a credential is missing.</exception>
    public async Task<IReadOnlyList<Host>> AddHostsAsync(string text, Guid? credentialId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var file = new ClusterFile(text);
        var cluster = (await clusters.ListAsync(cancellationToken)).FirstOrDefault(c =>
            c.Name == file.Name && c.Status != ClusterStatus.Removed
        );
        var inventory = await hosts.ListAsync(cancellationToken);
        var unready = new FileHosts(file, inventory, cluster?.Spec).Find().Where(h => !h.IsReady).ToList();
        var all = await credentials.ListAsync(cancellationToken);
        List<Host> found = [.. unready.Select(h => h.Host).OfType<Host>()];
        foreach (var same in unready.Where(h => h.Host is null).GroupBy(h => credentialId ?? CredentialOf(h)))
        {
            found.AddRange(await hosts.AddAsync([.. same.Select(h => h.Wanted)], same.Key, null, cancellationToken));
        }

        return found;

        Guid CredentialOf(FileHost host) =>
            host.Credential is { } name
                ? all.FirstOrDefault(c => c.Name == name)?.Id
                    ?? throw file.Invalid(host.Path, ClusterFileMessages.CredentialUnknown(InputText.Shown(name)))
            : cluster is not null ? inventory.Single(h => h.Id == cluster.Spec.Members[0].HostId).CredentialId
            : all is [var only] ? only.Id
            : throw file.Invalid(host.Path, ClusterFileMessages.CredentialNotNamed(host.Name));
    }

    private async Task<FileExport> NewExportAsync(CancellationToken cancellationToken) =>
        new(await hosts.ListAsync(cancellationToken), await credentials.ListAsync(cancellationToken));
}
