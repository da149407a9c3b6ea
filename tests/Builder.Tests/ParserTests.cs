using ClusterPanel.Builder.Parts;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;

namespace ClusterPanel.Builder.Tests;

/// <summary>Texts and names, without connections.</summary>
public sealed class ParserTests
{
    private const string Manifest = """
        kind: CustomResourceDefinition
        spec: {properties: {containers: {image: {type: string}}, image: none}}
        ---
        kind: DaemonSet
        metadata: {annotations: {first: &first "a:1"}}
        spec:
          initContainers:
            - {name: image, args: [image, none], image: *first}
          containers:
            # - image: none
            - env: [{name: image, value: none}]
              image: b:2 # the second
            - image: a:1
        """;

    [Theory]
    [InlineData(33, "3.5.24-0")]
    [InlineData(34, "3.6.5-0")]
    [InlineData(35, "3.6.5-0")]
    public void KubeadmImages_MinorVersion_HasTheNearestEtcd(int minor, string tag) =>
        Assert.Equal(tag, KubeadmImages.ReadTags(FakeUpstream.Constants, new(1, minor, 0))["etcd"]);

    [Fact]
    public void PodImages_Manifest_NamesOnlyThoseOfContainers() => Assert.Equal(["a:1", "b:2"], PodImages.Read(Manifest));

    [Theory]
    [InlineData("busybox:1", "https://registry-1.docker.io/v2/library/busybox/manifests/1")]
    [InlineData("docker.io/busybox:1", "https://registry-1.docker.io/v2/library/busybox/manifests/1")]
    [InlineData("quay.io/calico/node:1", "https://m.daocloud.io/v2/quay.io/calico/node/manifests/1", "china")]
    [InlineData("quay.io/calico/node:1", "http://a.example:5000/v2/q/calico/node/manifests/1", "quay.io=http://a.example:5000/q/", "china")]
    [InlineData("quay.io/calico/node:1", "https://quay.io/v2/calico/node/manifests/1", "quay.io/cal=a.example", "files=a.example")]
    [InlineData(
        "k8s.io/coredns/coredns:1",
        "https://a.example/v2/g/coredns/manifests/1",
        "k8s.io=a.example/g",
        "k8s.io/coredns=a.example/g"
    )]
    public void Repository_Mirrors_LongestBeginningApplies(string image, string url, params string[] rules) =>
        Assert.Equal(url, new Repository(ImageReference.Parse(image)!.Name, new(rules)).Manifest(null).AbsoluteUri);

    [Theory]
    [InlineData("https://dl.k8s.io/a", "https://files.m.daocloud.io/dl.k8s.io/a", "china")]
    [InlineData(
        "https://github.com/a",
        "https://p.example/https://github.com/a",
        "https://github.com/=https://p.example/https://github.com"
    )]
    public void OfFile_Rule_ReplacesTheBeginning(string upstream, string url, string rule) =>
        Assert.Equal(url, new Mirrors([rule]).FindForFile(upstream)!.AbsoluteUri);

    [Theory]
    [InlineData("secret")]
    [InlineData("file=secret.example")]
    [InlineData("files=./secret")]
    [InlineData("files=ftp://secret.example")]
    [InlineData("files=user:secret@a.example")]
    [InlineData("files=https://a.example/?token=secret")]
    public void Mirrors_InvalidRule_IsRefusedAndNotRepeated(string rule) =>
        Assert.DoesNotMatch("secret", Assert.Throws<InvalidInputException>(() => new Mirrors([rule])).Message);

    // These are exempt from the blocked addresses, and from the proxy.
    [Fact]
    public void LocalServers_SeveralMirrors_AreOnlyThoseOnLoopback() =>
        Assert.Equal(["localhost:5000"], new Mirrors(["china", "quay.io=localhost:5000", "ghcr.io=/media/usb"]).LocalServers);

    [Fact]
    public void Realm_WithoutTheRegistrysHttps_IsRefused() =>
        Assert.Throws<SourceException>(() => SignedInClient.Realm(new("https://a.example"), "realm=\"http://a.example/token\""));

    [Fact]
    public void Parsers_AnyText_IsReadOrRefused()
    {
        var digest = $"sha256:{FakeUpstream.Sum([])}";
        Fuzz<FormatException>(Manifest, text => PodImages.Read(text).Count);
        Fuzz<InvalidInputException>("""{"auths": {"a.example:443": {"auth": "YTpi"}}}""", Logins.Parse);
        Fuzz<InvalidInputException>("images=http://a.example:5000/k8s", text =>
            new Repository("quay.io/a:1", new([text])).Manifest(null).Port
        );
        Fuzz<SourceException>("realm=\"https://a.example:1/t?a=1\",service=b", text =>
            SignedInClient.Realm(new("https://a.example"), text).Port
        );
        Mutations.Check([FakeUpstream.Constants, FakeUpstream.Constants135], text => KubeadmImages.ReadTags(text, new(1, 34, 0)));
        Mutations.Check([$$"""{"config": {"digest": "{{digest}}", "size": 1}, "layers": []}"""], text => ImageManifest.Parse(text)?.Blobs);
        Mutations.Check([$"a.example:5000/b/c:1.2@{digest}"], text =>
            ImageReference.Parse(text) is { } image ? new Repository(image.Name, new([])).Manifest(image.Sha256).Port : null
        );
    }

    internal static void Fuzz<TRefusal>(string valid, Func<string, object> parse)
        where TRefusal : Exception => Mutations.Check([valid], text =>
        {
            try
            {
                return parse(text);
            }
            catch (TRefusal)
            {
                return null;
            }
        });
}
