using System.Text;
using System.Text.Json.Nodes;
using ClusterPanel.Builder.Parts;
using ClusterPanel.Core;

namespace ClusterPanel.Builder.Tests;

public sealed class PackageBuildTests : BuildBench
{
    private const string Runtime = "kube/containerd/cri-containerd-cni-linux-arm64.tar.gz";
    private const string Images = "kube/images/images.tar";

    [Fact]
    public async Task Build_MinorVersion_HasSealosLayout()
    {
        var path = await BuildAsync();

        var files = Unpack(path);
        Assert.Equal($"{Folder}/out/kube1.34.3-arm64.tar.gz", path);
        Assert.Equal([path, $"{path}.manifest.json", $"{path}.sha256"], Directory.GetFiles($"{Folder}/out").Order(StringComparer.Ordinal));
        Assert.Equal(
            [
                "kube/manifest.json",
                "kube/conf/net/calico.yaml",
                "kube/bin/kubeadm",
                "kube/bin/kubelet",
                "kube/bin/kubectl",
                "kube/bin/crictl",
                Runtime,
                Images,
            ],
            files.Keys
        );
        Assert.Equal(
            [
                "etc/systemd/system/containerd.service",
                "opt/containerd/cluster/version",
                "opt/cni/bin/bridge",
                "usr/local/bin/containerd",
                "usr/local/sbin/runc",
            ],
            Unpack(files[Runtime]).Keys
        );
    }

    [Fact]
    public async Task Build_FromAMirror_HasUpstreamsNamesAndOneArchitecture()
    {
        var path = await BuildAsync();

        var images = Unpack(Unpack(path)[Images]);
        var index = JsonNode.Parse(images["index.json"])!["manifests"]!.AsArray();
        Assert.Equal(FakeUpstream.Images, index.Select(m => (string)m!["annotations"]!["io.containerd.image.name"]!));
        Assert.Contains("\"registry.k8s.io/etcd:3.6.5-0 arm64\"", images.Values.Select(Encoding.UTF8.GetString));
        Assert.All(images.Values, blob => Assert.DoesNotContain("amd64", Encoding.UTF8.GetString(blob), StringComparison.Ordinal));
        Assert.All(PartsOf(path).Parts, p => Assert.Equal(new Uri(Server.Url).Authority, p.Mirror));
    }

    [Fact]
    public async Task Build_Again_FetchesOnlyWhatTheCacheLacksOrHasDamaged()
    {
        await BuildAsync();
        Write($"cache/{FakeUpstream.Sum(Server.Files[FakeUpstream.Kubelet])}", [1]);
        Server.Requests.Clear();

        await BuildAsync();

        Assert.Single(Server.Requests, r => r.Path == FakeUpstream.Kubelet);
        Assert.All(Server.Requests, r => Assert.DoesNotMatch("sha256:|gz$|kubeadm$", r.Path));
    }

    [Fact]
    public async Task Build_TwoAtOnce_DownloadEachFileOnce()
    {
        Assert.Single((await Task.WhenAll(BuildAsync(), BuildAsync())).Distinct());

        Assert.Single(Server.Requests, r => r.Path == FakeUpstream.Kubelet);
    }

    [Fact]
    public async Task Build_FromAManifestAfterATagHasMoved_GivesTheSameBytes()
    {
        var first = await BuildAsync(Request with { Programs = [Write("conntrack", [7])] });
        Directory.Delete($"{Folder}/cache", recursive: true);
        Server.AddImage(FakeUpstream.Images[0], "amd64");

        var second = await BuildAsync(from: PartsOf(first), output: "again");

        Assert.Equal(await File.ReadAllBytesAsync(first, Token), await File.ReadAllBytesAsync(second, Token));
        Assert.Equal([7], Unpack(second)["kube/bin/conntrack"]);
    }

    [Fact]
    public async Task Build_FromAFolderWithWhatTheListNames_AsksNoServer()
    {
        var parts = PartsOf(await BuildAsync());
        foreach (var need in parts.Needs().Except(FakeUpstream.Images).Select(n => n["https:/".Length..]))
        {
            Write($"a #1/{need}", Server.Files[need.Split('?')[0]]);
        }

        foreach (var image in FakeUpstream.Images.Select(i => i.Split(':')))
        {
            foreach (var (path, content) in Server.Files.Where(f => f.Key.StartsWith($"/v2/{image[0]}/", StringComparison.Ordinal)))
            {
                var name = path.Split('/', ':') switch
                {
                    [.., "blobs", "sha256", var digest] => digest,
                    [.., "sha256", var digest] => $"{digest}.manifest.json",
                    [.., var tag] when tag == image[1] => "manifest.json",
                    _ => "of-another-tag",
                };
                Write($"a #1/{image[0]}/{image[1]}/{name}", content);
            }
        }

        Directory.Delete($"{Folder}/cache", recursive: true);
        Server.Requests.Clear();
        Rules.AddRange($"files={Folder}/a #1", $"images={Folder}/a #1/");

        var again = PartsOf(await BuildAsync(output: "again"));

        Assert.Equal(parts.Parts.Select(p => p.Sha256), again.Parts.Select(p => p.Sha256));
        Assert.Empty(Server.Requests);
    }

    [Fact]
    public async Task Build_OwnNetworkFromWindowsWithADigest_PacksThatImageUnderItsTag()
    {
        var digest = Server.AddImage("docker.io/library/net:1", "amd64", "arm64");
        Server.AddImage("docker.io/library/net:1", "amd64");
        var text = $"\uFEFFkind: Pod\r\nspec: {{containers: [{{image: 'net:1@{digest}'}}]}}\r\n";

        var path = await BuildAsync(Request with { PodNetwork = Write("my net #2.yaml", Encoding.Unicode.GetBytes(text)) });

        Assert.Equal("kind: Pod\nspec: {containers: [{image: 'net:1'}]}\n"u8, Unpack(path)["kube/conf/net/cni.yaml"]);
        Assert.Null(PartsOf(path).Parts.Single(p => p.Name == "docker.io/library/net:1").Mirror);
    }

    [Fact]
    public async Task Build_ArchiveWithPathsAndLinks_PutsOnlyFilesIntoTheirFolder()
    {
        Server.AddArchive(FakeUpstream.Plugins, "sha256", new TarFiles().With("../../etc/far", "x").WithLink("link", "/etc"));

        var files = Unpack(Unpack(await BuildAsync())[Runtime]).Keys;

        Assert.Equal(["opt/cni/bin/far"], files.Where(f => Path.GetFileName(f) is "far" or "link"));
    }

    [Fact]
    public async Task Build_CheckRefusesIt_LeavesNoFile()
    {
        IsRefused = true;

        await Assert.ThrowsAsync<InvalidInputException>(() => BuildAsync());

        Assert.Empty(Directory.GetFiles($"{Folder}/out"));
    }

    [Fact]
    public async Task Build_AnotherPackageHasTheName_KeepsThat()
    {
        var path = await BuildAsync();

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => BuildAsync(Request with { PodNetwork = BuildRequest.NoNetwork }));

        Assert.Equal("output", e.Errors[0].Field);
        Assert.Contains("kube/conf/net/calico.yaml", Unpack(path));
    }

    [Theory]
    [InlineData("version", "1.23")]
    [InlineData("version", "1.24.8")]
    [InlineData("version", "latest")]
    [InlineData("version", "１.３４")]
    [InlineData("arch", "riscv64")]
    [InlineData("with", "docker=1.2.3")]
    [InlineData("with", "runc=../1")]
    [InlineData("with", "runc=1.4")]
    [InlineData("with", "etcd=")]
    [InlineData("with", "etcd=TAG")]
    [InlineData("with", "pause=3/../1")]
    [InlineData("image", "a b")]
    [InlineData("image", "")]
    [InlineData("include", "missing")]
    [InlineData("pod-network", "cilium")]
    public async Task Build_MistakeInTheRequest_NamesTheFieldBeforeAnyDownload(string field, string value)
    {
        var request = field switch
        {
            "version" => Request with { Version = value },
            "arch" => Request with { Architecture = value },
            "with" => Request with { Versions = [value] },
            "image" => Request with { Images = [value] },
            "include" => Request with { Programs = [value] },
            _ => Request with { PodNetwork = value },
        };

        Assert.Equal(field, (await Assert.ThrowsAsync<InvalidInputException>(() => BuildAsync(request))).Errors[0].Field);
        Assert.Empty(Server.Requests);
    }

    [Theory]
    [InlineData("\"name\": \"kubelet\"", "\"name\": \"../kubelet\"", "part 2")]
    [InlineData("\"sha256\": \"", "\"sha256\": \"../", "part 1")]
    [InlineData("\"format\": 1", "\"format\": 2", "format")]
    [InlineData("\"kind\": \"runc\"", "\"kind\": \"program\"", "parts")]
    [InlineData("\"parts\"", "parts", "line 5")]
    public async Task Parse_EditedManifest_NamesThePlace(string from, string to, string place)
    {
        var text = PartsOf(await BuildAsync()).ToJson().Replace(from, to, StringComparison.Ordinal);

        Assert.Matches(place, Assert.Throws<InvalidInputException>(() => PartList.Parse(text, Folder)).Message);
    }

    [Fact]
    public async Task Parse_AnyManifest_IsReadOrRefused() =>
        ParserTests.Fuzz<InvalidInputException>(PartsOf(await BuildAsync()).ToJson(), text => PartList.Parse(text, Folder).Parts.Count);
}
