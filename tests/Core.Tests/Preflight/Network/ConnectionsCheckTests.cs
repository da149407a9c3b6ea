using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class ConnectionsCheckTests
{
    private readonly Host[] _others = [Samples.Host(2), Samples.Host(3)];
    private NetworkReading _network = new() { TriedPorts = true, Blocked = ["10.0.0.12:2379", "10.0.0.12:2380", "10.0.0.13:10250"] };

    [Fact]
    public void Judge_PortsGiveNoAnswer_FailsAndNamesHostsAndPorts()
    {
        var result = Judge(new ClusterRequest());

        Assert.Equal((Verdict.Failed, "h2 (10.0.0.12: 2379, 2380)"), (result.Verdict, result.Measured));
        Assert.Contains("Masters must accept 6443/tcp, 2379-2380/tcp, 10250/tcp", result.Fix?.English, StringComparison.Ordinal);
        Assert.Contains("h3 (10.0.0.13: 10250)", result.Fix?.English, StringComparison.Ordinal);
    }

    [Fact]
    public void Judge_PortsGiveNoAnswer_TheAdviceDoesNotChangeItsCode() =>
        Assert.Equal(
            new ConnectionsCheck()
                .Found("")
                .Fails(PreflightMessages.PortsBlocked(["h2 (10.0.0.12: 2379, 2380)", "h3 (10.0.0.13: 10250)"]))
                .Cause,
            Judge(new ClusterRequest()).Cause
        );

    [Fact]
    public void Judge_HostIsUnreachableForThePanelToo_IsNotReportedTwice()
    {
        _others[0].LastError = "h2 does not respond.";
        _others[1].LastError = "h3 does not respond.";

        Assert.Equal(new ConnectionsCheck().Found(PreflightMessages.Open), Judge(new ClusterRequest()));
    }

    [Fact]
    public void Judge_HostCannotTryPorts_IsNotChecked()
    {
        _network = new NetworkReading();

        Assert.Equal(new ConnectionsCheck().Skipped(PreflightMessages.NotTried), Judge(new ClusterRequest()));
    }

    [Fact]
    public void Judge_FirewallThatTheDeploymentChanges_IsAWarning()
    {
        foreach (var other in _others)
        {
            other.Facts = other.Facts! with { Guards = ["firewalld"] };
        }

        var result = Judge(new ClusterRequest());

        Assert.Equal(Verdict.Warning, result.Verdict);
        Assert.Contains("the deployment opens them", result.Fix?.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, Verdict.Ok)]
    [InlineData(true, Verdict.Warning)]
    public async Task Judge_MemberGivesThePanelNoSession_BlamesAFirewallOnlyIfItResponds(bool responds, Verdict expected)
    {
        var request = new ClusterRequest(Samples.Spec());
        var sessions = new FakeSessions { OnReadKey = (at, _) => throw new HostUnreachableException(at, "no session", null, responds) };
        var subject = new PreflightSubject(Samples.Host(9), Samples.Facts(9), NodeRole.ControlPlane, Samples.Package(), request, [])
        {
            Network = _network,
            DownMembers = await new DownMembers(sessions, request.Members, _others).FindAsync(
                _network,
                TestContext.Current.CancellationToken
            ),
        };

        Assert.Equal(expected, new ConnectionsCheck().Judge(subject).Verdict);
    }

    [Fact]
    public void Ports_MasterIsPoweredOff_AreNotTried()
    {
        var request = new ClusterRequest(Samples.Spec()) { PoweredOffHostId = Samples.HostId(1) };

        Assert.Equal(["10.0.0.12:6443", "10.0.0.13:6443"], NodePeers.Ports(request, Samples.Host(9), [], []));
    }

    [Fact]
    public void Ports_MemberHasAFirewall_AreOnlyThoseOfItsApi()
    {
        var request = new ClusterRequest(Samples.Spec()) { MasterHostIds = [Samples.HostId(9)] };

        var ports = NodePeers.Ports(request, Samples.Host(9), [], ["10.0.0.11"]).ToList();

        Assert.Equal(["10.0.0.11:6443"], ports.Where(p => p.StartsWith("10.0.0.11:", StringComparison.Ordinal)));
        Assert.Contains("10.0.0.12:2379", ports);
    }

    [Fact]
    public void Judge_MemberOfTheClusterGivesNoAnswer_IsAWarning()
    {
        var request = new ClusterRequest(Samples.Spec() with { Members = [Samples.Member(2, NodeRole.ControlPlane)] });
        _others[0].Facts = null;
        _others[1].Facts = null;

        var result = Judge(request);

        Assert.Equal((Verdict.Warning, "h2 (2379, 2380)"), (result.Verdict, result.Measured));
    }

    [Fact]
    public void Ports_OfEachRole_AreThoseThatItsNodesNeed()
    {
        var request = new ClusterRequest { MasterHostIds = [Samples.HostId(1), Samples.HostId(2)], WorkerHostIds = [Samples.HostId(3)] };
        Host[] all = [Samples.Host(1), .. _others];

        Assert.Equal(
            ["10.0.0.12:2379", "10.0.0.12:2380", "10.0.0.12:6443", "10.0.0.12:10250", "10.0.0.13:10250"],
            NodePeers.Ports(request, all[0], all, [])
        );
        Assert.Equal(["10.0.0.11:6443", "10.0.0.12:6443"], NodePeers.Ports(request, all[2], all, []));
        Assert.Equal("10.0.0.12", NodePeers.Master(request, all[0], all));
    }

    private Finding Judge(ClusterRequest request) =>
        new ConnectionsCheck().Judge(
            new PreflightSubject(Samples.Host(1), Samples.Facts(1), NodeRole.ControlPlane, Samples.Package(), request, _others)
            {
                Network = _network,
            }
        );
}
