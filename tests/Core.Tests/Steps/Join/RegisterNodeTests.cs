using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class RegisterNodeTests
{
    [Fact]
    public void RunAsync_NodeExists_ChangesNothing()
    {
        var bench = Bench("h4").On("h1", "node", "node/h4\n");

        bench.Run();

        Assert.Empty(bench.Changes);
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void RunAsync_NodeLacksItsSocket_IsAnnotatedIfThePlanCan(bool isEarlierPlan, int changes)
    {
        var bench = Bench("h4").On("h1", "node", "node/h4\n").On("h1", "socket", "missing\n", "missing\n", "\n");

        (isEarlierPlan ? bench.Without("socket").Without("annotate-socket") : bench).Run();

        Assert.Equal(Enumerable.Repeat("h1 annotate-socket", changes), bench.Changes);
    }

    [Fact]
    public async Task AnnotateSocket_SeveralNodes_ChangesOnlyMembersBefore134ThatLackIt()
    {
        using var box = new Sandbox();
        const string Nodes = "h1|v1.33.4|/own.sock\nh2|v1.33.4|\nh3|v1.34.0|\nforeign|v1.33.4|";
        box.Folder.Program("kubectl", $"shift 3\nif [ \"$1\" = get ]; then echo '{Nodes}'; else echo \"$*\"; fi\n");

        var result = await box.RunPlannedAsync("configure-upgrade", "h1", "annotate-socket");

        Assert.Equal(
            "annotate --overwrite node h2 kubeadm.alpha.kubernetes.io/cri-socket=/run/containerd/containerd.sock\n",
            box.Globalize(result.Output)
        );
    }

    [Fact]
    public void RunAsync_NodeOfAWorkerWasDeleted_RestartsKubeletUntilItReturns()
    {
        var bench = Bench("h4").On("h1", "node", "", "", "node/h4\n");

        bench.Run();

        Assert.Equal(["h4 restart-kubelet"], bench.Changes);
    }

    [Fact]
    public void RunAsync_NodeOfAMasterWasDeleted_IsMarkedAsAMasterAgain()
    {
        var bench = Bench("h2").On("h2", "api-ready", "").On("h1", "node", "", "node/h2\n").On("h2", "node", "", "node/h2\n");
        bench.On("h1", "labels", "{}").On("h2", "labels", "{}");

        bench.Run();

        Assert.Equal(["h2 restart-kubelet", "mark"], bench.Changes.Select(c => c.EndsWith(" mark", StringComparison.Ordinal) ? "mark" : c));
    }

    [Theory]
    [InlineData("""{"node-role.kubernetes.io/control-plane":""}""", false)]
    [InlineData("""{"kubernetes.io/os":"linux"}""", true)]
    public void RunAsync_KubeletHasRegisteredTheNodeOfAMasterAgain_IsMarkedIfItIsNot(string labels, bool marks)
    {
        var bench = Bench("h2").On("h2", "api-ready", "");
        foreach (var host in new[] { "h1", "h2" })
        {
            bench.On(host, "node", "node/h2\n").On(host, "labels", labels);
        }

        bench.Run();

        Assert.Equal(marks ? 1 : 0, bench.Changes.Count());
    }

    [Fact]
    public void RunAsync_NodeNeverReturns_FailsWithTheLikelyCause()
    {
        var e = Bench("h4").On("h1", "node", "").RunFails();

        Assert.Contains("kubelet does not start", e.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, 0.5)]
    [InlineData(1, 2)]
    [InlineData(20, 5)]
    public void RunAsync_CheckTakesLong_IsRepeatedLessOften(double look, double pause)
    {
        var bench = Bench("h4").On("h1", "node", "", "", "node/h4\n").Takes("h1", "node", look);

        bench.Run();

        Assert.Equal(3 * look + pause, bench.Seconds);
    }

    [Theory]
    [InlineData("v1.19.16", "node-role.kubernetes.io/master=", "node-role.kubernetes.io/master=:NoSchedule")]
    [InlineData(
        "v1.20.2",
        "node-role.kubernetes.io/master= node-role.kubernetes.io/control-plane=",
        "node-role.kubernetes.io/master=:NoSchedule"
    )]
    [InlineData(
        "v1.24.0",
        "node-role.kubernetes.io/control-plane=",
        "node-role.kubernetes.io/master=:NoSchedule node-role.kubernetes.io/control-plane=:NoSchedule"
    )]
    [InlineData("v1.31.0", "node-role.kubernetes.io/control-plane=", "node-role.kubernetes.io/control-plane=:NoSchedule")]
    public void Commands_Master_AreMarkedLikeKubeadmDoes(string version, string labels, string taints)
    {
        var mark = Samples.Stages(version).Single(s => s.Step == "register-node").Hosts[0].Commands.Single(c => c.Key == "mark").Script;

        Assert.Contains($"label --overwrite node h1 {labels}\n", mark, StringComparison.Ordinal);
        Assert.EndsWith($"taint --overwrite node h1 {taints}", mark, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("[]", " label --overwrite node h1 node-role.kubernetes.io/master= node-role.kubernetes.io/control-plane=")]
    [InlineData(
        "[{key: team, value: infra, effect: NoExecute}, {key: a, effect: NoSchedule}]",
        " taint --overwrite node h1 team=infra:NoExecute a=:NoSchedule"
    )]
    [InlineData("[{key: $(id), effect: NoSchedule}]", " taint --overwrite node h1 '$(id)=:NoSchedule'")]
    public void Commands_UserHasSetTheTaintsOfMasters_RestoreOnlyThose(string taints, string end)
    {
        var configuration = $"apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nnodeRegistration:\n  taints: {taints}\n";
        var spec = Samples.Spec() with { KubeadmConfiguration = configuration };

        var commands = new RegisterNode().Commands(new PlanInput(Samples.ClusterId, spec, null), spec.Members[0]);

        Assert.EndsWith(end, commands.Single(c => c.Key == "mark").Script, StringComparison.Ordinal);
    }

    private static StepBench Bench(string host) =>
        new StepBench("register-node", host).On("h1", "api-ready", "").On("h1", "socket", "\n").On("h2", "socket", "\n");
}
