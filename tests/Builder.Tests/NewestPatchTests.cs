using System.Text;
using ClusterPanel.Builder.Parts;
using ClusterPanel.Core;

namespace ClusterPanel.Builder.Tests;

public sealed class NewestPatchTests : BuildBench
{
    private const string Runc = "opencontainers/runc";
    private const string Calico = "projectcalico/calico";

    [Fact]
    public async Task Build_UpstreamHasNewerTags_TakesTheNewestPublishedPatchOfTheLine()
    {
        Array.ForEach(["1.5.9", "1.5.10", "1.5.12-rc.1", "1.6.0"], AddRunc);
        Server.AddTags(Runc, "v1.5.9", "v1.5.10", "v1.5.10^{}", "v1.5.11", "v1.5.12-rc.1", "v1.6.0");

        var parts = PartsOf(await BuildAsync());

        Assert.Equal(("1.5.10", PatchOrigin.Newest), (Named(parts, "runc").Version, Named(parts, "runc").Patch));
        Assert.Null(parts.Warning());
    }

    [Fact]
    public async Task Build_ManifestIsTaggedBeforeItsImagesExist_TakesThePreviousPatch()
    {
        AddCalico("3.32.5", hasImage: true);
        AddCalico("3.32.6", hasImage: false);
        Server.AddTags(Calico, "v3.32.5", "v3.32.6");

        Assert.Equal("3.32.5", Named(PartsOf(await BuildAsync()), "calico").Version);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("<html>Sign in</html>")]
    [InlineData("refs/tags/v1.1.5\n")]
    public async Task Build_SourceCannotListTags_TakesTheTablesPatchAndSaysSo(string? answer)
    {
        Server.Files.TryRemove($"/github.com/{Runc}.git/info/refs", out _);
        if (answer is not null)
        {
            Server.Add($"/github.com/{Runc}.git/info/refs", answer);
        }

        var parts = PartsOf(await BuildAsync());

        Assert.Contains($"newer patches: runc {FakeUpstream.RuncVersion}.", parts.Warning()!.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Build_VersionIsFixed_AsksForNoTags()
    {
        AddRunc("1.4.2");

        var parts = PartsOf(await BuildAsync(Request with { Versions = ["runc=1.4.2"] }));

        Assert.Equal(("1.4.2", null), (Named(parts, "runc").Version, Named(parts, "runc").Patch));
        Assert.DoesNotContain(Server.Requests, r => r.Path.Contains("runc.git", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("")]
    [InlineData(".manifest.json")]
    public async Task Like_PackageWithOwnChoices_KeepsThemWithNewerPatchesUnderAnotherName(string suffix)
    {
        Array.ForEach(["1.4.2", "1.4.3"], AddRunc);
        Server.AddImage("quay.io/shop/web:1", "arm64");
        var addOn = Write("own/shop.yaml", "kind: ConfigMap\n"u8.ToArray());
        var program = Write("own/conntrack", [7]);
        var first = await BuildAsync(
            Request with
            {
                Versions = ["runc=1.4.2"],
                AddOns = [addOn],
                Programs = [program],
                Images = ["quay.io/shop/web:1"],
            }
        );
        Directory.Delete($"{Folder}/own", recursive: true);
        Server.AddTags(Runc, "v1.4.2", "v1.4.3", $"v{FakeUpstream.RuncVersion}");

        var second = await LikeAsync(first + suffix);

        Assert.Matches(@"/kube1\.34\.3-arm64-20270109-[0-9a-f]{6}\.tar\.gz$", second);
        Assert.Equal("1.4.3", Named(PartsOf(second), "runc").Version);
        Assert.Equal(PartsOf(first).Parts.Select(p => p.Name).Order(), PartsOf(second).Parts.Select(p => p.Name).Order());
        Assert.Equal([7], Unpack(second)["kube/bin/conntrack"]);
        Assert.Equal("kind: ConfigMap\n", Encoding.UTF8.GetString(Unpack(second)["kube/addons/shop.yaml"]));
    }

    [Fact]
    public async Task Like_PodNetworkGetsPatches_KeepsOnlyTheImagesOfThePreviousOne()
    {
        var package = await BuildAsync();
        foreach (var patch in (string[])["3.32.5", "3.32.6"])
        {
            AddCalico(patch, hasImage: true);
            Server.AddTags(Calico, $"v{patch}");
            package = await LikeAsync(package);
        }

        var tags = PartsOf(package).Parts.Where(p => p.Name.StartsWith("quay.io/calico/", StringComparison.Ordinal)).Select(p => p.Version);
        Assert.Equal(["v3.32.6", "v3.32.5"], tags);
    }

    [Fact]
    public async Task Like_SourceNoLongerListsTags_TakesNoOlderPatch()
    {
        AddRunc("1.5.9");
        Server.AddTags(Runc, "v1.5.9");
        var first = await BuildAsync();
        Server.AddTags(Runc);

        Assert.Equal("1.5.9", Named(PartsOf(await LikeAsync(first)), "runc").Version);
    }

    [Fact]
    public async Task Like_OtherFile_IsRefusedWithTheWayOut()
    {
        foreach (
            var content in (byte[][])
                [
                    [],
                    "no archive"u8.ToArray(),
                    new TarFiles().With("kube/bin/kubeadm", "k").TarGz(),
                ]
        )
        {
            var e = await Assert.ThrowsAsync<InvalidInputException>(() => LikeAsync(Write("other.tar.gz", content)));

            Assert.Equal("like", e.Errors[0].Field);
            Assert.Contains("--version", e.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void ReadTags_RandomPiecesOfAList_GivesOnlyWholeReleases()
    {
        string[] pieces = ["refs/tags/v", "1", "99999999999", ".", "-rc.1", "^{}", "\n", "\0", "1.2.3", "refs/heads/v"];
        var random = new Random(111);
        for (var i = 0; i < 5000; i++)
        {
            var text = string.Concat(random.GetItems(pieces, random.Next(8)));

            Assert.All(NewestPatches.ReadTags(text), tag =>
                Assert.Contains($"refs/tags/v{tag}\n", text.Replace('\0', '\n') + "\n", StringComparison.Ordinal)
            );
        }
    }

    private static Part Named(PartList list, string name) => list.Parts.Single(p => p.Name == name);

    private async Task<string> LikeAsync(string path) =>
        await BuildAsync(await EarlierPackage.ReadAsync(path, $"{Folder}/cache", $"{Folder}/{Guid.NewGuid()}", Token));

    private void AddRunc(string version)
    {
        var file = $"/github.com/{Runc}/releases/download/v{version}/runc";
        Server.Add($"{file}.sha256sum", $"{Server.Add($"{file}.arm64", version)}  runc.arm64\n");
    }

    private void AddCalico(string version, bool hasImage)
    {
        var manifest = FakeUpstream.Network.Replace(FakeUpstream.CalicoVersion, version, StringComparison.Ordinal);
        Server.Add($"/raw.githubusercontent.com/{Calico}/v{version}/manifests/calico.yaml", manifest);
        if (hasImage)
        {
            Server.AddImage($"quay.io/calico/node:v{version}", "arm64");
        }
    }
}
