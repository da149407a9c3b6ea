using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class ClusterSpecMembersTests
{
    private static readonly Dictionary<string, (PreflightCheck Check, Func<HostFacts, HostFacts> Change)> InPreflight = new()
    {
        ["no hostname"] = (new HostNameCheck(), f => f with { HostName = "localhost" }),
        ["an invalid hostname"] = (new HostNameCheck(), f => f with { HostName = "web_1" }),
        ["a hidden hostname"] = (new HostNameCheck(), f => (f with { HostName = "sesame1" }).Clean(new Redactor(["sesame"]))),
        ["the hostname of another host"] = (new HostNameCheck(), f => f with { HostName = "H1" }),
        ["the address of another host"] = (new AddressCheck(), f => f with { Addresses = ["eth0 10.0.0.11/24"] }),
        ["the machine ID of another host"] = (new MachineIdCheck(), f => f with { MachineId = "machine-1" }),
        ["another processor"] = (new ArchitectureCheck(), f => f with { Architecture = "arm64" }),
        ["no load balancer"] = (new LoadBalancerCheck(), f => f with { HasIpvs = false, HasNftables = false }),
    };

    private readonly ClusterSpecBench _bench = new();

    public static TheoryData<string> FaultsInPreflight => [.. InPreflight.Keys];

    // The wizard leads past these errors to preflight. It would lead past a fault that no check finds, too.
    [Theory]
    [MemberData(nameof(FaultsInPreflight))]
    public void Build_ErrorThatIsLeftToPreflight_FailsThere(string fault)
    {
        var (check, change) = InPreflight[fault];
        _bench.Facts(5, change);

        var e = Assert.Throws<InvalidInputException>(() => _bench.Build());
        var host = _bench.Hosts[4];
        var result = check.Judge(
            new PreflightSubject(host, host.Facts!, NodeRole.Worker, Samples.Package(), _bench.Request, _bench.Hosts[..4])
        );

        Assert.All(e.Errors, x => Assert.True(x.IsInPreflight, x.Message.English));
        Assert.Equal(Verdict.Failed, result.Verdict);
    }

    [Fact]
    public void Build_NoMaster_NamesTheField()
    {
        _bench.Request.MasterHostIds = [];

        _bench.Fails("masters");
    }

    [Fact]
    public void Build_HostIsMasterAndWorker_NamesTheField()
    {
        _bench.Request.WorkerHostIds.Add(Samples.HostId(1));

        _bench.Fails("workers");
    }

    [Fact]
    public void Build_HostWasDeleted_NamesTheField()
    {
        _bench.Hosts.RemoveAt(3);

        _bench.Fails("workers");
    }

    [Fact]
    public void Build_KeyNotApproved_NamesTheField()
    {
        _bench.Hosts[1].TrustedKey = null;

        _bench.Fails("masters");
    }

    [Fact]
    public void Build_FactsWereNeverRead_NamesTheField()
    {
        _bench.Hosts[4].Facts = null;

        _bench.Fails("workers");
    }

    [Fact]
    public void Build_CapitalsInTheHostName_AreLowercasedLikeInKubeadm()
    {
        _bench.Facts(1, f => f with { HostName = "H1.Example" });

        Assert.Equal("h1.example", _bench.Build().Members[0].NodeName);
    }

    [Fact]
    public void Build_HostNameContainsThePassword_IsRefusedWithoutSayingIt()
    {
        _bench.Facts(4, f => (f with { HostName = "sesame1" }).Clean(new Redactor(["sesame"])));

        var error = Assert.Single(Assert.Throws<InvalidInputException>(() => _bench.Build()).Errors);

        Assert.Equal("workers", error.Field);
        Assert.StartsWith("h4 cannot be a node. The panel hides the hostname, ", error.Message.English, StringComparison.Ordinal);
        Assert.DoesNotContain("sesame", error.Message.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("my_host")]
    [InlineData("-h1")]
    public void Build_HostNameCannotBeANodeName_NamesTheField(string name)
    {
        _bench.Facts(1, f => f with { HostName = name });

        _bench.Fails("masters");
    }

    [Fact]
    public void Build_SameHostNameTwice_NamesTheField()
    {
        _bench.Facts(2, f => f with { HostName = "H1" });

        _bench.Fails("masters");
    }

    // Certificates signed by the cluster's CA would contain them.
    [Theory]
    [InlineData("kubernetes")]
    [InlineData("Kubernetes.default")]
    [InlineData("kubernetes.default.svc")]
    [InlineData("kubernetes.default.svc.cluster.local")]
    [InlineData("metrics-server.kube-system.svc")]
    [InlineData("webhook.default.svc.cluster.local")]
    [InlineData("apiserver.cluster.local")]
    [InlineData("k8s.example.org")]
    [InlineData("localhost")]
    [InlineData("localhost.localdomain")]
    [InlineData("10.103.97.2")]
    [InlineData("127.1")]
    public void Build_NameIsInUse_IsRefusedForWorkersAndNewHosts(string name)
    {
        _bench.Request.Settings = _bench.Request.Settings with { ExtraSans = ["k8s.example.org"] };
        _bench.Facts(5, f => f with { HostName = name });
        _bench.Fails("workers");

        var spec = Samples.Spec() with { ExtraSans = ["k8s.example.org"], Members = [.. Samples.Spec().Members.Take(4)] };
        var e = Assert.Throws<InvalidInputException>(() =>
            ClusterSpecBuilder.Extend(spec, [], [Samples.HostId(5)], _bench.Hosts, Samples.Package())
        );

        Assert.Contains("Set a unique hostname", Assert.Single(e.Errors).Message.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1")]
    [InlineData("node.cluster.local")]
    [InlineData("kubernetes-1")]
    [InlineData("svc")]
    public void Build_NameIsFree_IsAccepted(string name)
    {
        _bench.Facts(5, f => f with { HostName = name });

        Assert.Equal(name, _bench.Build().Members[4].NodeName);
    }

    // The certificate of a worker with such a name would be valid for the API server.
    [Theory]
    [InlineData("api.example.org", false)]
    [InlineData("API.example.org", false)]
    [InlineData("example.org", true)]
    [InlineData("api.blue.example.org", true)]
    [InlineData("api-example.org", true)]
    public void Build_WildcardOfTheApiServerCoversAWorker_IsRefused(string name, bool accepted)
    {
        _bench.Request.Settings = _bench.Request.Settings with { ExtraSans = ["*.example.org"] };
        _bench.Facts(5, f => f with { HostName = name });

        if (accepted)
        {
            Assert.Equal(name, _bench.Build().Members[4].NodeName);
        }
        else
        {
            _bench.Fails("workers");
        }
    }

    [Fact]
    public void Build_MasterHasAnAdditionalApiServerName_IsAccepted()
    {
        _bench.Request.Settings = _bench.Request.Settings with { ExtraSans = ["h1", "10.0.0.11"] };

        Assert.Equal("h1", _bench.Build().Members[0].NodeName);
    }

    [Fact]
    public void Build_HostWithAHostnameAsAddress_UsesTheAddressOfTheDefaultRoute()
    {
        _bench.Hosts[0].Address = "h1.example.org";
        _bench.Facts(1, f =>
            f with
            {
                Addresses = ["docker0 172.17.0.1/16", "eth1 192.168.7.11/24", "eth1 fd00::11/64"],
                DefaultInterface = "eth1",
            }
        );

        Assert.Equal("192.168.7.11", _bench.Build().Members[0].Address);
    }

    // As in VirtualBox: each host reaches the internet with the same address.
    [Fact]
    public void Build_HostsShareTheAddressOfTheDefaultRoute_NamesBothUntilOthersAreChosen()
    {
        foreach (var host in new[] { 1, 4 })
        {
            _bench.Hosts[host - 1].Address = $"h{host}.example.org";
            _bench.Facts(host, f => f with { Addresses = ["eth0 10.0.2.15/24", $"eth1 192.168.56.{host}/24"] });
        }

        var error = Assert.Single(Assert.Throws<InvalidInputException>(() => _bench.Build()).Errors);
        _bench.Request.Addresses = new() { [Samples.HostId(1)] = "192.168.56.1", [Samples.HostId(4)] = "192.168.56.4" };

        Assert.StartsWith("h1 and h4 have the same address 10.0.2.15", error.Message.English, StringComparison.Ordinal);
        Assert.Equal(["192.168.56.1", "192.168.56.4"], new[] { 0, 3 }.Select(i => _bench.Build().Members[i].Address));
    }

    [Fact]
    public void Build_ChosenAddressIsNotTheHosts_NamesItsAddresses()
    {
        _bench.Request.Addresses[Samples.HostId(2)] = "10.9.9.9";

        var error = Assert.Single(Assert.Throws<InvalidInputException>(() => _bench.Build()).Errors);

        Assert.Equal(new FieldError("addresses", "h2 does not have the address 10.9.9.9. Choose another: 10.0.0.12."), error);
    }

    [Fact]
    public void Extend_AddressIsChosen_IsThatOfTheNewMember()
    {
        _bench.Facts(5, f => f with { Addresses = [.. f.Addresses, "eth1 192.168.56.5/24"] });
        var spec = Samples.Spec() with { Members = [.. Samples.Spec().Members.Take(4)] };

        var extended = ClusterSpecBuilder.Extend(
            spec,
            [],
            [Samples.HostId(5)],
            _bench.Hosts,
            Samples.Package(),
            new Dictionary<Guid, string> { [Samples.HostId(5)] = "192.168.56.5" }
        );

        Assert.Equal("192.168.56.5", extended.Members[4].Address);
    }

    [Fact]
    public void Build_NoUsableAddress_NamesTheField()
    {
        _bench.Facts(1, f => f with { Addresses = ["eth0 fd00::11/64"] });

        _bench.Fails("masters");
    }

    [Theory]
    [InlineData("eth0 10.103.97.2/32", "virtualIp")]
    [InlineData("eth0 10.103.97.2", "virtualIp")]
    [InlineData("eth0 10.96.0.1", "serviceSubnet")]
    [InlineData("eth0 100.64.3.4", "podSubnet")]
    [InlineData("eth0 127.0.0.1/8", "workers")]
    [InlineData("eth0 0.0.0.0/0", "workers", "virtualIp")]
    [InlineData("eth0 10.0.0.99/24", "workers")]
    [InlineData("eth0 10.0.0.11/24", "masters")]
    [InlineData("kube-ipvs0 10.103.97.2/32", "virtualIp")]
    [InlineData("kube-ipvs0 10.96.0.1/32", "serviceSubnet")]
    [InlineData("cni0 100.64.0.1/24", "podSubnet")]
    public void Build_AddressIsInUse_IsRefused(string address, params string[] fields)
    {
        _bench.Request.Settings = _bench.Request.Settings with { ExtraSans = ["10.0.0.99"] };
        _bench.Hosts[4].Address = "h5.example.org";
        _bench.Facts(5, f => f with { Addresses = [address], DefaultInterface = address.Split(' ')[0] });

        _bench.Fails(fields);
    }

    [Fact]
    public void Build_AddressesOfAnEarlierClusterRemain_AreAccepted()
    {
        _bench.Facts(5, f =>
            f with
            {
                Addresses = [.. f.Addresses, "kube-ipvs0 10.103.97.2/32", "kube-ipvs0 10.96.0.1/32", "cni0 100.64.0.1/24"],
            }
        );

        Assert.Equal("10.0.0.15", _bench.Build().Members[4].Address);
    }

    [Fact]
    public void Build_SameMachineIdTwice_NamesTheField()
    {
        _bench.Facts(2, f => f with { MachineId = "machine-1" });

        _bench.Fails("masters");
    }

    // The host was removed while it was powered off, reset by hand, and added a second time.
    [Fact]
    public void Extend_SameMachineAsAHostThatIsNotCleaned_IsRefused()
    {
        var spec = Samples.Spec();
        var left = spec.Members[4];
        spec = spec with { Members = [.. spec.Members.Take(4)], NotCleaned = [left] };
        var again = Samples.Host(6);
        again.Facts = again.Facts! with { MachineId = "machine-5" };

        var e = Assert.Throws<InvalidInputException>(() =>
            ClusterSpecBuilder.Extend(spec, [], [again.Id], [again, Samples.Host(5)], Samples.Package())
        );

        Assert.Contains("h6 and h5 have the same /etc/machine-id", e.Message, StringComparison.Ordinal);
    }
}
