using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Packages.Sources;

/// <summary>Writes received content to disk in pieces, and checks the disk space and the sender meanwhile.</summary>
/// <param name="file">The file, at the right position.</param>
/// <param name="package">The package that is being received.</param>
/// <param name="room">Checks the disk space.</param>
/// <param name="promised">Returns the bytes that other transfers still need. Throws if this one was deleted.</param>
internal sealed class IncomingWriter(FileStream file, IncomingPackage package, DiskRoom room, Func<long> promised)
{
    private const int PieceSize = 256 * 1024;
    private const long CheckInterval = 32L * 1024 * 1024;
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(1);

    /// <exception cref="IOException">The connection was lost, or no data arrived for a minute.</exception>
    /// <exception cref="ConflictException">The disk is full.</exception>
    /// <exception cref="InvalidInputException">The sender sent more than it announced.</exception>
    public async Task CopyAsync(Stream content, CancellationToken cancellationToken)
    {
        var buffer = new byte[PieceSize];
        var max = package.Size ?? IncomingPackageService.LargestPackage;
        var checkedAt = file.Position;
        while (await ReadAsync(content, buffer, cancellationToken) is > 0 and var count)
        {
            if (file.Position + count > max)
            {
                throw new InvalidInputException("size", PackageFileMessages.TooManyBytes(max, package.FileName));
            }

            WriteToDisk(f => f.Write(buffer.AsSpan(0, count)));
            if (file.Position - checkedAt >= CheckInterval)
            {
                checkedAt = file.Position;
                room.Check(0, promised());
            }
        }

        // Flushes only at the end, because pages upload many pieces. The checksum reveals data that a power failure destroyed.
        WriteToDisk(f => f.Flush(flushToDisk: f.Position == package.Size));
    }

    private static async Task<int> ReadAsync(Stream content, Memory<byte> buffer, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(IdleTimeout);
        try
        {
            return await content.ReadAsync(buffer, timeout.Token);
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException(PackageFileMessages.NoData(IdleTimeout.TotalSeconds).English, e);
        }
    }

    private void WriteToDisk(Action<FileStream> write)
    {
        try
        {
            write(file);
        }
        catch (IOException e)
        {
            throw DiskRoom.Full(PackageFileMessages.WriteFailed(package.FileName, e.Message.TrimEnd('.')));
        }
    }
}
