using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class DnsCheckTests
{
    [Theory]
    [InlineData("10.0.0.2 10.0.0.3", Verdict.Ok)]
    [InlineData("fd00::2", Verdict.Ok)]
    [InlineData("", Verdict.Failed)]
    [InlineData("127.0.0.53", Verdict.Failed)]
    [InlineData("10.0.0.2 127.0.0.1", Verdict.Failed)]
    [InlineData("::1", Verdict.Failed)]
    public void Judge_Nameservers_MustExistAndBeReachableFromPods(string servers, Verdict expected) =>
        Assert.Equal(expected, Judge(Network(servers)).Verdict);

    [Theory]
    [InlineData("")]
    [InlineData("127.0.0.1")]
    public void Judge_WorkerWithoutAUsableNameserver_WarnsAndSuggestsThatOfAnotherHost(string servers)
    {
        var result = Judge(Network(servers), Network("10.0.0.2"), NodeRole.Worker);

        Assert.Equal((Verdict.Warning, "10.0.0.2"), (result.Verdict, Assert.Single(result.Commands).Suggestion));
    }

    [Fact]
    public void Judge_LocalCache_SuggestsTheServerThatItAsks() =>
        Assert.Equal("10.0.0.9", Judge(Network("127.0.0.1") with { Upstreams = ["10.0.0.9"] }, Network("10.0.0.2")).Commands[0].Suggestion);

    [Fact]
    public void Judge_SystemdResolved_AdvisesItsSettings()
    {
        var result = Judge(Network("") with { ResolverFile = "/run/systemd/resolve/resolv.conf" });

        Assert.Contains("/etc/systemd/resolved.conf", result.Fix?.English, StringComparison.Ordinal);
    }

    [Fact]
    public void Judge_NoFile_FailsAndNamesIt()
    {
        var result = Judge(new NetworkReading { ResolverFile = "/etc/resolv.conf" });

        Assert.Equal(Verdict.Failed, result.Verdict);
        Assert.Contains("/etc/resolv.conf", result.Fix?.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("10.0.0.3 10.0.0.2", Verdict.Ok)]
    [InlineData("127.0.0.1", Verdict.Ok)]
    [InlineData("10.0.0.2", Verdict.Warning)]
    public void Judge_AnotherHostHasOtherNameservers_IsAWarning(string others, Verdict expected) =>
        Assert.Equal(expected, Judge(Network("10.0.0.2 10.0.0.3"), Network(others)).Verdict);

    [Fact]
    public void Judge_HostDidNotNameItsFile_IsNotChecked() => Assert.False(Judge(new NetworkReading()).IsChecked);

    private static NetworkReading Network(string servers) =>
        new()
        {
            ResolverFile = "/etc/resolv.conf",
            HasResolver = true,
            Nameservers = servers.Split(' ', StringSplitOptions.RemoveEmptyEntries),
        };

    private static Finding Judge(NetworkReading network, NetworkReading? other = null, NodeRole role = NodeRole.ControlPlane) =>
        new DnsCheck().Judge(
            new PreflightSubject(Samples.Host(1), Samples.Facts(1), role, Samples.Package(), new ClusterRequest(), [])
            {
                Network = network,
                Networks = new Dictionary<string, NetworkReading> { ["h1"] = network, ["h2"] = other ?? new() },
            }
        );
}
