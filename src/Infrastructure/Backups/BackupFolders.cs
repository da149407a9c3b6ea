using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Backups;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Backups;

internal sealed class BackupFolders(IOptions<PanelOptions> options) : IBackupFolders
{
    public IBackupFolder Open(BackupTarget target, TargetSecrets secrets) =>
        target switch
        {
            { S3: { } s3 } => new S3Folder(s3, secrets, Client(s3.Authorities)),
            { Sftp: { } sftp } => new SftpFolder(sftp, secrets, Client("")),
            _ => new DiskFolder(options.Value.BackupDirectory, isOnNode: Directory.Exists("/var/lib/kubelet")),
        };

    public async Task<string> ReadHostKeyAsync(string host, int port, CancellationToken cancellationToken)
    {
        using var folder = new SftpFolder(new(host, port, "none", "", ""), new(), Client(""));
        try
        {
            await folder.ConnectAsync(cancellationToken);
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested && folder.SeenKey is null)
        {
            throw e as ConflictException ?? new(TargetMessages.Unreachable(host, e.Message.TrimEnd('.')), e);
        }
        catch (ConflictException)
        {
            // No key matches the empty one, so the connection has ended before the login.
        }

        return folder.SeenKey!;
    }

    private SourceClient Client(string authorities) =>
        new(options.Value.LocalPackageServers, authorities == "" ? null : Authorities.Parse(authorities, "s3.authorities"));
}
