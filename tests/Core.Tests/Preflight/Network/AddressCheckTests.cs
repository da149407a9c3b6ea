using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class AddressCheckTests
{
    private readonly ClusterRequest _request = new();
    private readonly Host[] _hosts = [Samples.Host(1), Samples.Host(2), Samples.Host(3)];

    [Fact]
    public void Judge_AddressOfItsOwn_IsShown() => Assert.Equal(new AddressCheck().Found("10.0.0.11"), Judge());

    [Fact]
    public void Judge_TwoHostsBehindNat_NamesBothUntilOthersAreChosen()
    {
        foreach (var host in _hosts[..2])
        {
            host.Address = "192.0.2.1";
            host.Facts = host.Facts! with { Addresses = ["eth0 10.0.2.15/24", $"eth1 192.168.56.{host.Name[1..]}/24"] };
        }

        var shared = Judge();
        _request.Addresses = new() { [_hosts[0].Id] = "192.168.56.1", [_hosts[1].Id] = "192.168.56.2" };

        Assert.Equal((Verdict.Failed, "10.0.2.15"), (shared.Verdict, shared.Measured));
        Assert.StartsWith("h1 and h2 have the same address", shared.Fix?.English, StringComparison.Ordinal);
        Assert.Equal(new AddressCheck().Found("192.168.56.1"), Judge());
    }

    [Fact]
    public void Judge_NoIPv4Address_Fails()
    {
        _hosts[0].Facts = _hosts[0].Facts! with { Addresses = ["eth0 fd00::11/64"] };

        Assert.Equal((Verdict.Failed, "none"), (Judge().Verdict, Judge().Measured));
    }

    private Finding Judge() =>
        new AddressCheck().Judge(
            new PreflightSubject(_hosts[0], _hosts[0].Facts!, NodeRole.Worker, Samples.Package(), _request, _hosts[1..])
        );
}
