using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;
using static ClusterPanel.Tests.Fakes.FakeImageStore;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class InstalledFindingsTests
{
    private readonly JudgedCluster _cluster = new();

    [Theory]
    [InlineData(4, "shares-gateway-ip 10.0.0.101", "A unit there shares the gateway IP 10.0.0.101")]
    [InlineData(4, "has-image 1111 shop:1", "are not in the record: docker.io/library/shop:1.")]
    [InlineData(
        2,
        "server-has --encryption-provider-config=/etc/kubernetes/clusterpanel/encrypt-secrets.yaml",
        "the encryption of the API"
    )]
    public void Judge_NodeHasWhatTheRecordLacks_LeadsToItsRepair(int host, string line, string text)
    {
        Have((host, line));

        var finding = Assert.Single(Judge());

        Assert.Equal((HealthLevel.Degraded, Remedy.Repair, _cluster[host].HostId), (finding.Level, finding.Remedy, finding.HostId));
        Assert.Contains(text, finding.Text.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Registries", "22 9", true)]
    [InlineData("Proxy", "22 9", true)]
    [InlineData("Registries", "11 9", false)]
    [InlineData("Registries", "4294967295 0", false)]
    public void Judge_NodeHasAnotherLoginThanMost_LeadsToItsRepair(string setting, string checksum, bool isOdd)
    {
        Have((1, $"pulls-with {setting} {checksum}"), (4, $"pulls-with {setting} 11 9"), (5, $"pulls-with {setting} 11 9"));

        Assert.Equal(isOdd ? [(Remedy.Repair, _cluster[1].HostId)] : [], Judge().Select(f => (f.Remedy, f.HostId!.Value)));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("clusterpanel:admins:20260101000000", true)]
    [InlineData("clusterpanel:admins:20270101000000", false)]
    public void Judge_MasterHasMissedARevocation_LeadsToItsRepair(string group, bool isOdd)
    {
        const string Master = "server-has --manifest=yes\nadmin-group";
        Have(
            (1, $"{Master} clusterpanel:admins:20270101000000"),
            (2, $"{Master} {group}"),
            (4, "admin-group clusterpanel:admins:20990101000000")
        );

        Assert.Equal(isOdd ? [(Remedy.Repair, _cluster[2].HostId)] : [], Judge().Select(f => (f.Remedy, f.HostId!.Value)));
    }

    [Theory]
    [InlineData("0123456789abcdef", HealthLevel.Degraded, Remedy.Repair)]
    [InlineData("lost", HealthLevel.Degraded, Remedy.Repair)]
    [InlineData("open", HealthLevel.Healthy, Remedy.RestrictFirewalls)]
    public void Judge_FirewallDoesNotListTheMembers_LeadsToItsRemedy(string list, HealthLevel level, Remedy remedy)
    {
        Have((4, $"firewall-members {list}"), (5, $"firewall-members {FirewallMembers.Checksum(_cluster.Cluster.Spec.Members)}"));

        var finding = Assert.Single(Judge());

        Assert.Equal((level, remedy), (finding.Level, finding.Remedy));
        Assert.DoesNotContain("h5", finding.Text.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--manifest=yes", true)]
    [InlineData("--encryption-provider-config=/etc/own.yaml", false)]
    public void Judge_ApiServerEncryptsNoSecrets_IsANoteWithARemedy(string flag, bool isNoted)
    {
        Have((1, $"server-has {flag}"));

        var notes = UpkeepFindings.OfSecrets(_cluster.Cluster.Spec, _cluster.View);

        Assert.Equal(isNoted ? [(HealthLevel.Healthy, Remedy.Harden)] : [], notes.Select(f => (f.Level, f.Remedy!.Value)));
    }

    [Fact]
    public void Judge_OwnerHasTheFlagsOfAGuide_IsNoFinding()
    {
        Have((1, $"server-has --profiling=false\nserver-has --tls-cipher-suites={Core.Kubeadm.HardenedSettings.CipherList}"));

        Assert.Empty(Judge());
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public void Judge_NodeLacksAnImage_IsAFindingIfAnotherHasIt(bool isElsewhere, int findings)
    {
        var image = Image("shop:1");
        _cluster.Cluster.Spec = _cluster.Cluster.Spec with { Images = [image] };

        Have((4, ""), (5, isElsewhere ? $"has-image {image.Piece} {image.Name}" : ""));

        Assert.Equal(findings, Judge().Count);
    }

    [Fact]
    public void Judge_ChangeCanBeResumed_LeadsThereInstead()
    {
        _cluster.Run(DeploymentKind.ChangeGatewayIp, new InstallFloatingIp(SharedIp.Gateway), 4);
        _cluster.End(DeploymentStatus.Canceled);
        _cluster.Pass(60);

        Have((4, "shares-gateway-ip 10.0.0.101"));

        Assert.DoesNotContain(Judge(), finding => finding.Remedy == Remedy.Repair);
    }

    [Fact]
    public void Parse_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["installed yes\nhas-image 1111 shop:1\nshares-gateway-ip 10.0.0.101\nserver-has --profiling=false\n"], answer =>
            HostAnswer.Read("h1", "it", answer, text =>
            {
                var node = InstalledOnNode.Parse(_cluster.Cluster.Spec, _cluster[1], HostAnswer.Lines(text));
                return new
                {
                    Images = node?.Images.Select(image => image.Name).ToList(),
                    Addresses = node?.Shares.Values.ToList(),
                    Differs = node?.HasOtherFlags(_cluster.Cluster.Spec),
                };
            })
        );

    private IReadOnlyList<HealthFinding> Judge() => _cluster.Judge().Findings;

    private void Have(params (int Host, string Lines)[] nodes)
    {
        var spec = _cluster.Cluster.Spec;
        var installed = nodes.Select(n => InstalledOnNode.Parse(spec, _cluster[n.Host], HostAnswer.Lines($"installed yes\n{n.Lines}"))!);
        _cluster.Hosts(health => health with { Installed = [.. installed.Select(n => n with { SeenAt = _cluster.Now })] });
    }
}
