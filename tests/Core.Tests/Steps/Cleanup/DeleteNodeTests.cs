using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class DeleteNodeTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Fact]
    public void RunAsync_Master_IsDeletedAndRemovedFromKubeadmsStatus()
    {
        var bench = new StepBench("delete-node", "h3").On("h1", "api-ready", "").On("h1", "node", "");

        bench.Run();

        Assert.Equal(["h1 delete", "h1 forget-endpoint"], bench.Changes);
    }

    [Fact]
    public async Task RunAsync_FinalizerKeepsTheNode_WaitsAndNamesIt()
    {
        _box.Folder.Program("kubectl", "case \"$*\" in *' get '*) echo '2026-01-01T00:00:00Z|a.example/stay' ;; *) exit 1 ;; esac\n");
        var held = await _box.RunAsync(Core.Steps.DeleteNode.Script(Samples.Member(4, NodeRole.Worker)));
        var bench = new StepBench("delete-node", "h4").On("h1", "api-ready", "").Takes("h1", "delete", 15);

        var e = bench.On("h1", "delete", FakeSessions.Result(held.ExitCode, held.Output, held.Error)).RunFails();

        Assert.Contains("a.example/stay", e.Message, StringComparison.Ordinal);
        Assert.InRange(bench.Seconds, 300, 320);
    }

    [Fact]
    public void RunAsync_Worker_IsDeleted()
    {
        var bench = new StepBench("delete-node", "h4").On("h1", "api-ready", "").On("h1", "node", "node/h4\n", "");

        bench.Run();

        Assert.Equal(["h1 delete"], bench.Changes);
    }

    [Theory]
    [InlineData("10.0.0.99\n", false)]
    [InlineData("10.0.0.13\n", true)]
    public void RunAsync_AnotherMemberHasTheName_DeletesItsOwnNodeOnly(string address, bool deletes)
    {
        var bench = new StepBench("delete-node", "h3", "10.0.0.99", NodeRole.ControlPlane)
            .On("h1", "api-ready", "")
            .On("h1", "node", "")
            .On("h1", "whose", address);

        bench.Run();

        Assert.Equal(deletes ? ["h1 delete", "h1 forget-endpoint"] : [], bench.Changes);
    }

    // A host with the same name replaces a master.
    [Fact]
    public void RunAsync_HostWithTheNameJoinsLater_DeletesTheNode()
    {
        var bench = new StepBench("delete-node", "h3", "10.0.0.99", NodeRole.ControlPlane)
            .StoredEarlier(c => c.Key == "whose" ? null : c)
            .On("h1", "api-ready", "")
            .On("h1", "node", "");
        bench.Joining.Add(Samples.HostId(9));

        bench.Run();

        Assert.Equal(["h1 delete", "h1 forget-endpoint"], bench.Changes);
    }

    [Fact]
    public void RunAsync_NodeRegistersAgain_FailsAndSaysWhy()
    {
        var e = new StepBench("delete-node", "h4").On("h1", "api-ready", "").On("h1", "node", "node/h4\n").RunFails();

        Assert.Contains("its kubelet still runs", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ForgetEndpoint_OneOfThree_PatchesTheOthersBack()
    {
        _box.Folder.Write(
            "status",
            """
            apiEndpoints:
              h1:
                advertiseAddress: 10.0.0.11
                bindPort: 6443
              h3:
                advertiseAddress: 10.0.0.13
                bindPort: 6443
              h33:
                advertiseAddress: 10.0.0.33
                bindPort: 6443
            apiVersion: kubeadm.k8s.io/v1beta2
            kind: ClusterStatus

            """
        );
        _box.Folder.Program(
            "kubectl",
            $"case \"$*\" in *patch*) shift $(($# - 1)); printf %s \"$1\" > {_box.Folder["patch"]} ;; "
                + $"*) cat {_box.Folder["status"]} ;; esac\n"
        );

        Assert.Equal(0, (await _box.RunPlannedAsync("delete-node", "h3", "forget-endpoint")).ExitCode);

        using var patch = System.Text.Json.JsonDocument.Parse(_box.Folder.Read("patch"));
        Assert.Equal(
            """
            apiEndpoints:
              h1:
                advertiseAddress: 10.0.0.11
                bindPort: 6443
              h33:
                advertiseAddress: 10.0.0.33
                bindPort: 6443
            apiVersion: kubeadm.k8s.io/v1beta2
            kind: ClusterStatus

            """,
            patch.RootElement.GetProperty("data").GetProperty("ClusterStatus").GetString()
        );
    }
}
