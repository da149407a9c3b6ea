using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class FloatingIpFindingsTests
{
    private readonly JudgedCluster _cluster = new();

    public FloatingIpFindingsTests() => _cluster.Cluster.Spec = _cluster.Cluster.Spec with { FloatingIp = Samples.FloatingIp };

    [Theory]
    [InlineData("", "No master holds the floating IP 10.0.0.100, so clients that use it cannot reach the API. Nodes are not affected.")]
    [InlineData(
        "h1 h3",
        "Several masters hold the floating IP 10.0.0.100: h1, h3. Check that they receive each other's VRRP packets (IP protocol 112)."
    )]
    public void Judge_NotOneHolder_IsAFindingOnceItHasLasted(string holders, string finding)
    {
        Hold(holders);
        _cluster.Is(HealthLevel.Healthy);

        _cluster.Pass(10);
        _cluster.Is(HealthLevel.Degraded, finding);

        Hold("h2");
        _cluster.Is(HealthLevel.Healthy);
    }

    [Fact]
    public void Judge_ADeploymentChangesTheAddress_IsNoFinding()
    {
        _cluster.Run(DeploymentKind.ChangeFloatingIp, new RemoveFloatingIp(SharedIp.Api), 1);
        _cluster.Is(HealthLevel.Healthy);

        _cluster.Pass(60);

        _cluster.Is(HealthLevel.Healthy);
    }

    [Theory]
    [InlineData("floating-ip peers 10.0.0.12 10.0.0.13 ", false)]
    [InlineData("floating-ip peers  ", true)]
    public void ParseNode_Peers_DriftIfAMasterIsMissing(string line, bool drifts)
    {
        var spec = _cluster.Cluster.Spec;

        var drift = HostsHealthScript.ParseNode(spec, spec.Members[0], line).DriftWithList(spec, [.. spec.ControlPlane]);

        Assert.Equal(drifts, drift.What.Any(w => w.Code == FloatingIpMessages.PeersDiffer("").Code));
    }

    [Theory]
    [InlineData(
        "",
        "No node holds the gateway IP 10.0.0.101, so clients that use it cannot reach your applications. "
            + "One of these needs a running pod of traefik: h4, h5."
    )]
    [InlineData(
        "h4 h5",
        "Several nodes hold the gateway IP 10.0.0.101: h4, h5. " + "Check that they receive each other's VRRP packets (IP protocol 112)."
    )]
    public void Judge_NotOneHolderOfTheGatewayIp_IsAFindingOnceItHasLasted(string holders, string finding)
    {
        _cluster.Cluster.Spec = _cluster.Cluster.Spec with { FloatingIp = null, GatewayIp = Samples.GatewayIp };
        HoldGatewayIp(holders);
        _cluster.Is(HealthLevel.Healthy);

        _cluster.Pass(10);
        _cluster.Is(HealthLevel.Degraded, finding);

        HoldGatewayIp("h5");
        _cluster.Is(HealthLevel.Healthy);
    }

    // The lines of h1 to h3, with | between them.
    [Theory]
    [InlineData("holds floating-ip\nanswers-floating-ip 02:00:00:00:00:09 10.0.0.15||", "h5 (02:00:00:00:00:09)")]
    [InlineData("holds floating-ip\nanswers-floating-ip 02:00:00:00:00:09 10.0.0.77||", "10.0.0.77 (02:00:00:00:00:09)")]
    [InlineData("|answers-floating-ip 02:00:00:00:00:09 |", "02:00:00:00:00:09")]
    [InlineData("holds floating-ip|answers-floating-ip 02:00:00:00:00:01|answers-floating-ip 02:00:00:00:00:01", null)]
    [InlineData("holds floating-ip\nanswers-floating-ip 02:00:00:00:00:02|holds floating-ip|", null)]
    [InlineData("answers-floating-ip 02:00:00:00:00:03|answers-floating-ip 02:00:00:00:00:03", null)]
    [InlineData("holds floating-ip\nanswers-floating-ip <b>||", null)]
    public void Judge_MachineAnswersThatDoesNotShareTheAddress_IsNamedOnceItHasLasted(string answers, string? name)
    {
        var spec = _cluster.Cluster.Spec;
        var readings = answers.Split('|').Select((lines, i) => HostsHealthScript.ParseNode(spec, spec.Members[i], lines));
        Hold("h1");
        _cluster.Hosts(h => h with { Strangers = AddressAnswers.FindStrangers(spec, [.. readings]) });
        _cluster.Is(HealthLevel.Healthy);

        _cluster.Pass(30);

        string[] findings = name is null ? [] : [FloatingIpMessages.StrangerAnswers(SharedIp.Api.Text, Samples.FloatingIp, name).English];
        _cluster.Is(name is null ? HealthLevel.Healthy : HealthLevel.Degraded, findings);
    }

    private void HoldGatewayIp(string holders) =>
        _cluster.View = _cluster.View with
        {
            Health = _cluster.View.Health! with
            {
                GatewayIpHolders = [.. _cluster.Cluster.Spec.Members.IntersectBy(holders.Split(' '), m => m.NodeName)],
            },
        };

    private void Hold(string holders) =>
        _cluster.View = _cluster.View with
        {
            Probes = [.. _cluster.View.Probes.Select(p => p with { HoldsFloatingIp = holders.Split(' ').Contains(p.Master.NodeName) })],
        };
}
