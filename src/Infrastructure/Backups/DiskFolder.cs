using ClusterPanel.Core.Backups;
using ClusterPanel.Infrastructure.Secrets;

namespace ClusterPanel.Infrastructure.Backups;

/// <summary>A folder on the panel's server.</summary>
/// <param name="isOnNode">True if a kubelet watches this server's disks.</param>
internal sealed class DiskFolder(string folder, bool isOnNode) : IBackupFolder
{
    // The panel's database is usually on the same disk.
    private const long Reserve = 256L << 20;

    // Below 15 % of free space, kubelet deletes images and evicts pods.
    private const int PercentOnNode = 20;

    public async Task WriteAsync(string name, Stream content, CancellationToken cancellationToken)
    {
        var (path, part) = Paths(name);
        PrivateFiles.CreateDirectory(folder);
        File.Delete(part);
        try
        {
            await using (var file = PrivateFiles.CreateNew(part))
            {
                var (disk, block) = (new DriveInfo(folder), new byte[1 << 20]);
                while (
                    await content.ReadAtLeastAsync(block, block.Length, throwOnEndOfStream: false, cancellationToken) is > 0 and var count
                )
                {
                    ThrowUnlessRoom(disk, count);
                    await file.WriteAsync(block.AsMemory(0, count), cancellationToken);
                }

                file.Flush(flushToDisk: true);
            }

            File.Move(part, path, overwrite: true);
            PrivateFiles.FlushDirectory(folder);
        }
        finally
        {
            File.Delete(part);
        }
    }

    public Task<Stream> OpenAsync(string name, CancellationToken cancellationToken) =>
        Task.FromResult<Stream>(File.OpenRead(Paths(name).Path));

    public Task<long?> FindSizeAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            // Opened, because a copied file can belong to another user.
            using var file = File.OpenHandle(Paths(name).Path, share: FileShare.ReadWrite);
            return Task.FromResult<long?>(RandomAccess.GetLength(file));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return Task.FromResult<long?>(null);
        }
    }

    public Task DeleteAsync(string name, CancellationToken cancellationToken)
    {
        if (Directory.Exists(folder))
        {
            File.Delete(Paths(name).Part);
            File.Delete(Paths(name).Path);
        }

        return Task.CompletedTask;
    }

    public void Dispose() { }

    private void ThrowUnlessRoom(DriveInfo disk, int bytes)
    {
        var left = disk.AvailableFreeSpace - bytes;
        if (left < Reserve)
        {
            throw new Core.ConflictException(TargetMessages.DiskFull(folder, Reserve >> 20));
        }

        if (isOnNode && left < disk.TotalSize / 100 * PercentOnNode)
        {
            throw new Core.ConflictException(TargetMessages.NodeDiskFull(folder, PercentOnNode));
        }
    }

    private (string Path, string Part) Paths(string name) => (Path.Combine(folder, name), Path.Combine(folder, $".{name}.part"));
}
