using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Tests.Fakes;
using ClusterPanel.Core.Tests.Networking;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class VerifyNodeTests : IAsyncDisposable
{
    private readonly FakeDns _dns = new("10.96.0.1");
    private readonly StepBench _worker = new StepBench("verify-node", "h4", Simulated)
        .On("h1", "api-ready", "")
        .On("h4", "vip-ready", "")
        .On("h4", "record", "there")
        .On("h4", "machine", "abc")
        .On("h4", "read-record", MachineSnapshot.Printed(MachineSnapshot.Of("abc")))
        .On("h1", "node", "True 10:00:00", "True 10:00:10");
    private readonly StepBench _master = new StepBench("verify-node", "h2", Simulated)
        .On("h2", "connections", "")
        .On("h2", "logs", "right\n")
        .On("h2", "record", "there")
        .On("h2", "machine", "abc")
        .On("h2", "read-record", MachineSnapshot.Printed(MachineSnapshot.Of("abc")))
        .On("h2", "etcd", "right\n")
        .On("h2", "node", "True 10:00:00", "True 10:00:10");

    public VerifyNodeTests()
    {
        _worker.Sessions.OnForward = (_, _, _) => new TimelessForward(_dns.Port);
        _master.Sessions.OnForward = _worker.Sessions.OnForward;
    }

    // Its hosts ask the DNS themselves, as in earlier plans. TrialPodTests has the pod of other clusters.
    private static ClusterSpec Simulated(ClusterSpec spec) => spec with { IsSimulator = true };

    private static StepBench WorkerOfOwnNetwork() =>
        new StepBench("verify-node", "h4", spec => Simulated(spec) with { CniManifest = ClusterSpec.OwnNetwork })
            .On("h1", "api-ready", "")
            .On("h4", "vip-ready", "")
            .On("h4", "record", "there")
            .On("h4", "machine", "abc")
            .On("h4", "read-record", MachineSnapshot.Printed(MachineSnapshot.Of("abc")));

    public ValueTask DisposeAsync() => _dns.DisposeAsync();

    [Fact]
    public void RunAsync_LeaseOfAWorkerIsNotRenewedYet_ChecksTheRestInTheMeantime()
    {
        _worker.Run();

        Assert.Equal(["h1 api-ready", "h1 node", "h4 vip-ready", "h4 record", "h4 machine", "h4 read-record", "h1 node"], _worker.Did);
        Assert.Equal("abc\n", MachineSnapshot.Read(_worker.Clusters.Records[(Samples.HostId(4), "abc")])["before/machine"]);
    }

    [Fact]
    public void RunAsync_HostReportsAnotherOriginalState_OnlyAddsWhatIsNew()
    {
        _worker.Clusters.Records[(Samples.HostId(4), "abc")] = MachineSnapshot.Of("abc");
        var later = MachineSnapshot.With(("before/machine", "changed\n"), ("before/kept", "/usr/bin/kubeadm\n"));

        _worker.On("h4", "read-record", MachineSnapshot.Printed(later)).Run();

        var stored = MachineSnapshot.Read(_worker.Clusters.Records[(Samples.HostId(4), "abc")]);
        Assert.Equal(("abc\n", "/usr/bin/kubeadm\n"), (stored["before/machine"], stored["before/kept"]));
    }

    [Theory]
    [InlineData("Error from server (NotFound): leases.coordination.k8s.io \"h4\" not found", 3)]
    [InlineData("The connection to the server apiserver.cluster.local:6443 was refused", 4)]
    public void RunAsync_FirstReadFails_NeedsNoRenewalOnlyIfTheLeaseWasMissing(string error, int reads)
    {
        var first = FakeSessions.Ok("True 10:00:00");

        _worker.On("h1", "node", FakeSessions.Result(1, "", error), first, first, FakeSessions.Ok("True 10:00:10")).Run();

        Assert.Equal(reads, _worker.Did.Count(d => d == "h1 node"));
    }

    [Fact]
    public void RunAsync_PlanOfAVersionThatDidNotReadTheMachineId_KeepsTheRecord()
    {
        _worker.Without("machine").Run();

        Assert.Equal(["h1 api-ready", "h1 node", "h4 vip-ready", "h1 node"], _worker.Did);
        Assert.Empty(_worker.Clusters.Records);
    }

    [Fact]
    public void RunAsync_HostHasLostItsRecord_GetsThePanelsCopy()
    {
        _worker.Clusters.Records[(Samples.HostId(4), "abc")] = MachineSnapshot.Of("abc");

        _worker.On("h4", "record", "missing").Run();

        Assert.Equal(["h4 restore-record"], _worker.Changes);
        Assert.Equal(MachineSnapshot.Of("abc"), _worker.Clusters.Records[(Samples.HostId(4), "abc")]);
    }

    [Fact]
    public void RunAsync_Master_QueriesItsOwnApiAndChecksForOldConnections()
    {
        _master.Run();

        Assert.Equal(
            ["h2 etcd", "h2 node", "h2 connections", "h2 logs", "h2 record", "h2 machine", "h2 read-record", "h2 node"],
            _master.Did
        );
    }

    [Fact]
    public void RunAsync_ApiServerIsNotAllowedToReadLogs_CreatesTheBindingOnce()
    {
        _master.On("h2", "logs", "forbidden\n", "forbidden\n", "right\n").Run();

        Assert.Equal(["h2 allow-logs"], _master.Changes);
    }

    [Fact]
    public void RunAsync_LogsCannotBeRead_FailsAfterTwoMinutesWithTheReason()
    {
        var e = _master.On("h2", "logs", "Error from server: dial tcp 10.0.0.12:10250: i/o timeout\n").Takes("h2", "logs", 2).RunFails();

        Assert.StartsWith("Error from server: dial tcp 10.0.0.12:10250: i/o timeout. Likely cause: ", Assert.Single(e.LastLines));
        Assert.InRange(_master.Seconds, 120, 132);
    }

    [Fact]
    public void RunAsync_PlanOfAVersionThatDidNotReadLogs_Succeeds()
    {
        _master.Without("logs").Without("allow-logs").Run();

        Assert.DoesNotContain("h2 logs", _master.Did);
    }

    [Fact]
    public void RunAsync_KubeletRejectedEtcd_RestartsKubelet()
    {
        _master.On("h2", "etcd", "refused\n", "its etcd does not respond\n", "right\n").Run();

        Assert.Equal(["h2 restart-kubelet"], _master.Changes);
    }

    [Fact]
    public void RunAsync_EtcdDoesNotRespond_FailsAfterThreeMinutes()
    {
        var e = _master.On("h2", "etcd", "its etcd does not respond\n").Takes("h2", "etcd", 1).RunFails();

        Assert.StartsWith("its etcd does not respond. Likely cause: ", Assert.Single(e.LastLines), StringComparison.Ordinal);
        Assert.InRange(_master.Seconds, 180, 182);
    }

    [Fact]
    public void RunAsync_LeaseIsNotRenewed_FailsAfterFiveMinutes()
    {
        var e = _worker.On("h1", "node", "True 10:00:00").Takes("h1", "node", 0.5).RunFails();

        Assert.StartsWith(
            "its Lease was last renewed at 10:00:00, before this step. Likely cause: ",
            Assert.Single(e.LastLines),
            StringComparison.Ordinal
        );
        Assert.InRange(_worker.Seconds, 300, 302);
    }

    [Fact]
    public void RunAsync_OperatorsNetworkIsMissing_SucceedsWithoutReadyAndDns()
    {
        var worker = WorkerOfOwnNetwork().On("h1", "node", "False 10:00:00", "False 10:00:10").On("h1", "own-network", "missing\n");

        worker.Run();

        Assert.Contains("h4 vip-ready", worker.Did);
        Assert.Contains("The cluster has no pod network yet. h4 becomes Ready after you install one.", worker.Store.LogTexts);
    }

    [Theory]
    [InlineData("there")]
    [InlineData("PLEG is not healthy")]
    public void RunAsync_NotReadyForAnotherReasonThanTheOperatorsNetwork_Fails(string look)
    {
        var e = WorkerOfOwnNetwork()
            .On("h1", "node", "False 10:00:00", "False 10:00:10")
            .Takes("h1", "node", 2)
            .On("h1", "own-network", look)
            .RunFails();

        Assert.StartsWith("its Ready condition is False. Likely cause: ", Assert.Single(e.LastLines), StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_OperatorsNetworkExists_ChecksDnsToo()
    {
        var worker = WorkerOfOwnNetwork().On("h1", "node", "True 10:00:00", "True 10:00:10");
        worker.Sessions.OnForward = (_, _, _) => throw new HostUnreachableException("h4", "no DNS here");

        Assert.Contains("no DNS here", worker.RunFails().Message);
    }

    [Fact]
    public void RunAsync_NodeIsNotReady_Fails()
    {
        var e = _worker.On("h1", "node", "False 10:00:00", "False 10:00:10").Takes("h1", "node", 2).RunFails();

        Assert.StartsWith("its Ready condition is False. Likely cause: ", Assert.Single(e.LastLines), StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_MasterPrintsALongStateOfTheNode_FailsAndNamesTheMaster()
    {
        _worker.On("h1", "node", new string('x', 100_000) + " 10:00:00");

        Assert.Equal(
            "The node's state of h1 cannot be read: the Ready condition has more than 64 characters.",
            Assert.Throws<HostAnswerException>(_worker.Run).Message
        );
    }

    [Fact]
    public void RunAsync_MasterStillUsesAnotherApiServer_Fails()
    {
        var e = _master.On("h2", "connections", FakeSessions.Result(1, "still connected: 1 10.0.0.11:6443;\n", "")).RunFails();

        Assert.StartsWith("still connected: 1 10.0.0.11:6443;. Likely cause: ", Assert.Single(e.LastLines), StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_NodeHasNoLease_DoesNotShowKubectlsDump()
    {
        const string Error = """
            Error from server (NotFound): leases.coordination.k8s.io "h4" not found
            error executing jsonpath "{.items[1].spec.renewTime}": Error executing template: array index out of bounds
            map[string]interface {}{"apiVersion":"v1"}
            """;

        var e = _worker.On("h1", "node", FakeSessions.Result(1, "", Error)).RunFails();

        Assert.StartsWith("its kubelet has not reported its state yet.", Assert.Single(e.LastLines), StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_DnsReturnsAnotherAddress_Fails()
    {
        _dns.Answer = "10.96.0.99";

        var e = _worker.RunFails();

        Assert.StartsWith(
            "kubernetes.default.svc.cluster.local is [10.96.0.99], not 10.96.0.1. Likely cause: ",
            Assert.Single(e.LastLines),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void RunAsync_ConnectionToDns_GoesFromTheNodeToTheTenthServiceAddress()
    {
        var forwards = new List<string>();
        _worker.Sessions.OnForward = (host, address, port) =>
        {
            forwards.Add($"{host.Name} {address}:{port}");
            return new TimelessForward(_dns.Port);
        };

        _worker.Run();

        Assert.Equal(["h4 10.96.0.10:53"], forwards);
    }

    [Fact]
    public void RunAsync_ServerForbidsForwarding_QueriesDnsFromTheNode()
    {
        var response = FakeDns.Message(ClusterDns.Question("kubernetes.default.svc.cluster.local").AsSpan(14), "10.96.0.1");
        _worker.Sessions.AllowsForwarding = _ => false;

        _worker.On("h4", "dns", FakeSessions.Ok("") with { RawOutput = response }).Run();

        Assert.Contains("h4 dns", _worker.Did);
    }

    [Fact]
    public void RunAsync_ServerForbidsForwardingAndDnsIsDown_FailsWithTheReasonOfTheNode()
    {
        _worker.Sessions.AllowsForwarding = _ => false;

        var e = _worker.On("h4", "dns", FakeSessions.Result(1, "", "bash: connect: Connection refused\n")).Takes("h4", "dns", 2).RunFails();

        Assert.StartsWith("bash: connect: Connection refused. Likely cause: ", Assert.Single(e.LastLines), StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_PlanOfAVersionThatNeededForwarding_NamesTheSetting()
    {
        _worker.Sessions.AllowsForwarding = _ => false;

        var e = _worker.Without("dns").RunFails();

        Assert.Contains("AllowTcpForwarding", e.Message, StringComparison.Ordinal);
    }
}
