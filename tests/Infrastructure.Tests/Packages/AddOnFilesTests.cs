using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages;

namespace ClusterPanel.Infrastructure.Tests.Packages;

public sealed class AddOnFilesTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Theory]
    [InlineData("containers:\r\n- image: 'calico/node:v3.8.2'\r\n# - {image: a:1}\r\n")]
    [InlineData("""{"containers":[{"name":"a","image":"calico/node:v3.8.2"}]}""")]
    [InlineData("image:\n  description: The image: any\ndata:\n  pod: |\n    image: docker.io/calico/node:v3.8.2")]
    public void Read_AddOn_HasItsNameAndImages(string text)
    {
        var manifest = Read("shop.yaml", text);

        Assert.Equal("shop", Assert.Single(manifest.AddOns).Name);
        Assert.Equal(["docker.io/calico/node:v3.8.2"], manifest.AddOns[0].Images);
        Assert.Empty(manifest.Notes);
    }

    [Theory]
    [InlineData("my shop.yaml", "kind: Pod", 0, "my shop.yaml is ignored")]
    [InlineData("shop.yaml", "image: till:1", 1, "docker.io/library/till:1, which the package lacks")]
    [InlineData("shop.yaml", "image: calico/node:v3.8.2\nimagePullPolicy: Always", 1, "needs a registry")]
    public void Read_AddOnThatDoesNotWorkOffline_HasANote(string file, string text, int addOns, string note)
    {
        var manifest = Read(file, text);

        Assert.Equal(addOns, manifest.AddOns.Count);
        Assert.Matches(note, Assert.Single(manifest.Notes).English);
    }

    private PackageManifest Read(string file, string text)
    {
        File.WriteAllBytes(_path, PackageBuilder.Good().With($"kube/addons/{file}", text).TarGz());
        return new PackageReader(TimeProvider.System).Read(_path, TestContext.Current.CancellationToken).Manifest;
    }
}
