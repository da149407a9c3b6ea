using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class ReturnedHostFindingsTests
{
    private const string IsBack = "h6 was removed without being cleaned, and is reachable again.";
    private const string RunsApi = " It still runs an API server, which can serve outdated data.";
    private const string Holds = " It holds the cluster's address 10.0.0.101, so clients can reach it instead of the cluster.";

    [Theory]
    [InlineData("address 10.0.0.16", HealthLevel.Healthy, "", Remedy.Clean)]
    [InlineData("unit floating-ip", HealthLevel.Healthy, " It can take a floating IP at any time.", Remedy.SwitchOffFloatingIps)]
    [InlineData("api-server runs", HealthLevel.Degraded, RunsApi, Remedy.Clean)]
    [InlineData("unit gateway-ip\naddress 10.0.0.101", HealthLevel.Degraded, Holds, Remedy.SwitchOffFloatingIps)]
    [InlineData("owner a-panel another-cluster\napi-server runs\nunit floating-ip", HealthLevel.Healthy, "", Remedy.Clean)]
    public void Judge_OldMasterIsBack_DegradesWhileClientsCanReachIt(string answer, HealthLevel level, string why, Remedy remedy)
    {
        var cluster = new JudgedCluster();
        var old = Samples.Member(6, NodeRole.ControlPlane);
        cluster.Cluster.Spec = cluster.Cluster.Spec with { NotCleaned = [old], GatewayIp = Samples.GatewayIp };
        var returned = ReturnedHost.Parse(cluster.Cluster, old, FakeSessions.Ok(answer));

        cluster.Hosts(h => h with { ReachableNotCleaned = [old.HostId], Returned = [returned], GatewayIpHolders = [cluster[4]] });

        Assert.Equal(remedy, cluster.Is(level, IsBack + why)!.Remedy);
    }
}
