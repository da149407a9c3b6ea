using ClusterPanel.Web.Tests.Hosting;

namespace ClusterPanel.Web.Tests.Api;

public sealed class BuildsApiTests : MirroredPanel
{
    private string[] PackageFiles => Directory.GetFiles(Host.DataDirectory, "kube*.tar.gz", SearchOption.AllDirectories);

    [Fact]
    public async Task Build_OfAMinorVersion_IsRegisteredDescribedAndDownloaded()
    {
        Assert.Empty(Server.Requests);

        var path = await SucceedsAsync(await StartAsync());

        var package = (await Api.GetAsync(path)).Body;
        Assert.Equal("kube1.34.3-arm64.tar.gz", package.GetProperty("fileName").GetString());
        var parts = (await Api.GetAsync($"{path}/manifest.json")).Body.GetProperty("parts");
        Assert.Contains(FakeUpstream.Sum(Server.Files[FakeUpstream.Kubelet]), Column(parts, "sha256"));
        Assert.Equal([Authority], Column(parts, "mirror").Distinct());
        using var browser = Host.NewClient();
        await PanelHost.SignInAsync(browser, PanelHost.Password, Token);
        Assert.Equal(package.GetProperty("sha256").GetString(), FakeUpstream.Sum(await browser.GetByteArrayAsync($"{path}/file", Token)));

        await File.WriteAllTextAsync(PackageFiles.Single(), "another file", Token);
        Assert.Equal(409, (await Api.GetAsync($"{path}/file")).Status);
        await Api.SendAsync(HttpMethod.Delete, path);
        Assert.Empty(PackageFiles);
    }

    [Fact]
    public async Task Build_Again_EndsWithTheSamePackageFromTheCache()
    {
        Assert.Equal(await SucceedsAsync(await StartAsync()), await SucceedsAsync(await StartAsync()));

        Assert.Single(PackageFiles);
        Assert.Single(Server.Requests, r => r.Path == FakeUpstream.Kubelet);
    }

    [Fact]
    public async Task Build_WrongFile_NamesItsSourceAndCanBeRetried()
    {
        var right = Server.Files[FakeUpstream.Kubelet];
        Server.Add(FakeUpstream.Kubelet, "wrong");
        var build = await StartAsync();

        var problem = (await EndsAsync(build, "Failed")).GetProperty("problem").GetString();

        Assert.StartsWith($"kubelet 1.34.3 from {Authority} has the SHA-256", problem, StringComparison.Ordinal);
        Assert.Empty(PackageFiles);
        Server.Files[FakeUpstream.Kubelet] = right;
        await Api.PostAsync($"{build}/retry", null);
        await SucceedsAsync(build);
    }

    [Fact]
    public async Task Build_TagsCannotBeRead_SaysHowToGiveThemAndTakesThem()
    {
        Server.Add(FakeUpstream.ConstantsPath("v1.34.3"), "package constants");
        string[] versions = ["etcd=3.6.5-0", "coredns=v1.12.1", "pause=3.10.1"];

        var problem = (await EndsAsync(await StartAsync(), "Failed")).GetProperty("problem").GetString();

        Assert.Matches("etcd=TAG.*field versions", problem);
        await SucceedsAsync(
            await StartAsync(
                new
                {
                    version = "1.34",
                    architecture = "arm64",
                    versions,
                }
            )
        );
    }

    [Fact]
    public async Task Build_OrderedTwiceAndCanceled_IsOneWhoseDownloadTheNextResumes()
    {
        Server.StallKubelet(after: 10);
        var build = await StartAsync();
        Assert.Equal(build, await StartAsync());
        await UntilAsync(build, b => Column(b.GetProperty("downloads"), "name").Contains("kubelet 1.34.3"));

        await Api.SendAsync(HttpMethod.Delete, build);

        Assert.Equal(404, (await Api.GetAsync(build)).Status);
        await SucceedsAsync(await StartAsync());
        Assert.Equal(["", "bytes=10-"], Server.Requests.Where(r => r.Path == FakeUpstream.Kubelet).Select(r => r.Range));
        Assert.Single(PackageFiles);
    }

    [Fact]
    public async Task Build_BasedOnAPackage_KeepsWhatIsNotOfItsVersion()
    {
        string[] kept = ["example.org/network:1", "example.org/web:1", "example.org/more:1"];
        Array.ForEach(kept, i => Server.AddImage(i, "arm64"));
        var old = Path.Combine(Host.DataDirectory, "old.tar.gz");
        var files = PackageBuilder
            .Containerd(
                "1.20.2",
                "arm64",
                "cri-containerd-cni-linux.tar.gz",
                [.. PackageBuilder.Wanted("1.20.2", "3.2", "3.4.13-0", "coredns:1.7.0").Take(7), .. kept]
            )
            .With("kube/conf/net/calico.yaml", Pod(kept[0]))
            .With("kube/addons/web.yaml", Pod(kept[1]))
            .With("kube/bin/conntrack", PackageBuilder.Elf("arm64"));
        await File.WriteAllBytesAsync(old, files.TarGz(), Token);
        var basedOn = (await Api.PostAsync("/packages", new { path = old })).Body.GetProperty("id");

        var path = await SucceedsAsync(await StartAsync(new { version = "1.34", basedOn }));

        var parts = (await Api.GetAsync($"{path}/manifest.json")).Body.GetProperty("parts");
        Assert.Superset(new HashSet<string?>([.. kept, "calico", "web", "conntrack"]), Column(parts, "name").ToHashSet());
        Assert.DoesNotMatch("quay.io|k8s.gcr.io", $"{parts}");

        static string Pod(string image) =>
            $"apiVersion: v1\nkind: Pod\nmetadata: {{name: a}}\nspec:\n  containers:\n    - image: {image}\n";
    }
}
