using ClusterPanel.Core.Packages;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Every archive has the image <c>shop:1.0</c>.</summary>
public sealed class FakeImageStore : IImageStore
{
    public List<OwnImage> Images { get; } = [];

    /// <summary>An image in the archive with this digit as its checksum, which was uploaded on that day.</summary>
    public static OwnImage Image(string name, int piece = 1, string architecture = "amd64") =>
        new(ImageName.Full(name), architecture, new((char)('0' + piece), 64), 1 << 20, DateTimeOffset.UnixEpoch.AddDays(piece));

    public IReadOnlyList<OwnImage> List() => Images;

    public Task<IReadOnlyList<OwnImage>> AddAsync(string path, string? sha256, CancellationToken cancellationToken)
    {
        Images.Add(Image("shop:1.0"));
        return Task.FromResult<IReadOnlyList<OwnImage>>([Images[^1]]);
    }

    public string? PathOf(OwnImage image) => Images.Exists(i => i.Piece == image.Piece) ? $"/images/{image.Piece}.tar.gz" : null;
}
