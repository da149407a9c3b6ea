using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class ReleaseExpiredLeasesTests : IDisposable
{
    private const string Here = "$(uname -n)_1f0c";

    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Fact]
    public void RunAsync_LeaseIsAboutToExpire_ReleasesItAfterwardsOnTheFirstMaster()
    {
        var bench = new StepBench("expired-leases", "h2")
            .On("h1", "api-ready", "")
            .On("h1", "expiring", FakeSessions.Result(1, "renewed 12 s ago\n", ""), FakeSessions.Ok(""));

        bench.Run();

        Assert.Equal(["h1 api-ready", "h1 expiring", "h1 expiring", "h1 release"], bench.Did);
    }

    [Theory]
    [InlineData(Here, 0, 0)]
    [InlineData(Here, 30, 1)]
    [InlineData(Here, 100, 0)]
    [InlineData("another_1f0c", 30, 0)]
    public async Task Expiring_LeaseOfAnAge_WaitsOnlyForOneOfThisHostThatIsNotRenewed(string holder, int age, int exitCode)
    {
        Leases(holder, age);

        Assert.Equal(exitCode, (await _box.RunPlannedAsync("expired-leases", "h2", "expiring")).ExitCode);
    }

    // The clock of another host may be behind.
    [Theory]
    [InlineData(Here, 100, "kube-controller-manager\nkube-scheduler\n")]
    [InlineData(Here, 30, "")]
    [InlineData("another_1f0c", 100, "")]
    [InlineData("", 100, "")]
    public async Task Release_LeaseOfAnAge_PatchesOnlyOneThatExpiredOnThisHost(string holder, int age, string patched)
    {
        Leases(holder, age);

        var result = await _box.RunPlannedAsync("expired-leases", "h2", "release");

        Assert.Equal((0, patched), (result.ExitCode, result.Output));
    }

    // The Leases last a minute. kubectl accepts only a patch that tests the time of renewal, and then fails as if that had changed.
    private void Leases(string holder, int age) =>
        _box.Folder.Program(
            "kubectl",
            $$"""
            case "$*" in
              *" get lease "*) date -u -d "{{age}} seconds ago" +%FT%T.%6NZ > renewed; echo "{{holder}} $(cat renewed) 60" ;;
              *'"test", "path": "/spec/renewTime", "value": "'"$(cat renewed)"'"'*) echo "$*" | sed -n 's/.* lease \([^ ]*\) .*/\1/p'; exit 1 ;;
            esac

            """
        );
}
