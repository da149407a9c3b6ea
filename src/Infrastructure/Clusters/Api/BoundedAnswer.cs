using ClusterPanel.Infrastructure.Packages;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Limits the size of an API server's response, so that no master can fill the panel's memory.</summary>
internal sealed class BoundedAnswer(Stream inner) : ReadStream
{
    /// <summary>A Node with its list of images takes about 15 KB.</summary>
    public const int Longest = 32 * 1024 * 1024;

    private long _total;

    public override int Read(Span<byte> buffer) => Count(inner.Read(buffer));

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        Count(await inner.ReadAsync(buffer, cancellationToken));

    private int Count(int bytes) =>
        (_total += bytes) <= Longest ? bytes : throw new InvalidDataException(ClusterApiMessages.ResponseTooLarge(Longest >> 20).English);
}
