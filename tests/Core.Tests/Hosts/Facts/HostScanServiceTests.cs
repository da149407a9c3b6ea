using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class HostScanServiceTests
{
    private readonly FakeSessions _sessions = new();
    private readonly FakeAudit _audit = new();

    // The inventory has 10.0.0.11.
    private HostScanService Service => new(new FakeAccess(), new FakeHostStore(Samples.Host(1)), _sessions, _audit);

    [Fact]
    public async Task Scan_KnownAndNewServers_ReturnsTheNewOnesInOrder()
    {
        _sessions.OnScan = (address, port) => port == 22 && address is "10.0.0.10" or "10.0.0.9" or "10.0.0.11" or "10.0.1.1";

        var found = await Service.ScanAsync(" 10.0.0.0/24 ", TestContext.Current.CancellationToken);

        Assert.Equal(["10.0.0.9", "10.0.0.10"], found);
        Assert.Equal("10.0.0.9, 10.0.0.10", _audit.Entries.Single(e => e.After is not null).After);
    }

    [Fact]
    public async Task Scan_AnotherPort_ReturnsLinesOfAHostList()
    {
        _sessions.OnScan = (_, port) => port == 2222;

        var found = await Service.ScanAsync("10.0.0.8/29:2222", TestContext.Current.CancellationToken);

        // Neither the network's own address nor that for broadcasts.
        Assert.Equal(Enumerable.Range(9, 6).Select(i => $"10.0.0.{i}:2222"), found);
        Assert.Equal(6, HostList.Parse(string.Join('\n', found)).Count);
    }

    [Theory]
    [InlineData(null, "Enter an IPv4 network")]
    [InlineData("10.0.0.1", "Enter an IPv4 network")]
    [InlineData("10.0.0.0/24:0", "Enter an IPv4 network")]
    [InlineData("198.51.100.0/24", "only private networks")]
    [InlineData("172.0.0.0/8", "only private networks")]
    [InlineData("10.0.0.0/21", "must be /22 or smaller")]
    public async Task Scan_InvalidNetwork_SaysWhyAndConnectsToNothing(string? network, string expected)
    {
        _sessions.OnScan = (address, _) => throw new InvalidOperationException(address);

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => Service.ScanAsync(network, TestContext.Current.CancellationToken));

        Assert.Contains(expected, e.Message, StringComparison.Ordinal);
        Assert.Empty(_audit.Entries);
    }
}
