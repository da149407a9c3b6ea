using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Packages.Sources;

/// <summary>Checks the disk space for packages. Some stays free, because the panel's database may be on the same disk.</summary>
/// <param name="folder">The folder for packages.</param>
/// <param name="free">Returns the number of free bytes; null reads it from the disk.</param>
internal sealed class DiskRoom(string folder, Func<long>? free = null)
{
    private const long Reserve = 512L * 1024 * 1024;

    /// <param name="needed">Bytes that this transfer still needs.</param>
    /// <param name="promised">Bytes that the other transfers still need.</param>
    /// <exception cref="ConflictException">The disk space is not sufficient.</exception>
    public void Check(long needed, long promised)
    {
        var available = free?.Invoke() ?? new DriveInfo(Existing(folder)).AvailableFreeSpace;
        if (available - promised - needed < Reserve)
        {
            throw Full(PackageFileMessages.DiskTooSmall(MiB(available - promised), folder, MiB(needed + Reserve)));
        }
    }

    public static ConflictException Full(Message what) => new(PackageFileMessages.FreeDisk(what));

    private static long MiB(long bytes) => Math.Max(0, bytes) / (1024 * 1024);

    private static string Existing(string path) => Directory.Exists(path) ? path : Existing(Path.GetDirectoryName(path) ?? "/");
}
