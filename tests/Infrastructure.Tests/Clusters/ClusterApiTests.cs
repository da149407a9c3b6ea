using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Infrastructure.Tests.Clusters;

/// <summary>What the panel reads from an API server, and changes there.</summary>
public sealed class ClusterApiTests : IDisposable
{
    private readonly ClusterApiBench _bench = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _bench.Dispose();

    [Fact]
    public async Task ReadWorkloads_PodNetworkFailsOnANode_NamesOnlyMembers()
    {
        await using var server = await _bench.StartAsync("m1");
        await using var reader = _bench.Reader();
        Assert.Null(await reader.ReadWorkloadsAsync(_bench.Cluster, Token));
        server.Lists["deployments"] = """{"spec":{"replicas":2},"status":{}}""";
        server.Lists["daemonsets"] = """
            {"metadata":{"name":"kube-proxy","namespace":"kube-system"},"status":{"desiredNumberScheduled":3,"numberReady":3}},
            {"metadata":{"name":"logs","namespace":"kube-system"},"status":{"desiredNumberScheduled":3,"numberReady":0}},
            {"metadata":{"name":"any","namespace":"own"},"status":{"desiredNumberScheduled":3,"numberReady":1},"spec":
              {"selector":{"matchLabels":{"app":"any"}},"template":{"spec":{"volumes":[{"hostPath":{"path":"/etc/cni/net.d"}}]}}}}
            """;
        server.Lists["pods"] = """
            {"spec":{"nodeName":"m1"},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
            {"spec":{"nodeName":"m2"},"status":{"conditions":[{"type":"Ready","status":"False"}]}},
            {"spec":{"nodeName":"stranger"}}
            """;

        var workloads = await reader.ReadWorkloadsAsync(_bench.Cluster, Token);

        Assert.Equal(
            ["Dns 0/2 ", "PodNetwork 1/3 m2", "KubeProxy 3/3 "],
            workloads!.Select(w => $"{w.Kind} {w.Ready}/{w.Wanted} {string.Join(',', w.FailingNodes)}")
        );
    }

    [Fact]
    public async Task Read_NodeUnderPressure_HasTheConditionsThatAreTrue()
    {
        await using var server = await _bench.StartAsync("m1");
        server.Nodes = """
            {"items":[{"metadata":{"name":"m1"},"status":{"conditions":[{"type":"MemoryPressure","status":"Unknown"},
            {"type":"DiskPressure","status":"True"},{"type":"PIDPressure","status":"True"},{"type":"Ready","status":"True"}]}}]}
            """;
        await using var reader = _bench.Reader();

        var state = await reader.ReadAsync(_bench.Cluster, Token);

        Assert.Equal(NodeTroubles.DiskPressure | NodeTroubles.PidPressure, state.Nodes[0].Troubles);
    }

    [Fact]
    public async Task Read_ProbeHasFoundItsMasterDead_DoesNotWaitForIt()
    {
        await using var first = await _bench.StartAsync("m1");
        await using var second = await _bench.StartAsync("m2");
        await using var reader = _bench.Reader();
        await reader.ReadAsync(_bench.Cluster, Token);

        _bench.Views.Set(_bench.Cluster.Id, v => v with { Probes = [new(_bench.Cluster.Spec.Members[0], ApiServerState.Silent, default)] });

        Assert.Equal("m2", (await reader.ReadAsync(_bench.Cluster, Token)).Through);
    }

    [Fact]
    public async Task Read_Nodes_ReturnsThemInThePanelsTerms()
    {
        const string Worker =
            """{"metadata":{"name":"w1","labels":{}},"spec":{"unschedulable":true},"status":{"conditions":"""
            + """[{"type":"MemoryPressure","status":"False"},{"type":"Ready","status":"Unknown"}],"addresses":[],"nodeInfo":"""
            + """{"kubeletVersion":"v1.20.1"}}}""";
        const string Master =
            """{"metadata":{"name":"m1","labels":{"node-role.kubernetes.io/control-plane":""}},"spec":{},"status":{"conditions":"""
            + """[{"type":"Ready","status":"True","lastTransitionTime":"2024-05-06T07:08:09Z"}],"addresses":"""
            + """[{"type":"Hostname","address":"m1"},{"type":"InternalIP","address":"127.0.0.1"}],"nodeInfo":"""
            + """{"kubeletVersion":"v1.20.2"}}}""";
        const string OldMaster =
            """{"metadata":{"name":"m2","labels":{"node-role.kubernetes.io/master":""}},"spec":{},"status":{"conditions":"""
            + """[{"type":"Ready","status":"False"}]}}""";
        await using var server = await _bench.StartAsync("m1");
        server.Nodes = $$"""
            {"kind":"NodeList","apiVersion":"v1","metadata":{},"items":[
            {{Worker}},
            {{Master}},
            {{OldMaster}}]}
            """;
        await using var reader = _bench.Reader();

        var state = await reader.ReadAsync(_bench.Cluster, Token);

        Assert.Equal("m1", state.Through);
        Assert.Equal(_bench.Time.GetUtcNow(), state.ReadAt);
        Assert.Equal(
            [
                new NodeState(
                    "m1",
                    NodeRole.ControlPlane,
                    true,
                    "v1.20.2",
                    "127.0.0.1",
                    new DateTimeOffset(2024, 5, 6, 7, 8, 9, TimeSpan.Zero),
                    true
                )
                {
                    Roles = "control-plane",
                },
                new NodeState("m2", NodeRole.ControlPlane, false, "", "", null, true) { Roles = "master" },
                new NodeState("w1", NodeRole.Worker, null, "v1.20.1", "", null, false),
            ],
            state.Nodes
        );
        Assert.Equal("CN=kubernetes-admin, O=system:masters", string.Join(", ", server.Client!.Split(", ").Order(StringComparer.Ordinal)));
        Assert.Equal(["m1 127.0.0.1:6443"], _bench.Sessions.Forwards);
    }

    [Fact]
    public async Task Read_MemberRegistersItsPasswordAsANode_IsShownWithoutIt()
    {
        await using var server = await _bench.StartAsync("m1");
        server.Nodes = """
            {"kind":"NodeList","apiVersion":"v1","metadata":{},"items":[
            {"metadata":{"name":"PASSWORD"},"status":{"addresses":[{"type":"InternalIP","address":"PASSWORD"}],
            "nodeInfo":{"kubeletVersion":"v1.20.2+PASSWORD"}}},
            {"metadata":{"name":"m2"}}]}
            """.Replace("PASSWORD", FakeCredentialStore.Password, StringComparison.Ordinal);
        await using var reader = _bench.Reader();

        var state = await reader.ReadAsync(_bench.Cluster, Token);

        Assert.Equal(
            [("m2", "", ""), ("[redacted]", "[redacted]", "v1.20.2+[redacted]")],
            state.Nodes.Select(n => (n.Name, n.Address, n.Version))
        );
    }

    [Theory]
    [InlineData(true, """{"spec":{"unschedulable":null}}""")]
    [InlineData(false, """{"metadata":{"annotations":{"clusterpanel-cordoned":null}},"spec":{"unschedulable":true}}""")]
    public async Task SetSchedulable_NodeOfAStoppedMaintenance_StaysAsTheUserWants(bool schedulable, string patch)
    {
        await using var server = await _bench.StartAsync("m1");
        await using var reader = _bench.Reader();

        await reader.SetSchedulableAsync(_bench.Cluster, "w1", schedulable, Token);

        Assert.Equal(patch, server.Patch);
    }

    [Fact]
    public async Task Read_NodeWithSeveralRoles_HasThemAsInKubectl()
    {
        await using var server = await _bench.StartAsync("m1");
        server.Nodes = Labeled(
            """{"node-role.kubernetes.io/master":"","node-role.kubernetes.io/control-plane":"","kubernetes.io/role":"PASSWORD"}"""
        );
        await using var reader = _bench.Reader();

        Assert.Equal("control-plane,master,[redacted]", Assert.Single((await reader.ReadAsync(_bench.Cluster, Token)).Nodes).Roles);
    }

    [Fact]
    public async Task ReadLabels_LabelsAndTaints_AreThoseOfKubectlWithoutSecrets()
    {
        await using var server = await _bench.StartAsync("m1");
        server.Nodes = Labeled("""{"disk":"ssd","gpu":"","own":"PASSWORD"}""");
        await using var reader = _bench.Reader();

        var labels = await reader.ReadLabelsAsync(_bench.Cluster, Token);

        Assert.Equal(["disk=ssd", "gpu=", "own=[redacted]", "a=b:NoSchedule", "c:NoExecute"], Assert.Single(labels).Value);
    }

    [Fact]
    public async Task ReadLabels_NamesOfNodesAreSecrets_AreShownWithoutThem()
    {
        await using var server = await _bench.StartAsync("m1");
        server.Nodes = """
            {"kind":"NodeList","apiVersion":"v1","metadata":{},"items":[
            {"metadata":{"name":"PASSWORD"}},{"metadata":{"name":"abcdef.0123456789abcdef"}},{"metadata":{"name":"m2"}}]}
            """.Replace("PASSWORD", FakeCredentialStore.Password, StringComparison.Ordinal);
        await using var reader = _bench.Reader();

        var labels = await reader.ReadLabelsAsync(_bench.Cluster, Token);

        Assert.Equal(["[redacted]", "m2"], labels.Keys);
    }

    // Blazor ends a page whose siblings have the same key.
    [Fact]
    public async Task Read_OneNameTwice_IsOneNode()
    {
        await using var server = await _bench.StartAsync("m1");
        server.Nodes =
            """{"kind":"NodeList","apiVersion":"v1","metadata":{},"items":[{"metadata":{"name":"m2"}},{"metadata":{"name":"m2"}}]}""";
        await using var reader = _bench.Reader();

        Assert.Single((await reader.ReadAsync(_bench.Cluster, Token)).Nodes);
    }

    [Theory]
    [InlineData("""{"items":null}""", "")]
    [InlineData(
        """{"items":[{"metadata":{"name":"w1\u0007"}}]}""",
        "m1: The list of nodes of m1 cannot be read: a node's name has control characters."
    )]
    [InlineData("""{"items":[{"metadata":3}]}""", "m1: its API server's response is not valid JSON.")]
    public async Task Read_InvalidResponse_IsEmptyOrNamesTheMaster(string nodes, string expected)
    {
        await using var server = await _bench.StartAsync("m1");
        server.Nodes = nodes;
        await using var reader = _bench.Reader();

        var said = "";
        try
        {
            Assert.Empty((await reader.ReadAsync(_bench.Cluster, Token)).Nodes);
        }
        catch (HostUnreachableException e)
        {
            said = e.Message;
        }

        Assert.Contains(expected, said, StringComparison.Ordinal);
        Assert.Equal(expected.Length == 0, said.Length == 0);
    }

    private static string Labeled(string labels) =>
        $$$"""
            {"kind":"NodeList","apiVersion":"v1","metadata":{},"items":[{"metadata":{"name":"m1","labels":{{{labels}}}},
            "spec":{"taints":[{"key":"a","value":"b","effect":"NoSchedule"},{"key":"c","effect":"NoExecute"}]}}]}
            """.Replace("PASSWORD", FakeCredentialStore.Password, StringComparison.Ordinal);
}
