using System.Text;
using ClusterPanel.Builder.Parts;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;

namespace ClusterPanel.Builder.Tests;

public sealed class SavedImagesTests : BuildBench
{
    private const string Chart = """
        # Source: shop/templates/db.yaml
        kind: StatefulSet
        spec:
          template:
            spec:
              initContainers: [{image: "busybox:1.37"}]
              containers: [{image: quay.io/a/db:1}, {image: quay.io/a/db:1}]
        ---
        kind: Prometheus
        spec: {image: quay.io/a/prometheus:v3}
        ---
        kind: ConfigMap
        data: {image: logo.png}
        ---
        kind: CustomResourceDefinition
        spec: {properties: {image: {type: string}}}
        """;

    [Fact]
    public void Read_Chart_HasTheImagesOfContainersAndCustomResourcesOnce()
    {
        var found = ManifestImages.Read("shop.yaml", Chart, ["quay.io/a/more:2"]);

        Assert.Equal(
            ["docker.io/library/busybox:1.37", "quay.io/a/db:1", "quay.io/a/prometheus:v3", "quay.io/a/more:2"],
            found.Images.Select(i => i.Name)
        );
        Assert.Empty(found.Warnings);
    }

    [Theory]
    [InlineData("imagePullPolicy: Always, image: 'a:1'", "Always.*: a:1")]
    [InlineData("image: a", "Always.*: a")]
    [InlineData("image: 'a:latest', imagePullPolicy: IfNotPresent", "^$")]
    [InlineData("image: 'a:1@sha256:0123456789012345678901234567890123456789012345678901234567890123'", "digests")]
    [InlineData("image: 'registry.k8s.io/pause:3.9'", "lacks .*pause:3.9")]
    public void Read_PodWouldAskARegistry_Warns(string container, string warning) =>
        Assert.Matches(warning, string.Join(' ', ManifestImages.Read("a", $"kind: Pod\ncontainers: [{{{container}}}]", ["b:1"]).Warnings));

    [Theory]
    [InlineData("replicas: 2", "values.yaml has no Kubernetes object")]
    [InlineData("kind: Service", "names no image")]
    [InlineData("kind: Pod\ncontainers: [{image: a b}]", "not an image")]
    [InlineData("kind: Pod\n  a: b: c", "not valid YAML in line 2")]
    public void Read_UnusableManifest_SaysWhy(string text, string why) =>
        Assert.Matches(why, Assert.Throws<InvalidInputException>(() => ManifestImages.Read("values.yaml", text, [])).Message);

    [Fact]
    public async Task Save_OneImageIsMissing_KeepsTheEarlierArchive()
    {
        Server.AddImage("quay.io/a/db:1", "arm64");
        var path = $"{Folder}/shop.tar";
        await SaveAsync("quay.io/a/db:1");

        await Assert.ThrowsAsync<SourceException>(() => SaveAsync("quay.io/a/db:2"));

        Assert.Contains("quay.io/a/db:1", Encoding.UTF8.GetString(Unpack(path)["manifest.json"]), StringComparison.Ordinal);
        Assert.Equal([path], Directory.GetFiles(Folder));

        Task<bool> SaveAsync(string image) =>
            WithBuildAsync(async build =>
            {
                await build.SaveImagesAsync([ImageReference.Parse(image)!], "arm64", path, Token);
                return true;
            });
    }
}
