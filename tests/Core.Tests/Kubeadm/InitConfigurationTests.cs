using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Tests.Shell;
using YamlDotNet.RepresentationModel;

namespace ClusterPanel.Core.Tests.Kubeadm;

public sealed class InitConfigurationTests
{
    public static TheoryData<string, string, int> Cases =>
        new()
        {
            { "v1.20.2", "v1beta2", 1 },
            { "v1.20.2", "v1beta2", 3 },
            { "v1.22.17", "v1beta3", 3 },
            { "v1.26.15", "v1beta3", 3 },
            { "v1.28.0", "v1beta3", 1 },
            { "v1.28.0", "v1beta3", 3 },
            { "v1.31.0", "v1beta4", 1 },
            { "v1.31.0", "v1beta4", 3 },
            { "v1.34.0", "v1beta4", 3 },
            { "v1.35.0", "v1beta4", 3 },
            { "v1.36.0", "v1beta4", 3 },
            { "v1.37.0", "v1beta4", 3 },
            { "v1.38.0", "v1beta4", 3 },
        };

    [Fact]
    public void Text_EachVersion_MatchesTheGoldenFile() =>
        Golden.Match(
            "Kubeadm/init",
            new Abridger().Show(Cases.Select(c => c.Data).Select(c => ($"{c.Item1}.{c.Item3}-masters", Text(c.Item1, c.Item3))))
        );

    [Theory]
    [MemberData(nameof(Cases))]
    public void Text_EachVersion_HasTheFieldsKubeadmReads(string version, string api, int masters)
    {
        var documents = Yaml.ByKind(Text(version, masters));

        var init = documents["InitConfiguration"];
        Assert.Equal($"kubeadm.k8s.io/{api}", Yaml.Value(init, "apiVersion"));
        Assert.Equal("10.0.0.11", Yaml.Value(init, "localAPIEndpoint.advertiseAddress"));
        Assert.Equal("6443", Yaml.Value(init, "localAPIEndpoint.bindPort"));
        Assert.Equal("h1", Yaml.Value(init, "nodeRegistration.name"));
        Assert.Equal(
            version is "v1.20.2" or "v1.22.17" ? "/run/containerd/containerd.sock" : "unix:///run/containerd/containerd.sock",
            Yaml.Value(init, "nodeRegistration.criSocket")
        );

        var cluster = documents["ClusterConfiguration"];
        Assert.Equal($"kubeadm.k8s.io/{api}", Yaml.Value(cluster, "apiVersion"));
        Assert.Equal(version, Yaml.Value(cluster, "kubernetesVersion"));
        Assert.Equal("apiserver.cluster.local:6443", Yaml.Value(cluster, "controlPlaneEndpoint"));
        Assert.Equal("100.64.0.0/10", Yaml.Value(cluster, "networking.podSubnet"));
        Assert.Equal("10.96.0.0/16", Yaml.Value(cluster, "networking.serviceSubnet"));
        Assert.Equal("cluster.local", Yaml.Value(cluster, "networking.dnsDomain"));
        Assert.Equal(
            ["apiserver.cluster.local", "127.0.0.1", "10.103.97.2", .. Enumerable.Range(11, masters).Select(i => $"10.0.0.{i}")],
            Yaml.List(cluster, "apiServer.certSANs")
        );

        Assert.Equal("kubelet.config.k8s.io/v1beta1", Yaml.Value(documents["KubeletConfiguration"], "apiVersion"));
        Assert.Equal("kubeproxy.config.k8s.io/v1alpha1", Yaml.Value(documents["KubeProxyConfiguration"], "apiVersion"));
        Assert.Equal(["10.103.97.2/32"], Yaml.List(documents["KubeProxyConfiguration"], "ipvs.excludeCIDRs"));
        Assert.Equal(4, documents.Count);
    }

    [Theory]
    [InlineData("v1.20.2", "etcd:\n  local:\n    extraArgs:\n      quota-backend-bytes: \"8589934592\"\n")]
    [InlineData("v1.31.0", "etcd:\n  local:\n    extraArgs:\n      - name: quota-backend-bytes\n        value: \"8589934592\"\n")]
    public void Text_QuotaOfEtcd_HasTheFormOfTheVersion(string version, string expected)
    {
        var text = InitConfiguration.Text(
            Samples.Spec(version, 1) with
            {
                EtcdQuotaGiB = 8,
            },
            Samples.Spec(version, 1).Members[0],
            Samples.Package(version).Manifest
        );

        Assert.Contains(expected, text, StringComparison.Ordinal);
        Assert.Equal(4, Yaml.ByKind(text).Count);
        Assert.DoesNotContain("quota", Text(version, 1), StringComparison.Ordinal);
    }

    [Fact]
    public void Text_BeforeV1Beta4_HasExtraArgsAsMap() =>
        Assert.Equal(
            "10.0.0.11",
            Yaml.Value(Yaml.ByKind(Text("v1.30.5", 1))["InitConfiguration"], "nodeRegistration.kubeletExtraArgs.node-ip")
        );

    [Fact]
    public void Text_FromV1Beta4_HasExtraArgsAsList()
    {
        var init = Yaml.ByKind(Text("v1.31.0", 1))["InitConfiguration"];

        var arguments = (YamlSequenceNode)Yaml.At(init, "nodeRegistration.kubeletExtraArgs");

        Assert.Equal(
            ["node-ip=10.0.0.11", "hostname-override=h1"],
            arguments.Select(a => $"{Yaml.Value(a, "name")}={Yaml.Value(a, "value")}")
        );
    }

    [Theory]
    [InlineData(CgroupDriver.Systemd, "systemd")]
    [InlineData(CgroupDriver.Cgroupfs, "cgroupfs")]
    public void Text_EachCgroupDriver_IsGivenToKubelet(CgroupDriver driver, string expected)
    {
        var spec = Samples.Spec() with { CgroupDriver = driver };

        var documents = Yaml.ByKind(InitConfiguration.Text(spec, spec.Members[0], Samples.Package().Manifest));

        Assert.Equal(expected, Yaml.Value(documents["KubeletConfiguration"], "cgroupDriver"));
    }

    [Theory]
    [InlineData("v1.34.0", true, false)]
    [InlineData("v1.35.0", false, false)]
    [InlineData("v1.35.0", true, true)]
    [InlineData("v1.38.0", true, true)]
    public void Text_CgroupV1IsAllowed_TellsKubeletAndKubeadmIfTheVersionAsks(string version, bool allowed, bool expected)
    {
        var spec = Samples.Spec(version) with { AllowsCgroupV1 = allowed };

        var documents = Yaml.ByKind(InitConfiguration.Text(spec, spec.Members[0], Samples.Package(version).Manifest));

        Assert.Equal(expected, Yaml.Has(documents["KubeletConfiguration"], "failCgroupV1"));
        Assert.Equal(
            expected ? ["DirAvailable--var-lib-etcd", "SystemVerification"] : ["DirAvailable--var-lib-etcd"],
            Yaml.List(documents["InitConfiguration"], "nodeRegistration.ignorePreflightErrors")
        );
    }

    // From 1.40 on, the default is another one.
    [Theory]
    [InlineData(KubeProxyMode.Iptables, "iptables")]
    [InlineData(KubeProxyMode.Ipvs, "ipvs")]
    [InlineData(KubeProxyMode.Nftables, "nftables")]
    public void Text_EachModeOfKubeProxy_IsWrittenOut(KubeProxyMode mode, string expected)
    {
        var spec = Samples.Spec("v1.37.0") with { KubeProxyMode = mode };

        var documents = Yaml.ByKind(InitConfiguration.Text(spec, spec.Members[0], Samples.Package("v1.37.0").Manifest));

        Assert.Equal(expected, Yaml.Value(documents["KubeProxyConfiguration"], "mode"));
    }

    [Fact]
    public void Text_ExtraSans_AreOnceInTheCertificatesNames()
    {
        var spec = Samples.Spec() with { ExtraSans = ["panel.example.org", "10.0.0.11", "*.example.org"] };

        var cluster = Yaml.ByKind(InitConfiguration.Text(spec, spec.Members[0], Samples.Package().Manifest))["ClusterConfiguration"];

        Assert.Equal(
            [
                "apiserver.cluster.local",
                "127.0.0.1",
                "10.103.97.2",
                "10.0.0.11",
                "10.0.0.12",
                "10.0.0.13",
                "panel.example.org",
                "*.example.org",
            ],
            Yaml.List(cluster, "apiServer.certSANs")
        );
    }

    // Before, it is an argument of kubeadm, and later versions do not restart etcd during an alarm.
    [Theory]
    [InlineData("v1.21.14", false)]
    [InlineData("v1.22.17", true)]
    [InlineData("v1.24.17", true)]
    [InlineData("v1.25.0", false)]
    public void Text_PatchOfEtcd_IsNamedForMastersOfTheVersionsThatNeedIt(string version, bool expected)
    {
        var spec = Samples.Spec(version);

        string[] texts =
        [
            Text(version, 3),
            JoinConfiguration.Text(spec, spec.Members[1]),
            JoinConfiguration.Text(spec, spec.Workers.First()),
        ];

        Assert.Equal(
            [expected, expected, false],
            texts.Select(t => t.Contains("\npatches:\n  directory: \"/var/lib/clusterpanel/kubeadm/patches\"", StringComparison.Ordinal))
        );
    }

    private static string Text(string version, int masters)
    {
        var spec = Samples.Spec(version, masters);
        return InitConfiguration.Text(spec, spec.Members[0], Samples.Package(version).Manifest);
    }
}
