using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Tests.PodNetworks;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class CalicoRequirementsTests
{
    private static readonly HostFacts Kvm64 = Samples.Facts(1) with { MissingCpuFlags = ["popcnt"] };

    [Theory]
    [InlineData("3.8.2", Verdict.Ok)]
    [InlineData("3.30.7", Verdict.Ok)]
    [InlineData("3.31.0", Verdict.Failed)]
    [InlineData("3.40.1", Verdict.Failed)]
    public void Cpu_WithoutX86V2_FailsFrom331(string version, Verdict expected) =>
        Assert.Equal(expected, Judge(new CpuCheck(), Kvm64, Calico(version)));

    [Fact]
    public void Cpu_NoFlagIsKnownToBeMissing_Passes() =>
        Assert.Equal(Verdict.Ok, Judge(new CpuCheck(), Samples.Facts(1), Calico("3.31.0")));

    [Fact]
    public void Cpu_ClusterCanRunAnOlderCalico_Warns() =>
        Assert.Equal(Verdict.Warning, Judge(new CpuCheck(), Kvm64, Calico("3.31.0"), Samples.Spec()));

    [Theory]
    [InlineData("3.10.0-1160.el7.x86_64", "3.31.0", Verdict.Warning)]
    [InlineData("3.10.0-1160.el7.x86_64", "3.8.2", Verdict.Ok)]
    [InlineData("4.18.0-553.el8_10.x86_64", "3.31.0", Verdict.Ok)]
    public void System_OldKernel_WarnsFrom331(string kernel, string version, Verdict expected) =>
        Assert.Equal(expected, Judge(new OperatingSystemCheck(), Samples.Facts(1) with { Kernel = kernel }, Calico(version)));

    [Theory]
    [InlineData(179, "bird", Verdict.Failed)]
    [InlineData(179, "vxlan", Verdict.Ok)]
    [InlineData(9099, "vxlan", Verdict.Failed)]
    [InlineData(9099, null, Verdict.Ok)]
    public void Ports_Taken_FailOnlyIfTheNetworkListensThere(int port, string? backend, Verdict expected)
    {
        var manifest = backend is null
            ? Manifests.NewFlannel
            : Manifests.OldCalico.Replace("veth_mtu: \"1440\"", $"calico_backend: \"{backend}\"", StringComparison.Ordinal);

        Assert.Contains(port, HostFactsScript.Ports);
        Assert.Equal(expected, Judge(new PortsCheck(), Samples.Facts(1) with { ListeningPorts = [port] }, manifest));
    }

    private static string Calico(string version) => Manifests.OldCalico.Replace("3.8.2", version, StringComparison.Ordinal);

    private static Verdict Judge(PreflightCheck check, HostFacts facts, string manifest, ClusterSpec? existing = null)
    {
        var package = Samples.OtherPackage("v1.34.1", m =>
            m with
            {
                CniTexts = new Dictionary<string, string> { [m.CniManifests[0]] = manifest },
            }
        );
        return check.Judge(new(Samples.Host(1), facts, NodeRole.Worker, package, new ClusterRequest(existing), [])).Verdict;
    }
}
