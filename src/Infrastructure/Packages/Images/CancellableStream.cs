namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Makes synchronous reads cancellable, because a single file in an archive can have many gigabytes.</summary>
internal sealed class CancellableStream(Stream inner, CancellationToken cancellationToken) : ReadStream
{
    public override int Read(Span<byte> buffer)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return inner.Read(buffer);
    }
}
