using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class DamagedEtcdTests
{
    // What etcd 3.4 and 3.5 print if their database is truncated.
    private const string Fault = "unexpected fault address 0x7f448b606000\nfatal error: fault\ngoroutine 1 [running]:\n\t/a.go:7 +0x1";
    private const string Start = "raft2026/01/02 10:00:00 INFO: 8e9e05c52164694d became follower at term 2";
    private readonly JudgedCluster _cluster = new();

    [Theory]
    [InlineData(Start, Fault, false, false, "fatal error: fault")]
    [InlineData(Fault, "", false, false, "fatal error: fault")]
    [InlineData(Fault, "panic: newer", false, false, "panic: newer")]
    [InlineData(Fault, Start, true, false, "fatal error: fault")]
    [InlineData(Fault, Start, true, true, null)]
    [InlineData(Start, Start, true, false, null)]
    [InlineData(Start, Start, false, false, "")]
    public async Task ExitsScript_TwoStarts_QuotesTheLastCrashUnlessEtcdHasRecovered(
        string older,
        string newer,
        bool runs,
        bool listens,
        string? words
    )
    {
        using var box = new Sandbox();
        box.Folder.Program("systemctl", "[ $2 = -q ] || echo active");
        box.Folder.Program("uname", "echo h2");
        box.Folder.Program("crictl", "");
        box.Folder.Program("pgrep", runs ? "true" : "false");
        box.Folder.Program("curl", listens ? "true" : "exit 7");
        box.Folder.Write("etc/kubernetes/manifests/etcd.yaml", "- --listen-metrics-urls=http://127.0.0.1:2381");
        File.SetLastWriteTimeUtc(Log("9", string.Concat(Enumerable.Repeat("{}\n", 3000)) + older), DateTime.UnixEpoch);
        Log("10", newer);

        var result = await box.RunAsync(ProgramExits.Script(_cluster.Cluster.Spec, _cluster[2]));

        var exits = ProgramExits.Parse(_cluster.Cluster.Spec, _cluster[2], HostAnswer.Lines(result.Output));
        Assert.Equal((0, words), (result.ExitCode, exits.FirstOrDefault(e => e.Program == "etcd")?.Words));

        string Log(string start, string text) =>
            box.Folder.Write(
                $"var/log/pods/kube-system_etcd-h2_1/etcd/{start}.log",
                string.Concat(text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(l => $"time stderr F {l}\n"))
            );
    }

    [Theory]
    [InlineData("etcd", "", null, NodeTroubles.None, Remedy.Rebuild)]
    [InlineData("kube-apiserver", "context deadline exceeded", null, NodeTroubles.None, Remedy.Repair)]
    [InlineData("kube-apiserver", "context deadline exceeded", false, NodeTroubles.None, Remedy.Diagnose)]
    [InlineData("etcd", "", null, NodeTroubles.DiskPressure, Remedy.Diagnose)]
    [InlineData("etcd", "fatal error: out of memory", null, NodeTroubles.None, Remedy.Diagnose)]
    public void Judge_EtcdFailsForHalfAMinute_OffersARebuildUnlessItHangsOrTheCauseIsOutside(
        string program,
        string words,
        bool? answer,
        NodeTroubles troubles,
        Remedy remedy
    )
    {
        _cluster.Probe(2, ApiServerState.NotReady, etcd: false);
        _cluster.View = _cluster.View with
        {
            Probes = [.. _cluster.View.Probes.Select(p => p.LacksEtcd ? p with { IsEtcdHealthy = answer } : p)],
        };
        _cluster.Node(2, null, troubles);
        _cluster.Hosts(h => h with { Exits = [new(_cluster[2], program, words)] });
        Assert.Equal(Remedy.Diagnose, Judge());

        _cluster.Pass(30, readsHosts: false);

        Assert.Equal(remedy, Judge());
    }

    [Fact]
    public void Judge_PanelHasJustStarted_OffersTheRebuildInItsFirstReport()
    {
        _cluster.Probe(2, ApiServerState.NotReady, etcd: false);
        _cluster.View = _cluster.View with
        {
            Probes = [.. _cluster.View.Probes.Select(p => p.LacksEtcd ? p with { IsEtcdHealthy = null } : p)],
            Report = HealthReport.NotRead,
        };
        _cluster.Hosts(h => h with { Exits = [new(_cluster[2], "etcd", "")] });
        _cluster.Is(HealthLevel.Unknown);

        _cluster.Pass(30);

        Assert.Equal(Remedy.Rebuild, Judge());
    }

    private Remedy? Judge()
    {
        _cluster.View = _cluster.View with { Report = _cluster.Judge() };
        return Assert.Single(_cluster.View.Report.Findings).Remedy;
    }
}
