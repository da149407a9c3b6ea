using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Infrastructure.Clusters;
using ClusterPanel.Infrastructure.Tests.Ssh;
using Microsoft.Extensions.Logging.Abstractions;

namespace ClusterPanel.Infrastructure.Tests.Clusters;

/// <summary>A real sshd that forbids forwarding, and a real curl behind it.</summary>
[Collection(SshTests.Name)]
public sealed class RequestsFromHostTests(SshLab lab)
{
    private const string Name = "apiserver.cluster.local";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Read_ServerForbidsForwarding_ReturnsTheNodesAndLeavesNothing()
    {
        using var authority = new TestAuthority();
        await using var api = await FakeApiServer.StartAsync(authority, Name, Token);
        api.Nodes = """{"kind":"NodeList","apiVersion":"v1","metadata":{},"items":[{"metadata":{"name":"w1"}}]}""";

        var state = await ReadAsync(api, authority);

        Assert.Equal("w1", Assert.Single(state.Nodes).Name);
        Assert.Contains("CN=kubernetes-admin", api.Client, StringComparison.Ordinal);
        Assert.Empty(Directory.GetDirectories("/run", "clusterpanel.*"));
    }

    [Fact]
    public async Task Read_ServerForbidsForwardingAndTheCaDiffers_SendsNoRequest()
    {
        using var authority = new TestAuthority();
        using var other = new TestAuthority();
        await using var api = await FakeApiServer.StartAsync(other, Name, Token);

        var e = await Assert.ThrowsAsync<HostUnreachableException>(() => ReadAsync(api, authority));

        Assert.Contains("presents a certificate that is not this cluster's", e.Message, StringComparison.Ordinal);
        Assert.Equal(0, api.Requests);
    }

    [Fact]
    public void Script_OfARequest_MatchesItsGoldenFile()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, $"https://{Name}:6443/api/v1/nodes?limit=500");

        Golden.Match("Infrastructure/api-request", RequestsFromHost.Script(request, "10.0.0.11"));
    }

    private async Task<ClusterState> ReadAsync(FakeApiServer api, TestAuthority authority)
    {
        lab.Require();
        Assert.SkipUnless(File.Exists("/usr/bin/curl"), "needs curl");
        using var server = await lab.StartServerAsync("AllowTcpForwarding no");
        using var sessions = lab.Sessions();
        var host = server.Host(lab.RootByKey(), lab.HostKey());
        var cluster = new Cluster
        {
            Name = "c1",
            Spec = new ClusterSpec
            {
                Name = "c1",
                PackageId = Guid.NewGuid(),
                Version = new KubernetesVersion(1, 20, 2),
                CniManifest = "conf/net/cni.yaml",
                ApiServerPort = api.Port,
                Members = [new ClusterMember(host.Id, host.Name, host.Name, host.Address, NodeRole.ControlPlane)],
            },
        };
        var clusters = new FakeClusterStore();
        clusters.Kubeconfigs[cluster.Id] = AdminKubeconfig.Read(authority.Kubeconfig());
        await using var reader = new ClusterApi(
            clusters,
            new FakeHostStore(host),
            lab.Credentials,
            sessions,
            new ClusterViews(),
            TimeProvider.System,
            NullLogger<ClusterApi>.Instance
        );
        return await reader.ReadAsync(cluster, Token);
    }
}
