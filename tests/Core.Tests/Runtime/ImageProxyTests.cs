using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Tests.Shell;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Runtime;

public sealed class ImageProxyTests
{
    private const string Url = "http://proxy.example:3128";
    private const string Variables = "etc/systemd/system/containerd.service.d/clusterpanel-proxy.env";

    [Theory]
    [InlineData("http://me:hunter2@proxy.example", null, "")]
    [InlineData("proxy.example:3128", null, "")]
    [InlineData("http://proxy.example:99999", null, "")]
    [InlineData(Url, "me", "")]
    [InlineData(Url, null, "$(reboot)")]
    public void Check_InvalidField_NamesTheSettingWithoutQuotingIt(string url, string? user, string exception)
    {
        var error = Assert.Single(ImageProxyRules.Check(new(url) { User = user, NoProxy = ClusterSettings.SplitSans(exception) }));

        Assert.Equal("imageProxy", error.Field);
        Assert.DoesNotContain("hunter2", error.Message.English, StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_Login_IsEscapedAndOnlyOnStandardInput()
    {
        var proxy = new ImageProxy(Url) { User = @"corp\me", Password = ClusterSecret.Of([.. "p@ss $word"u8]) };
        var bench = new StepBench("image-proxy", "h1", spec => spec with { ImageProxy = proxy });

        bench.On("h1", "proxy", "differs", "right").Run();

        Assert.Equal("http://corp%5Cme:p%40ss%20%24word@proxy.example:3128\n", bench.Inputs["write-proxy"]);
        Assert.All(bench.Sessions.Ran, r => Assert.DoesNotContain("p%40ss", r.Command.Script, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Scripts_SetAndRemove_WriteAFileForRootAndRestartTheRuntime()
    {
        using var box = new Sandbox();
        box.Folder.Program("systemctl", $"[ \"$1\" != restart ] || echo \"$2\" >> {box.Folder["started"]}\n");
        box.Folder.Program("ip", "echo '10.0.0.0/24 dev eth0 scope link'\n");

        await EnsureAsync(Url);
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(box.Folder[Variables]));
        Assert.Matches(
            @"\nNO_PROXY=localhost,.*,10.96.0.0/16,.*,apiserver.cluster.local,.*,.example.org,10.0.0.0/24\n",
            box.Folder.Read(Variables)
        );
        await EnsureAsync("");

        Assert.False(File.Exists(box.Folder[Variables]));
        Assert.Equal(["containerd", "containerd"], box.Started);

        async Task EnsureAsync(string url)
        {
            Assert.Equal("differs\n", (await box.RunPlannedAsync("image-proxy", "h1", "proxy", url + "\n")).Output);
            Assert.Equal("", (await box.RunPlannedAsync("image-proxy", "h1", "write-proxy", url + "\n")).Error);
            Assert.Equal("right\n", (await box.RunPlannedAsync("image-proxy", "h1", "proxy", url + "\n")).Output);
        }
    }
}
