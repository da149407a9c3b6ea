using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Tests.Shell;
using ClusterPanel.Core.Tests.Steps;
using YamlDotNet.RepresentationModel;

namespace ClusterPanel.Core.Tests.Kubeadm;

public sealed class JoinConfigurationTests
{
    [Fact]
    public void Text_EachVersionAndRole_MatchesTheGoldenFile()
    {
        var texts = VersionTexts.Versions.SelectMany(
            _ => Enum.GetValues<NodeRole>(),
            (version, role) => ($"{version}.{role}", Text(version, role))
        );

        Golden.Match("Kubeadm/join", new Abridger().Show(texts));
    }

    [Theory]
    [InlineData("v1.20.2", "v1beta2")]
    [InlineData("v1.28.0", "v1beta3")]
    [InlineData("v1.31.0", "v1beta4")]
    public void Text_EachVersion_HasTheFieldsKubeadmReads(string version, string api)
    {
        var worker = Yaml.ByKind(Text(version, NodeRole.Worker))["JoinConfiguration"];

        Assert.Equal($"kubeadm.k8s.io/{api}", Yaml.Value(worker, "apiVersion"));
        Assert.Equal("discovery.conf", Yaml.Value(worker, "discovery.file.kubeConfigPath"));
        Assert.Equal("$token", Yaml.Value(worker, "discovery.tlsBootstrapToken"));
        Assert.Equal("h4", Yaml.Value(worker, "nodeRegistration.name"));
        Assert.False(Yaml.Has(worker, "controlPlane"));
    }

    [Theory]
    [InlineData("v1.20.2")]
    [InlineData("v1.31.0")]
    public void Text_Master_NamesItsOwnApiEndpoint(string version)
    {
        var master = Yaml.ByKind(Text(version, NodeRole.ControlPlane))["JoinConfiguration"];

        Assert.Equal("10.0.0.12", Yaml.Value(master, "controlPlane.localAPIEndpoint.advertiseAddress"));
        Assert.Equal("6443", Yaml.Value(master, "controlPlane.localAPIEndpoint.bindPort"));
    }

    [Fact]
    public void Text_BeforeV1Beta4_HasExtraArgsAsMap() =>
        Assert.Equal(
            "10.0.0.14",
            Yaml.Value(Yaml.ByKind(Text("v1.28.0", NodeRole.Worker))["JoinConfiguration"], "nodeRegistration.kubeletExtraArgs.node-ip")
        );

    [Fact]
    public void Text_FromV1Beta4_HasExtraArgsAsList()
    {
        var join = Yaml.ByKind(Text("v1.31.0", NodeRole.Worker))["JoinConfiguration"];

        var arguments = (YamlSequenceNode)Yaml.At(join, "nodeRegistration.kubeletExtraArgs");

        Assert.Equal(
            ["node-ip=10.0.0.14", "hostname-override=h4"],
            arguments.Select(a => $"{Yaml.Value(a, "name")}={Yaml.Value(a, "value")}")
        );
    }

    [Theory]
    [InlineData("v1.34.0", false)]
    [InlineData("v1.35.0", true)]
    public void Text_WorkerOfAClusterThatAllowsCgroupV1_TellsKubeadm(string version, bool expected)
    {
        var spec = Samples.Spec(version) with { AllowsCgroupV1 = true };

        var join = Yaml.ByKind(JoinConfiguration.Text(spec, spec.Workers.First()))["JoinConfiguration"];

        Assert.Equal(expected, Yaml.List(join, "nodeRegistration.ignorePreflightErrors").Contains("SystemVerification"));
    }

    private static string Text(string version, NodeRole role)
    {
        var spec = Samples.Spec(version);
        return JoinConfiguration.Text(spec, spec.Members.First(m => m.Role == role && m.HostName != "h1"));
    }
}
