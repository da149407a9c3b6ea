using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>Writes clusters down, with all that another panel needs to reach their hosts.</summary>
internal sealed class FileExport(IReadOnlyList<Host> inventory, IReadOnlyList<Credential> credentials)
{
    /// <summary>A running cluster. Its file names no package, so that a higher version is the only edit for an upgrade.</summary>
    public string Of(ClusterSpec spec, BackupSchedule? backups)
    {
        var request = new ClusterRequest(spec)
        {
            Name = spec.Name,
            CniManifest = spec.CniManifest,
            AddOns = [.. (spec.AddOns ?? []).Select(a => a.Name)],
            WithoutAddOns = [.. AddOn.Defaults.Except((spec.AddOns ?? []).Select(a => a.Name))],
            Images = [.. (spec.Images ?? []).Select(i => i.Name)],
            MasterHostIds = [.. spec.ControlPlane.Select(m => m.HostId)],
            WorkerHostIds = [.. spec.Workers.Select(m => m.HostId)],
            Addresses = spec.Members.ToDictionary(m => m.HostId, m => m.Address),
            Labels = spec.Members.ToDictionary(m => m.HostId, m => m.Labels ?? ""),
        };
        return Of(request, null, backups);
    }

    public string Of(ClusterRequest request, OfflinePackage? package, BackupSchedule? backups)
    {
        var hosts = inventory.ToDictionary(h => h.Id);
        var usual = request.MasterHostIds.Select(id => hosts.GetValueOrDefault(id)?.CredentialId).FirstOrDefault();
        var spec = FileSettings.Write(request.Settings) with
        {
            Version = (request.Existing?.Version ?? package?.Manifest.Version)?.ToString(),
            Package = package?.FileName,
            Ssh = Login(usual, null, null, null),
            Masters = [.. request.MasterHostIds.Where(hosts.ContainsKey).Select(Node)],
            Workers = [.. request.WorkerHostIds.Where(hosts.ContainsKey).Select(Node)],
            CniManifest = request.CniManifest,
            AddOns = FileSettings.Some(request.AddOns),
            WithoutAddOns = FileSettings.Some(request.WithoutAddOns),
            Images = FileSettings.Some(request.Images),
            Backups = backups is null ? null : new(backups.Cron ?? "", backups.TimeZone),
        };
        return ClusterFile.Write(request.Name, spec);

        FileSpec.Node Node(Guid id)
        {
            var host = hosts[id];
            return new(
                host.Name,
                host.Address,
                Login(host.CredentialId == usual ? null : host.CredentialId, host.User, host.Port == 22 ? null : host.Port, host.BastionId),
                request.Addresses.GetValueOrDefault(id) is var address && address != host.Address ? address : null,
                FileSettings.Some(NodeLabels.Words(request.Labels.GetValueOrDefault(id)))
            );
        }
    }

    private FileSpec.Login? Login(Guid? credential, string? user, int? port, Guid? bastion) =>
        (credential, user, port, bastion) is (null, null, null, null)
            ? null
            : new(
                credentials.FirstOrDefault(c => c.Id == credential)?.Name,
                user,
                port,
                inventory.FirstOrDefault(h => h.Id == bastion)?.Name
            );
}
