using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class RepairPartTests
{
    private const string Keys = "/etc/kubernetes/keys.yaml";
    private const string SharedKey = "/etc/kubernetes/pki/sa.key";

    [Theory]
    [InlineData("", false)]
    [InlineData("part kubelet h4 unhealthy", true)]
    public void RunAsync_Part_GetsItsRemedyOnlyIfItFails(string output, bool restarts)
    {
        var bench = new StepBench("repair-part-kubelet", "h4").On("h4", "test-kubelet", output);

        bench.Run();

        Assert.Equal(restarts ? ["h4 remedy"] : [], bench.Changes);
    }

    [Fact]
    public void RunAsync_PartFailsOnce_RestartsNothing()
    {
        var bench = new StepBench("repair-part-kubelet", "h4").On("h4", "test-kubelet", "part kubelet h4 unhealthy", "");

        bench.Run();

        Assert.Empty(bench.Changes);
    }

    [Fact]
    public void RunAsync_DockerHangsOnAMasterThatTheQuorumNeeds_Refuses()
    {
        var bench = new StepBench("repair-part-runtime", "h2", spec => spec with { Runtime = RuntimeKind.Docker })
            .On("h2", "test-runtime", "part runtime h2 silent docker")
            .On("h1", "members", Etcdctl.Members("h1", "h2", "h3!"));

        Assert.Equal(FailureKind.Configuration, bench.RunFails().Kind);
        Assert.Empty(bench.Changes);
    }

    [Fact]
    public void RunAsync_EtcdHangsWhileAnotherMemberIsDown_RestartsIt()
    {
        var bench = new StepBench("repair-part-etcd", "h2")
            .On("h2", "test-etcd", "part etcd h2 silent")
            .On("h1", "members", Etcdctl.Members("h1", "h2!", "h3!"));

        bench.Run();

        Assert.Equal(["h2 remedy"], bench.Changes);
    }

    [Theory]
    [InlineData("new", true, "old", false, "new")]
    [InlineData("old", false, "new", true, "new")]
    [InlineData("new", true, "newer", true, null)]
    [InlineData("old", false, "old", false, null)]
    public void RunAsync_ApiServerCannotDecrypt_TakesTheKeysOfMastersThatReadAllSecrets(
        string onFirst,
        bool firstReads,
        string onSecond,
        bool secondReads,
        string? expected
    )
    {
        var bench = new StepBench("repair-part-master-files", "h3", WithKeys)
            .On("h3", "test-master-files", $"part master-files h3 keys {Keys}")
            .On("h3", "read-file", "other")
            .On("h1", "read-file", onFirst)
            .On("h2", "read-file", onSecond)
            .On("h1", "reads-secrets", FakeSessions.Result(firstReads ? 0 : 1, "", ""))
            .On("h2", "reads-secrets", FakeSessions.Result(secondReads ? 0 : 1, "", ""));
        bench.Clusters.Secrets["keys"] = [.. "old"u8];

        var failure = Record.Exception(bench.Run);

        Assert.Equal(expected is null, failure is CommandFailedException { Kind: FailureKind.Configuration });
        Assert.Equal(expected is null ? [] : ["h3 remedy", "h3 restart-api-server"], bench.Changes);
        Assert.Equal(expected, bench.Inputs.GetValueOrDefault("remedy")?.Split('\n')[1]);
    }

    [Theory]
    [InlineData(SharedKey, true)]
    [InlineData("/etc/shadow", false)]
    public void RunAsync_MasterAsksForAFile_GetsOnlyOneOfTheCluster(string path, bool gets)
    {
        var bench = new StepBench("repair-part-master-files", "h3")
            .On("h3", "test-master-files", $"part master-files h3 missing {path}")
            .On("h1", "read-file", "key")
            .On("h2", "read-file", "key");

        bench.Run();

        Assert.Equal(gets ? ["h3 remedy"] : [], bench.Changes);
    }

    [Fact]
    public void TestParts_PartStillFails_NamesItAndTheNextRemedy()
    {
        var bench = new StepBench("test-repaired-parts", "h4")
            .On("h4", "test-disk", "")
            .On("h4", "test-runtime", "part runtime h4 silent containerd");
        foreach (var setting in AllParts.InOrder.OfType<SettingPart>())
        {
            bench.On("h4", "test-" + setting.Key, "");
        }

        var failure = bench.RunFails();

        Assert.EndsWith(
            $"containerd runs, but does not respond. {RepairMessages.NextStep.English}",
            failure.Message,
            StringComparison.Ordinal
        );
    }

    private static ClusterSpec WithKeys(ClusterSpec spec) => EncryptionSettings.Using(spec with { Files = [new(Keys, new("keys"))] }, Keys);
}
