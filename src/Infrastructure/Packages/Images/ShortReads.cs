using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Refuses long reads. Only TarReader requests one, to hold a file name of that length in memory.</summary>
/// <param name="archive">The archive, as the subject of a sentence.</param>
internal sealed class ShortReads(Stream inner, Message archive, CancellationToken cancellationToken) : ReadStream
{
    /// <exception cref="PackageProblemException">The read is too long.</exception>
    public static void Check(int length, Message archive)
    {
        if (length > GzipContent.BufferSize)
        {
            throw new PackageProblemException(PackageFileMessages.NameTooLong(archive, length / GzipContent.BufferSize));
        }
    }

    public override int Read(Span<byte> buffer)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Check(buffer.Length, archive);
        return inner.Read(buffer);
    }
}
