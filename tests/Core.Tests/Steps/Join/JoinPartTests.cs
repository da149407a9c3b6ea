using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class JoinPartTests : IDisposable
{
    private const string Version = "v1.34.3";
    private const string Join = "kubeadm join --config join.yaml --v=1";
    private readonly Sandbox _box = new();

    public JoinPartTests()
    {
        _box.Folder.Write("etc/kubernetes/kubelet.conf", "");
        _box.Folder.Write("etc/kubernetes/manifests/etcd.yaml", "");
        _box.Folder.Program("kubeadm", $"echo \"kubeadm $*\" >> {_box.Folder["calls"]}\n[ ! -e {_box.Folder["fails"]} ]\n");
        _box.Folder.Program("journalctl", "exit 0\n");
    }

    private string[] Calls => File.ReadAllLines(_box.Folder["calls"]);

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData("v1.32.0", null, false)]
    [InlineData("v1.33.0", null, true)]
    [InlineData("v1.34.3", "featureGates: {ControlPlaneKubeletLocalMode: false}", false)]
    [InlineData("v1.99.0", null, false)]
    public void CanSplit_Version_OnlyIfKubeadmIsKnownToAddTheMemberEarly(string version, string? configuration, bool splits) =>
        Assert.Equal(splits, JoinPart.CanSplit(Samples.Spec(version) with { KubeadmConfiguration = configuration }));

    [Fact]
    public void Creation_TwoParts_RunOnOneMasterAtATimeAndOnlyTheSecondMakesNodes()
    {
        var parts = CreateClusterPlan.Build(Samples.Input(Version)).Stages.Where(s => s.Step == "join-control-plane");

        Assert.Equal(
            [("join-control-plane", 1, "pod-network", StageEffect.None), ("finish-join", 1, "join-control-plane", StageEffect.MakesNode)],
            parts.Select(s => (s.Key, s.Width, s.After, s.Effect))
        );
    }

    [Fact]
    public async Task Scripts_BothParts_RunEachPhaseOnce()
    {
        await RunAsync(JoinPart.UntilVote, "join");
        Assert.Equal("joined voting partial", await StatesAsync());
        await RunAsync(JoinPart.Rest, "join");

        Assert.Equal("joined joined joined", await StatesAsync());
        Assert.Equal(
            [
                $"{Join} --skip-phases kubelet-wait-bootstrap,control-plane-join,wait-control-plane",
                $"{Join} --skip-phases preflight,control-plane-prepare,kubelet-start,etcd-join",
            ],
            Calls
        );
    }

    [Fact]
    public async Task Scripts_RestFails_TheJoinIsIncompleteAndRunsWholeNextTime()
    {
        await RunAsync(JoinPart.UntilVote, "join");
        _box.Folder.Write("fails", "");
        await RunAsync(JoinPart.Rest, "join");

        Assert.Equal("partial partial partial", await StatesAsync());
        await RunAsync(JoinPart.Rest, "join");
        Assert.Equal(Join, Calls[^1]);
    }

    private async Task<string> StatesAsync() =>
        $"{await RunAsync(JoinPart.UntilVote, "state")} {await RunAsync(JoinPart.Rest, "state")} {await RunAsync(JoinPart.Whole, "state")}";

    private async Task<string> RunAsync(JoinPart part, string key)
    {
        var input = Samples.Input(Version);
        var command = new JoinControlPlane(part, savesEtcd: false).Commands(input, input.Spec.Members[1]).Single(c => c.Key == key);
        var result = await _box.RunAsync(Samples.Fence.Guard(command.Script), "abcdef.0123456789abcdef\nc0ffee\n");
        return result.Output.Trim();
    }
}
