using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Tests.Packages;

public sealed class PackageServiceTests
{
    private readonly FakePackageStore _store = new();
    private readonly FakePackageReader _reader = new(() => Samples.Package());
    private readonly FakePackageFolders _files = new();

    private PackageService Service => new(new FakeAccess(), _store, _reader, _files);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task RegisterAsync_FullPath_IsReadAndStored()
    {
        await Service.RegisterAsync(" /srv/kube.tar.gz ", Stop);

        Assert.Equal(["/srv/kube.tar.gz"], _reader.Read);
        Assert.Single(_store.Packages);
    }

    [Theory]
    [InlineData("")]
    [InlineData("  ")]
    [InlineData("kube.tar.gz")]
    [InlineData("./kube.tar.gz")]
    public async Task RegisterAsync_NotAFullPath_NamesTheField(string path)
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() => Service.RegisterAsync(path, Stop));

        Assert.Equal("path", Assert.Single(e.Errors).Field);
        Assert.Empty(_reader.Read);
    }

    [Theory]
    [InlineData("https://files.example.org/kube.tar.gz", "https://files.example.org/kube.tar.gz")]
    [InlineData(" ", null)]
    [InlineData(null, null)]
    public async Task SetHostAddressAsync_AddressOrNothing_IsStored(string? address, string? expected)
    {
        var package = await Service.RegisterAsync("/srv/kube.tar.gz", Stop);

        Assert.Equal(expected, (await Service.SetHostAddressAsync(package.Id, address, Stop)).HostAddress);
    }
}
