using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class PackageInPiecesTests
{
    private const string Folder = "/var/lib/clusterpanel/package/0123456789abcdef/";
    private const string Unpacked = "files\nprograms\n";

    [Theory]
    [InlineData("h1", "zstd\n", "files.tar.zst programs.tar.zst kube-apiserver.tar.zst etcd.tar.zst pause.tar.zst pause.tar.zst")]
    [InlineData("h4", "", "files.tar.gz programs.tar.gz pause.tar.gz pause.tar.gz")]
    public void RunAsync_EmptyHost_GetsWhatItsRoleNeedsInACompressionThatItReads(string host, string has, string expected)
    {
        var bench = new StepBench("send-package", host);

        bench.On(host, "present", has, has, Unpacked).Run();

        Assert.Equal(expected, Sent(bench));
        Assert.Equal([$"{host} unpack-pieces"], bench.Changes);
    }

    [Theory]
    [InlineData("k8s.gcr.io/etcd:3.5.0-0\nsha256:k8s.gcr.io/etcd:3.5.0-0\n", false)]
    [InlineData("k8s.gcr.io/etcd:3.5.0-0\n", true)]
    [InlineData("sha256:k8s.gcr.io/etcd:3.5.0-0\n", true)]
    public void RunAsync_HostHasAnImage_GetsItUnlessNameAndContentAreTheSame(string images, bool isSent)
    {
        var bench = new StepBench("send-package", "h1");

        bench.On("h1", "present", Unpacked + images).Run();

        Assert.Equal(isSent, Sent(bench).Contains("etcd", StringComparison.Ordinal));
        Assert.Empty(bench.Changes);
    }

    [Fact]
    public void RunAsync_ForAddOns_SendsNoPrograms()
    {
        var bench = new StepBench("send-package", "h4").With(new SendPackage(withPrograms: false), "");

        bench.On("h4", "present", "", "", "files\n").Run();

        Assert.Equal("files.tar.gz pause.tar.gz pause.tar.gz", Sent(bench));
    }

    [Fact]
    public void RunAsync_EarlierVersionHasUnpackedTheWholePackage_NeitherSplitsNorSends()
    {
        var bench = new StepBench("send-package", "h4");
        bench.Pieces.Obstacle = "The disk is full.";

        bench.On("h4", "present", "everything\n").Run();

        Assert.Empty(bench.Sessions.Uploads);
    }

    [Fact]
    public void RunAsync_PanelCannotSplit_FailsWithItsReason()
    {
        var bench = new StepBench("send-package", "h4");
        bench.Pieces.Obstacle = "The disk is full.";

        Assert.Contains("The disk is full.", bench.On("h4", "present", "").RunFails().Message, StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_UnpackingLeavesNoMark_Fails() =>
        Assert.Contains(
            "still missing",
            new StepBench("send-package", "h4").On("h4", "present", "").RunFails().Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("new", false)]
    [InlineData("old", true)]
    public async Task Scripts_UnpackAndDelete_KeepTheProgramsOnlyUntilTheyAreInstalled(string installed, bool areKept)
    {
        using var box = new Sandbox();
        box.Folder.Write("usr/bin/kubelet", installed);
        await PackAsync(box, "files", "kube/conf/net/cni.yaml");
        await PackAsync(box, "programs", "kube/bin/kubelet");
        Assert.Equal(0, (await box.RunPlannedAsync("send-package", "h1", "unpack-pieces")).ExitCode);
        Assert.EndsWith(Unpacked, (await box.RunPlannedAsync("send-package", "h1", "present")).Output, StringComparison.Ordinal);

        if ((await box.RunPlannedAsync("delete-staged-files", "h1", "staged")).Output != "right\n")
        {
            await box.RunPlannedAsync("delete-staged-files", "h1", "delete-staged");
        }

        var present = (await box.RunPlannedAsync("send-package", "h1", "present")).Output;
        Assert.EndsWith(areKept ? Unpacked : "files\n", present, StringComparison.Ordinal);
        Assert.Equal(areKept, File.Exists(box.Folder[Folder[1..] + "kube/bin/kubelet"]));
        Assert.Equal("new", box.Folder.Read(Folder[1..] + "kube/conf/net/cni.yaml"));
    }

    private static async Task PackAsync(Sandbox box, string piece, string file)
    {
        box.Folder.Write($"{piece}/{file}", "new");
        var folder = Directory.CreateDirectory(box.Folder[Folder[1..]]).FullName;
        Assert.Equal(0, (await Tool.RunAsync("tar", "-czf", $"{folder}/{piece}.tar.gz", "-C", box.Folder[piece], "kube")).ExitCode);
    }

    private static string Sent(StepBench bench) =>
        string.Join(' ', bench.Sessions.Uploads.Select(u => u.RemotePath.Replace(Folder, "").Replace("kube/images/images-", "")));
}
