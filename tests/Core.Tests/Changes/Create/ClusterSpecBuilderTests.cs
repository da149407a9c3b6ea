using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class ClusterSpecBuilderTests
{
    private readonly ClusterSpecBench _bench = new();

    [Fact]
    public void Build_ValidRequest_HasEverything()
    {
        var spec = _bench.Build();

        Assert.Equal(
            ("blue", Samples.PackageId, "v1.20.2", "conf/net/cni.yaml"),
            (spec.Name, spec.PackageId, spec.Version.ToString(), spec.CniManifest)
        );
        Assert.Equal(Enumerable.Range(1, 3).Select(i => Samples.Member(i, NodeRole.ControlPlane)), spec.ControlPlane);
        Assert.Equal(
            Enumerable
                .Range(4, 2)
                .Select(i =>
                    Samples.Member(i, NodeRole.Worker, LoadBalancerKind.Nftables) with
                    {
                        LoadBalancerReason = "its kernel has no IPVS",
                    }
                ),
            spec.Workers
        );
        Assert.Equal(CgroupDriver.Systemd, spec.CgroupDriver);
        Assert.Equal("apiserver.cluster.local:6443", spec.ControlPlaneEndpoint);
        Assert.True(spec.HasKeptMasters);
    }

    [Fact]
    public void Build_OwnKubeadmConfiguration_KeepsItsSettingsAndAddsItsNames()
    {
        _bench.Request.Settings = _bench.Request.Settings with { ExtraSans = ["a.example.org"] };
        _bench.Request.Settings = _bench.Request.Settings with
        {
            KubeadmConfiguration =
                "apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\n"
                + "apiServer: {certSANs: [a.example.org, b.example.org], extraArgs: {event-ttl: 12h}}",
        };

        var spec = _bench.Build();

        Assert.Equal(["a.example.org", "b.example.org"], spec.ExtraSans);
        Assert.Contains("event-ttl", spec.KubeadmConfiguration, StringComparison.Ordinal);
        Assert.DoesNotContain("certSANs", spec.KubeadmConfiguration, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kind: Deployment")]
    [InlineData("apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\napiServer: {certSANs: [\"a b\"]}")]
    // h4 is a worker at 10.0.0.14.
    [InlineData("apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\napiServer: {certSANs: [h4]}")]
    [InlineData("apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\napiServer: {certSANs: [10.0.0.14]}")]
    public void Build_MistakeInTheKubeadmConfiguration_IsRefused(string text)
    {
        _bench.Request.Settings = _bench.Request.Settings with { KubeadmConfiguration = text };

        _bench.Fails("kubeadmConfiguration");
    }

    // Otherwise nodes could not be added later, because the same rule applies to the cluster's names.
    [Fact]
    public void Build_TooManyApiServerNamesTogether_IsRefused()
    {
        _bench.Request.Settings = _bench.Request.Settings with
        {
            ExtraSans = [.. Enumerable.Range(1, 30).Select(i => $"a{i}.example.org")],
        };
        var names = string.Join(", ", Enumerable.Range(1, 30).Select(i => $"b{i}.example.org"));
        _bench.Request.Settings = _bench.Request.Settings with
        {
            KubeadmConfiguration = $"apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\napiServer: {{certSANs: [{names}]}}",
        };

        _bench.Fails("kubeadmConfiguration");
    }

    [Fact]
    public void Build_OneMaster_IsEnough()
    {
        (_bench.Request.MasterHostIds, _bench.Request.WorkerHostIds) = ([Samples.HostId(1)], []);

        Assert.Single(_bench.Build().Members);
    }

    [Fact]
    public void Build_CgroupV1Everywhere_UsesCgroupfs()
    {
        foreach (var i in Enumerable.Range(1, 5))
        {
            _bench.Facts(i, f => f with { CgroupVersion = 1 });
        }

        Assert.Equal(CgroupDriver.Cgroupfs, _bench.Build().CgroupDriver);
    }

    [Fact]
    public void Build_SeveralFieldsAreInvalid_NamesAll()
    {
        _bench.Request.Name = "";
        _bench.Request.Settings = _bench.Request.Settings with { VirtualIp = "", DnsDomain = "" };

        _bench.Fails("name", "virtualIp", "dnsDomain");
    }

    [Theory]
    [InlineData("")]
    [InlineData("Blue")]
    [InlineData("-blue")]
    [InlineData("blue-")]
    [InlineData("b_lue")]
    [InlineData("blue\n")]
    [InlineData("a2345678901234567890123456789012345678901")]
    [InlineData("taken")]
    public void Build_InvalidName_NamesTheField(string name)
    {
        _bench.Request.Name = name;

        _bench.Fails("name");
    }

    public static TheoryData<string, string> BadNetworks =>
        new()
        {
            { "podSubnet", "" },
            { "podSubnet", "10.244.0.0" },
            { "podSubnet", "10.244.0.0/25" },
            { "podSubnet", "10.0.0.0/16" },
            { "serviceSubnet", "nonsense" },
            { "serviceSubnet", "10.96.0.0/25" },
            { "serviceSubnet", "172.16.0.0/11" },
            { "serviceSubnet", "100.64.0.0/16" },
            { "serviceSubnet", "10.0.0.0/16" },
            { "virtualIp", "" },
            { "virtualIp", "10.103.97" },
            { "virtualIp", "fd00::1" },
            { "virtualIp", "100.64.1.1" },
            { "virtualIp", "10.0.0.99" },
            { "virtualIp", "10.0.0.11" },
            { "virtualIp", "10.96.7.7" },
            { "dnsDomain", "" },
            { "dnsDomain", "Cluster.local" },
            { "dnsDomain", "cluster..local" },
            { "dnsDomain", "-a.local" },
            { "apiServerName", "" },
            { "apiServerName", "apiserver" },
            { "apiServerName", "API.local" },
            { "apiServerName", "a b.local" },
            { "podSubnet", "127.0.0.0/16" },
            { "serviceSubnet", "224.0.0.0/16" },
            { "virtualIp", "0.0.0.0" },
            { "virtualIp", "127.0.0.1" },
            { "virtualIp", "239.1.1.1" },
            { "apiServerName", "10.0.0.1" },
            { "apiServerName", "api.1" },
            { "extraSans", "A.example" },
            { "extraSans", "*.10.0.0.1" },
            { "extraSans", "10.0.0.300" },
            { "extraSans", "a_b" },
            { "extraSans", "[::1]" },
            { "extraSans", "*.*.example" },
            { "extraSans", "a\"b" },
        };

    [Theory]
    [MemberData(nameof(BadNetworks))]
    public void Build_InvalidNetworkValue_NamesTheField(string field, string value)
    {
        var settings = _bench.Request.Settings;
        _bench.Request.Settings = field switch
        {
            "podSubnet" => settings with { PodSubnet = value },
            "serviceSubnet" => settings with { ServiceSubnet = value },
            "virtualIp" => settings with { VirtualIp = value },
            "dnsDomain" => settings with { DnsDomain = value },
            "apiServerName" => settings with { ApiServerName = value },
            _ => settings with { ExtraSans = [value] },
        };

        _bench.Fails(field);
    }

    [Theory]
    [InlineData("panel.example.org")]
    [InlineData("*.example.org")]
    [InlineData("203.0.113.7")]
    [InlineData("2001:db8::7")]
    public void Build_ValidExtraSan_IsKept(string san)
    {
        _bench.Request.Settings = _bench.Request.Settings with { ExtraSans = [san] };

        Assert.Equal([san], _bench.Build().ExtraSans);
    }

    [Fact]
    public void Build_PodSubnetTooSmallForTheNodes_NamesTheField()
    {
        // A /24 for each node: five nodes need a /21.
        _bench.Request.Settings = _bench.Request.Settings with { PodSubnet = "10.244.0.0/22" };
        _bench.Fails("podSubnet");

        _bench.Request.Settings = _bench.Request.Settings with { PodSubnet = "10.244.0.0/21" };
        Assert.Equal("10.244.0.0/21", _bench.Build().PodSubnet);
    }

    [Theory]
    [InlineData(true, true, null, LoadBalancerKind.Ipvs, "its kernel has IPVS, and ipvsadm is installed")]
    [InlineData(true, false, null, LoadBalancerKind.Ipvs, "its kernel has IPVS, and ipvsadm is installed")]
    [InlineData(false, true, null, LoadBalancerKind.Nftables, "its kernel has no IPVS")]
    [InlineData(true, true, LoadBalancerKind.Nftables, LoadBalancerKind.Nftables, "chosen for this cluster")]
    public void Build_LoadBalancer_IsTheRequestedOneOrWhatTheKernelSupports(
        bool ipvs,
        bool nftables,
        LoadBalancerKind? requested,
        LoadBalancerKind expected,
        string reason
    )
    {
        _bench.Request.Settings = _bench.Request.Settings with { LoadBalancer = requested };
        Balancers(ipvs, nftables);

        Assert.All(_bench.Build().Workers, w => Assert.Equal((expected, reason), (w.LoadBalancer!.Value, w.LoadBalancerReason)));
    }

    // Each time kube-proxy starts in nftables mode, it deletes all rules of IPVS.
    [Fact]
    public void Build_KubeProxyUsesNftables_PrefersItForTheLoadBalancer()
    {
        _bench.Request.Settings = _bench.Request.Settings with { KubeProxyMode = KubeProxyMode.Nftables };
        Balancers(ipvs: true, nftables: true);

        var spec = ClusterSpecBuilder.Build(_bench.Request, _bench.Hosts, Samples.Package("v1.37.0"), []);

        Assert.Equal(KubeProxyMode.Nftables, spec.KubeProxyMode);
        Assert.All(spec.Workers, w =>
            Assert.Equal((LoadBalancerKind.Nftables, "kube-proxy uses nftables, too"), (w.LoadBalancer!.Value, w.LoadBalancerReason))
        );
        Assert.Equal(KubeProxyMode.Nftables, spec.KubeProxyMode);
    }

    [Fact]
    public void Build_ModeOfKubeProxyIsNotStable_NamesTheField()
    {
        _bench.Request.Settings = _bench.Request.Settings with { KubeProxyMode = KubeProxyMode.Nftables };

        _bench.Fails("kubeProxyMode");
    }

    [Theory]
    [InlineData(false, false, null)]
    [InlineData(false, true, LoadBalancerKind.Ipvs)]
    [InlineData(true, false, LoadBalancerKind.Nftables)]
    public void Build_LoadBalancerImpossible_NamesTheField(bool ipvs, bool nftables, LoadBalancerKind? requested)
    {
        _bench.Request.Settings = _bench.Request.Settings with { LoadBalancer = requested };
        Balancers(ipvs, nftables);

        _bench.Fails("loadBalancer");
    }

    private void Balancers(bool ipvs, bool nftables)
    {
        foreach (var i in (int[])[4, 5])
        {
            _bench.Facts(i, f => f with { HasIpvs = ipvs, HasNftables = nftables, Commands = [.. f.Commands, "ipvsadm"] });
        }
    }
}
