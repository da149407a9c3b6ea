using ClusterPanel.Builder.Parts;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core.Builds;
using static ClusterPanel.Tests.Fakes.FakeUpstream;

namespace ClusterPanel.Builder.Tests;

/// <summary>The tags of etcd, CoreDNS and pause.</summary>
public sealed class ImageTagTests : BuildBench
{
    private static readonly BuildRequest Next = Request with { Version = "1.35" };
    private static readonly string ConstantsOfNext = ConstantsPath("v1.35.6");

    public ImageTagTests() => Server.Add135();

    [Fact]
    public async Task Build_KeysOfEtcdAreComputed_HasKubeadmsTags() =>
        Assert.Equal(["v1.13.1", "3.10.1", "3.6.6-0"], await TagsAsync(Next));

    [Theory]
    [InlineData("uint8(getSkewedKubernetesVersion(-1).Minor()): \"1\",\nuint8(getSkewedKubernetesVersion(0).Minor()):  \"3.6.5-0\",")]
    [InlineData("uint8(getSkewedKubernetesVersion(0).Minor()): \"3.6.5-0\",\nuint8(getSkewedKubernetesVersion(1).Minor()): \"1\",")]
    [InlineData("34: \"1\",\n// 35: \"2\",\n35: \"3.6.5-0\", // \"3\"\n36: \"4\",")]
    [InlineData("33: \"1\",\n34: \"3.6.5-0\",")]
    public async Task Build_SeveralVersionsOfEtcd_TakesThatOfTheNearestMinorVersion(string entries)
    {
        ServeEtcd(entries);

        Assert.Equal("3.6.5-0", (await TagsAsync(Next))[2]);
    }

    [Theory]
    [InlineData(24, "3.26.5", "0.6.4", "1.24.2")]
    [InlineData(27, "3.28.5", "0.7.2", "1.27.1")]
    public void Versions_OldKubernetes_AreThoseThatSupportIt(int minor, string calico, string metricsServer, string crictl)
    {
        var versions = PartLine.For(minor).ToDictionary(line => line.Key, line => line.Value.Oldest.ToString());

        Assert.Equal((calico, metricsServer, crictl), (versions["calico"], versions["metrics-server"], versions["crictl"]));
    }

    [Theory]
    [InlineData("")]
    [InlineData("34: \"3.6.5-0\",\ncurrentMinor(): \"3.6.6-0\",")]
    [InlineData("34: \"3.6.5-0\",\n35: NewestEtcd,")]
    public async Task Build_UnknownFormOfEtcdsVersions_AsksForThisTagAndTakesIt(string entries)
    {
        ServeEtcd(entries);

        await FailsAsync("kubeadm config images list --kubernetes-version v1.35.6.* as etcd=TAG: .*--with.*Versions of parts", Next);

        Assert.Equal(["v1.13.1", "3.10.1", "3.6.6-0"], await TagsAsync(Next with { Versions = ["etcd=3.6.6-0"] }));
    }

    [Fact]
    public async Task Build_FileHasMoved_AsksForAllTagsAndThenNeedsNoFile()
    {
        Server.Files.TryRemove(ConstantsOfNext, out _);
        Server.AddImage("registry.k8s.io/pause:3.11", "arm64");
        Server.AddImage("registry.k8s.io/etcd:v3.8.0", "arm64");
        await FailsAsync("Check the version.* as coredns=TAG, pause=TAG, etcd=TAG: ", Next);

        var tags = await TagsAsync(Next with { Versions = ["etcd=v3.8.0", "coredns=v1.12.1", "pause=3.11"] });

        Assert.Equal(["v1.12.1", "3.11", "v3.8.0"], tags);
    }

    [Fact]
    public async Task Build_GivenTag_ReplacesThatOfTheFile() =>
        Assert.Equal(["v1.12.1", "3.10.1", "3.6.6-0"], await TagsAsync(Next with { Versions = ["coredns=v1.12.1"] }));

    [Theory]
    [InlineData(Constants135, null)]
    [InlineData("package constants", "Builder.TagsUnreadable")]
    public async Task TestOfSources_FileArrives_ReadsIt(string constants, string? problem)
    {
        Server.Add("/dl.k8s.io/release/stable.txt", "v1.35.6");
        Server.Add(ConstantsOfNext, constants);
        var mirrors = new Mirrors(Rules);
        using var client = new SourceClient(mirrors.LocalServers);

        var tests = await new SourceSamples(client, mirrors, Logins, Time).TestAsync(Token);

        var test = tests.Single(t => t.Upstream == "raw.githubusercontent.com");
        Assert.Equal((true, problem), (test.Responds, test.Problem?.Code));
    }

    private void ServeEtcd(string entries) =>
        Server.Add(ConstantsOfNext, $"{Constants135.Split("var (")[0]}SupportedEtcdVersion = map[uint8]string{{\n{entries}\n}}\n");

    private async Task<string[]> TagsAsync(BuildRequest request) =>
        [
            .. PartsOf(await BuildAsync(request))
                .Parts.Where(p => Path.GetFileName(p.Name).Split(':')[0] is "coredns" or "pause" or "etcd")
                .Select(p => p.Version),
        ];
}
