using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class WholePackageTests
{
    // As earlier versions have planned it without a URL.
    private readonly StepBench _bench = FromAddress().StoredEarlier(c => c.Key == "fetch" ? null : c);

    [Fact]
    public void RunAsync_Missing_SendsUnpacksAndChecksAgain()
    {
        _bench.On("h4", "unpacked", "missing", "missing", "unpacked").Run();

        Assert.Equal(["h4 unpack"], _bench.Changes);
        var upload = Assert.Single(_bench.Sessions.Uploads);
        Assert.Equal(("h4", "/var/lib/clusterpanel/package/0123456789abcdef.tar.gz", Samples.Package().Sha256), upload);
        Assert.Contains(_bench.Store.LogTexts, t => t.StartsWith("Sent 250 MiB", StringComparison.Ordinal));
    }

    [Fact]
    public void RunAsync_ArchiveExists_SaysSoAndUnpacks()
    {
        _bench.Sessions.OnUpload = (_, _) => false;

        _bench.On("h4", "unpacked", "missing", "missing", "unpacked").Run();

        Assert.Equal(["h4 unpack"], _bench.Changes);
        Assert.Contains("Already up to date: the host has a file with the same SHA-256.", _bench.Store.LogTexts);
    }

    [Fact]
    public void RunAsync_Unpacked_SendsNothing()
    {
        _bench.On("h4", "unpacked", "unpacked").Run();

        Assert.Empty(_bench.Changes);
        Assert.Empty(_bench.Sessions.Uploads);
    }

    [Fact]
    public void RunAsync_NewerLeaseHolderOnTheHost_EndsLikeALostLease()
    {
        _bench.Sessions.OnUpload = (_, _) =>
            throw new CommandFailedException(
                "h4",
                "Upload: check what the host has",
                Fence.Outdated,
                ["a newer lease holder changed this host"]
            );
        _bench.Store.OnRenew = _ => Task.FromResult(false);

        Assert.Throws<LeaseLostException>(() => _bench.On("h4", "unpacked", "missing").Run());
    }

    [Fact]
    public void RunAsync_PackageLacksAFile_Fails()
    {
        var e = _bench
            .On("h4", "unpacked", "missing")
            .On("h4", "unpack", FakeSessions.Result(1, "", "the package lacks kube/bin/kubelet\n"))
            .RunFails();

        Assert.Contains("kube/bin/kubelet", e.Message);
    }

    [Fact]
    public void RunAsync_HostDownloadsIt_NothingIsSent()
    {
        var bench = FromAddress();
        bench.Sessions.OnUpload = (_, _) => false;

        bench.On("h4", "unpacked", "missing", "missing", "unpacked").Run();

        Assert.Equal(["h4 fetch", "h4 unpack"], bench.Changes);
        Assert.Contains("Already up to date: the host has a file with the same SHA-256.", bench.Store.LogTexts);
    }

    [Fact]
    public void RunAsync_HostCannotDownloadIt_SaysWhyAndSendsIt()
    {
        var bench = FromAddress();

        bench
            .On("h4", "unpacked", "missing", "missing", "unpacked")
            .On("h4", "fetch", FakeSessions.Result(1, "", "neither curl nor wget is installed\n"))
            .Run();

        Assert.Contains(
            "h4 could not download the package: neither curl nor wget is installed. The panel sends the missing part over SSH.",
            bench.Store.LogTexts
        );
        Assert.Single(bench.Sessions.Uploads);
        Assert.Equal(["h4 fetch", "h4 unpack"], bench.Changes);
    }

    [Theory]
    [InlineData(false, new[] { "h4 unpack" })]
    [InlineData(true, new[] { "h4 fetch", "h4 unpack" })]
    public void RunAsync_PlanOfAnEarlierVersion_IsDownloadedIfThePlanSaysSo(bool fromAddress, string[] changes)
    {
        var bench = fromAddress ? FromAddress().StoredEarlier() : _bench;

        bench.On("h4", "unpacked", "missing", "missing", "unpacked").Run();

        Assert.Equal(changes, bench.Changes);
    }

    private static StepBench FromAddress() =>
        new StepBench("send-package", "h4").With(new SendPackage(), "https://files.example.org/kube.tar.gz");
}
