using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;

namespace ClusterPanel.Core.Tests.PodNetworks;

public sealed class PodNetworkRulesTests
{
    private const string Unknown = "data:\n  cidr: 10.42.0.0/16\n";

    private readonly List<Host> _hosts = [Host(1, "bond0", 1500), Host(2, "eth0", 1450)];
    private readonly ClusterRequest _request = new()
    {
        Name = "blue",
        PackageId = Samples.PackageId,
        MasterHostIds = [Samples.HostId(1)],
        WorkerHostIds = [Samples.HostId(2)],
    };

    [Theory]
    [InlineData("conf/net/flannel.yaml", "10.244.0.0/16")]
    [InlineData("conf/net/calico.yaml", "100.64.0.0/10")]
    [InlineData("conf/net/not-there.yaml", "100.64.0.0/10")]
    [InlineData("none", "100.64.0.0/10")]
    [InlineData(null, "100.64.0.0/10")]
    public void PodSubnet_SeveralManifests_IsThatOfTheSelectedOne(string? chosen, string expected)
    {
        var package = Package(("conf/net/flannel.yaml", Manifests.NewFlannel), ("conf/net/calico.yaml", Manifests.NewCalico)).Manifest;

        Assert.Equal(expected, PodNetworkRules.PodSubnet(package, chosen));
        Assert.Equal("100.64.0.0/10", PodNetworkRules.PodSubnet(package with { CniTexts = null }, chosen));
    }

    [Fact]
    public void PodSubnet_OnlyManifest_NeedsNoChoice() =>
        Assert.Equal("10.42.0.0/16", PodNetworkRules.PodSubnet(Package(("a", Unknown)).Manifest, null));

    [Fact]
    public void Build_ManifestWithAFixedMtu_UsesWhatTheSmallestNetworkAllows()
    {
        Assert.Equal(1430, Build(Manifests.OldCalico).PodMtu);

        _hosts.ForEach(h => h.Facts = h.Facts! with { Mtu = new Dictionary<string, int>() });
        Assert.Null(Build(Manifests.OldCalico).PodMtu);
    }

    [Fact]
    public void Build_ManifestThatDetectsTheMtu_LeavesItUnlessOneIsSet()
    {
        Assert.Null(Build(Manifests.NewCalico).PodMtu);

        _request.Settings = _request.Settings with { PodMtu = 1400 };
        Assert.Equal(1400, Build(Manifests.NewCalico).PodMtu);
    }

    [Fact]
    public void Build_MtuAboveTheNetworks_NamesTheMaximum()
    {
        _request.Settings = _request.Settings with { PodMtu = 1431 };

        Assert.Equal(
            "podMtu: The hosts' network has an MTU of 1450 bytes, and Calico adds 20: choose 1430 or less, or leave the field empty.",
            Fails(Manifests.NewCalico)
        );
    }

    [Theory]
    [InlineData(null)]
    [InlineData(1400)]
    public void Build_HostReportsATinyMtu_NamesTheHost(int? mtu)
    {
        _request.Settings = _request.Settings with { PodMtu = mtu };
        _hosts[1].Facts = _hosts[1].Facts! with { Mtu = new Dictionary<string, int> { ["eth0"] = 100 } };

        Assert.Equal(
            "podMtu: h2 reports an MTU of 100 bytes for pod traffic, but Calico needs at least 596. Correct the MTU on h2.",
            Fails(Manifests.OldCalico)
        );
    }

    [Theory]
    [InlineData(575)]
    [InlineData(9217)]
    [InlineData(-1)]
    public void Build_ImpossibleMtu_NamesTheField(int mtu)
    {
        _request.Settings = _request.Settings with { PodMtu = mtu };

        Assert.StartsWith("podMtu: ", Fails(Manifests.NewCalico), StringComparison.Ordinal);
    }

    [Fact]
    public void Build_Interface_MustBeOnEveryHost()
    {
        _request.Settings = _request.Settings with { PodInterface = "bond0|eth.*" };
        Assert.Equal("bond0|eth.*", Build(Manifests.NewCalico).PodInterface);

        _request.Settings = _request.Settings with { PodInterface = "eth.*|en.*" };
        Assert.Equal(
            "podInterface: h1 has no interface eth.*|en.* with an IPv4 address for pod traffic between nodes. It has bond0.",
            Fails(Manifests.NewCalico)
        );
    }

    [Fact]
    public void Extend_HostWithoutTheSelectedInterface_IsRefused()
    {
        var spec = Samples.Spec(masters: 1, workers: 0) with { PodInterface = "bond0" };

        var e = Assert.Throws<InvalidInputException>(() =>
            ClusterSpecBuilder.Extend(spec, [], [Samples.HostId(2)], _hosts, Samples.Package())
        );

        Assert.Equal("workers", Assert.Single(e.Errors).Field);
    }

    [Theory]
    [InlineData("")]
    [InlineData("eth0\"")]
    [InlineData("eth 0")]
    [InlineData("eth0\n")]
    [InlineData("$(NODE_IP)")]
    [InlineData("(eth0")]
    [InlineData("*")]
    public void Build_InvalidInterfaceExpression_NamesTheField(string names)
    {
        _request.Settings = _request.Settings with { PodInterface = names };

        Assert.StartsWith("podInterface: The interface must be ", Fails(Manifests.NewCalico), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "The panel does not know the network of conf/net/cni.yaml and applies it unchanged. ")]
    [InlineData("none", "You install your own pod network. ")]
    public void Build_SettingsForAManifestThatIsNotFitted_AreRefused(string? chosen, string why)
    {
        _request.CniManifest = chosen;
        _request.Settings = _request.Settings with { PodMtu = 1400, PodInterface = "eth0" };

        var e = Assert.Throws<InvalidInputException>(() => Build(Unknown));

        Assert.Equal(["podInterface", "podMtu"], e.Errors.Select(x => x.Field));
        Assert.All(e.Errors, x => Assert.StartsWith(why, x.Message.English, StringComparison.Ordinal));
    }

    [Fact]
    public void Build_ManifestTooOldForKubernetes_SaysWhatToDo()
    {
        Assert.Equal(
            "cniManifest: conf/net/cni.yaml is too old for Kubernetes v1.22.2, "
                + "which no longer has apiextensions.k8s.io/v1beta1 CustomResourceDefinition. "
                + "Choose another one, or \"none\", and install a newer version of the network after the cluster is created.",
            Fails(Manifests.OldCalico, "v1.22.2")
        );

        _request.CniManifest = ClusterSpec.OwnNetwork;
        Assert.True(Build(Manifests.OldCalico, "v1.22.2").HasOwnNetwork);
    }

    [Fact]
    public void Warnings_EachCase_SayWhatTheOperatorMustKnow()
    {
        string Of(string text, string pods, string? chosen = null)
        {
            _request.CniManifest = chosen;
            _request.Settings = _request.Settings with { PodSubnet = pods };
            return string.Join('\n', PodNetworkRules.Warnings(Build(text), Package(("conf/net/cni.yaml", text)).Manifest));
        }

        Assert.Equal("", Of(Manifests.OldFlannel, "100.64.0.0/10"));
        Assert.Equal("", Of(Unknown, "10.42.0.0/16"));
        Assert.Equal("", Of("kind: List\n", "10.42.0.0/16"));
        Assert.Equal(
            "The panel does not know the network of conf/net/cni.yaml and applies it unchanged. "
                + "The manifest contains 10.42.0.0/16, but the Pod CIDR is 100.64.0.0/10. "
                + "Use the same range, unless it has another purpose.",
            Of(Unknown, "100.64.0.0/10")
        );
        Assert.Equal(
            "The cluster gets no pod network. Its nodes stay NotReady until you install one with the Pod CIDR 100.64.0.0/10.",
            Of(Unknown, "100.64.0.0/10", "none")
        );
        Assert.StartsWith(
            "conf/net/cni.yaml could not be parsed and ",
            Assert.Single(PodNetworkRules.Warnings(Samples.Spec(), Samples.Package().Manifest with { CniTexts = null })).English,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(Manifests.OldFlannel, Samples.DockerVersion, true)]
    [InlineData(Manifests.NewFlannel, Samples.DockerVersion, true)]
    [InlineData(Manifests.OldFlannel, Samples.OldVersion, false)]
    [InlineData(Manifests.OldCalico, Samples.DockerVersion, false)]
    public void Warnings_PackageWithoutTheNetworksPlugins_SayWhereTheyMustBe(string text, string version, bool warns)
    {
        var warnings = PodNetworkRules.Warnings(Build(text, version), Package(version, ("conf/net/cni.yaml", text)).Manifest).ToList();

        Assert.Equal(warns, warnings.Count == 1);
        Assert.All(warnings, w => Assert.Contains("install them in /opt/cni/bin", w.English, StringComparison.Ordinal));
    }

    private static Host Host(int number, string name, int mtu)
    {
        var host = Samples.Host(number);
        host.Facts = host.Facts! with
        {
            Addresses = [$"{name} 10.0.0.{10 + number}/24"],
            Mtu = new Dictionary<string, int> { [name] = mtu, ["lo"] = 65536 },
        };
        return host;
    }

    private static OfflinePackage Package(params (string Path, string Text)[] manifests) => Package(Samples.OldVersion, manifests);

    private static OfflinePackage Package(string version, params (string Path, string Text)[] manifests)
    {
        var package = Samples.Package(version);
        return new OfflinePackage
        {
            Id = package.Id,
            FileName = package.FileName,
            Path = package.Path,
            Size = package.Size,
            Sha256 = package.Sha256,
            Manifest = package.Manifest with
            {
                CniManifests = [.. manifests.Select(m => m.Path)],
                CniTexts = manifests.ToDictionary(m => m.Path, m => m.Text),
            },
        };
    }

    private ClusterSpec Build(string manifest, string version = Samples.OldVersion) =>
        ClusterSpecBuilder.Build(_request, _hosts, Package(version, ("conf/net/cni.yaml", manifest)), []);

    private string Fails(string manifest, string version = Samples.OldVersion) =>
        Assert.Throws<InvalidInputException>(() => Build(manifest, version)).Errors is [var error]
            ? $"{error.Field}: {error.Message}"
            : "several errors";
}
