using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class DiagnosisShellTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData("""2026-01-02T03:04:05Z stderr F no "space" left""")]
    [InlineData("""{"log":"no \"space\" left\n","stream":"stderr","time":"2026-01-02T03:04:05Z"}""")]
    public async Task NodeLog_WorkloadHasTheSameName_ReadsOnlyTheStaticPod(string line)
    {
        var master = Samples.Member(1, NodeRole.ControlPlane);
        _box.Folder.Write($"var/log/pods/shop_etcd-{master.NodeName}_1/etcd/0.log", "of a workload\n");
        Assert.Equal(1, (await _box.RunAsync(DiagnosisScripts.NodeLog(master, "etcd"))).ExitCode);

        _box.Folder.Write($"var/log/pods/kube-system_etcd-{master.NodeName}_2/etcd/0.log", line + "\n");

        Assert.Equal("no \"space\" left\n", (await _box.RunAsync(DiagnosisScripts.NodeLog(master, "etcd"))).Output);
    }

    [Fact]
    public async Task Pods_ThousandsWereEvicted_KeepsThePresentOnesFirst()
    {
        _box.Folder.Program(
            "kubectl",
            """
            seq -f 'a|old-%g|h4||Failed|Evicted|False| main|false|0|Error||137|Error||' 6000
            echo 'b|good|h4||Running||True|'
            echo 'c|waiting|h4||Pending||False|'

            """
        );

        var result = await _box.RunAsync(DiagnosisScripts.PodsOf(Samples.Member(4, NodeRole.Worker)));

        var pods = new DiagnosisParser(Redactor.OfShapes, Samples.Now).Pods(result.Output);
        Assert.Equal((1000, "waiting", "good"), (pods.Count, pods[0].Name, pods[1].Name));
    }
}
