using System.Text;
using ClusterPanel.Builder.Parts;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;

namespace ClusterPanel.Builder.Tests;

public sealed class AddOnTests : BuildBench
{
    private const string Metrics = "/github.com/kubernetes-sigs/metrics-server/releases/download/v0.9.2/components.yaml";
    private const string Storage = "/raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.39/deploy/local-path-storage.yaml";
    private const string Pod = "kind: Pod\nspec:\n  containers:\n  - image: quay.io/a/b:1\n    args:\n    - --cert-dir=/tmp\n";

    public AddOnTests() => Server.AddImage("quay.io/a/b:1", "arm64");

    [Fact]
    public async Task Build_MetricsServer_KeepsItsVerificationOfKubelets()
    {
        Server.Add(Metrics, Pod);

        var path = await BuildAsync(Request with { AddOns = ["metrics-server", "metrics-server"] });

        Assert.Equal(Pod, Text(path, "metrics-server"));
        Assert.Contains("quay.io/a/b:1", PartsOf(path).Needs());
    }

    [Theory]
    [InlineData("busybox", "docker.io/library/busybox:1.37.0")]
    [InlineData("docker.io/library/busybox", "docker.io/library/busybox:1.37.0")]
    [InlineData("docker.io/library/busybox:2", "docker.io/library/busybox:2")]
    public async Task Build_LocalPath_PacksTheImageInItsConfigMapWithATag(string named, string packed)
    {
        Server.Add(Storage, $"{Pod}---\nkind: ConfigMap\ndata:\n  pod: |-\n    containers:\n    - name: a\n      image: {named}\n");
        Server.AddImage(packed, "arm64");

        var path = await BuildAsync(Request with { AddOns = ["local-path"] });

        Assert.EndsWith($" image: {packed}\n", Text(path, "local-path"), StringComparison.Ordinal);
        Assert.Contains(packed, PartsOf(path).Needs());
    }

    [Theory]
    [InlineData(true, true, null, "metrics-server local-path", "^$")]
    [InlineData(true, true, "local-path", "metrics-server", "^$")]
    [InlineData(false, true, null, "metrics-server", "without the add-on local-path.*local-path-storage.yaml")]
    [InlineData(true, false, null, "metrics-server", "without the add-on local-path.*quay.io/a/storage")]
    public async Task Build_Defaults_HasThoseThatTheSourcesDeliver(bool hasFile, bool hasImage, string? without, string packed, string note)
    {
        Server.Add(Metrics, Pod);
        Server.Add(hasFile ? Storage : "/other", Pod.Replace("a/b", "a/storage", StringComparison.Ordinal));
        Server.AddImage(hasImage ? "quay.io/a/storage:1" : "quay.io/a/other:1", "arm64");

        var parts = await FindAsync(Request.WithDefaults(without is null ? [] : [without], "without"));
        var package = await BuildAsync(from: parts);

        Assert.Equal(packed.Split(' '), PartsOf(package).Parts.Where(p => p.Kind == PartKind.AddOn).Select(p => p.Name));
        Assert.Matches(note, string.Join(' ', parts.LeftOut));
    }

    [Fact]
    public Task Build_ChosenDefaultIsMissing_Fails() =>
        FailsAsync("local-path", (Request with { AddOns = ["local-path"] }).WithDefaults([], "without"));

    [Theory]
    [InlineData("traefik", "no default add-on")]
    [InlineData("local-path", "both chosen and left out")]
    public void WithDefaults_WrongNameIsLeftOut_NamesTheField(string without, string reason)
    {
        var request = Request with { AddOns = ["./local-path.yaml"] };

        var error = Assert.Single(Assert.Throws<InvalidInputException>(() => request.WithDefaults([without], "without")).Errors);

        Assert.Equal("without", error.Field);
        Assert.Contains(reason, error.Message.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Build_MetalLb_PacksItsManifestForLayer2()
    {
        Server.Add("/raw.githubusercontent.com/metallb/metallb/v0.16.2/config/manifests/metallb-native.yaml", Pod);

        Assert.Equal(Pod, Text(await BuildAsync(Request with { AddOns = ["metallb"] }), "metallb"));
    }

    [Fact]
    public async Task Build_Traefik_PacksTheCrdsBeforeThePanelsManifestAndItsImage()
    {
        const string Crds = "kind: CustomResourceDefinition\n";
        Server.Add("/github.com/kubernetes-sigs/gateway-api/releases/download/v1.5.1/standard-install.yaml", Crds);
        Server.AddImage("docker.io/library/traefik:v3.7.2", "arm64");

        var path = await BuildAsync(Request with { AddOns = ["traefik"], Versions = [.. Request.Versions, "traefik=3.7.2"] });

        var text = Text(path, "traefik");
        Assert.StartsWith($"{Crds}---\n", text, StringComparison.Ordinal);
        Assert.Equal(["docker.io/library/traefik:v3.7.2"], PodImages.Read(text));
        Assert.Contains($" {Core.Packages.AddOn.GatewayLabel}: ", text, StringComparison.Ordinal);
        Assert.Contains("docker.io/library/traefik:v3.7.2", PartsOf(path).Needs());
    }

    [Theory]
    [InlineData("metrics-server")]
    [InlineData("calico")]
    [InlineData("kubelet")]
    public async Task Build_OwnManifestNamedLikeAnotherPart_IsPackedUnchangedAndAgainFromTheList(string name)
    {
        var first = await BuildAsync(Request with { AddOns = [Write($"{name}.yml", Encoding.UTF8.GetBytes(Pod))] });
        Directory.Delete($"{Folder}/cache", recursive: true);

        Assert.Equal(Pod, Text(await BuildAsync(from: PartsOf(first), output: "again"), name));
    }

    [Theory]
    [InlineData(30, "0.7.2")]
    [InlineData(31, "0.8.1")]
    [InlineData(34, "0.9.2")]
    public void Versions_MinorVersion_HasAMetricsServerThatSupportsIt(int minor, string version) =>
        Assert.Equal(version, PartLine.For(minor)["metrics-server"].Oldest.ToString());

    [Theory]
    [InlineData("missing.yaml", null, "existing file")]
    [InlineData("my app.yaml", Pod, "Rename")]
    [InlineData("values.yaml", "replicas: 2", "no Kubernetes object")]
    [InlineData("a.yaml", "kind: Pod\ncontainers: [{image: a b}]", "not an image")]
    [InlineData("metrics-server.yaml", Pod, "only one metrics-server")]
    public async Task Build_UnusableAddOn_NamesTheField(string file, string? text, string reason)
    {
        Server.Add(Metrics, $"{Pod}\n");
        var request = Request with { AddOns = ["metrics-server", text is null ? file : Write(file, Encoding.UTF8.GetBytes(text))] };

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => BuildAsync(request));

        Assert.Equal("add-on", e.Errors[0].Field);
        Assert.Matches(reason, e.Message);
    }

    private static string Text(string package, string name) => Encoding.UTF8.GetString(Unpack(package)[$"kube/addons/{name}.yaml"]);
}
