using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Plans;

public sealed class KubeletAndAddOnStagesTests
{
    private static readonly ClusterSpec Plain = Samples.Spec();

    [Theory]
    [InlineData(
        "kind: KubeletConfiguration\nmaxPods: 200",
        "configure-kubelet-first h4, await-ready-pods-first h4, configure-kubelet-masters h1 h2 h3, await-ready-pods-masters h1 h2 h3, "
            + "configure-kubelet h5, await-ready-pods h5"
    )]
    [InlineData(
        "kind: InitConfiguration\nnodeRegistration: {kubeletExtraArgs: [{name: v, value: '2'}]}",
        "configure-kubelet-masters h1 h2 h3, await-ready-pods-masters h1 h2 h3"
    )]
    [InlineData("kind: KubeProxyConfiguration\nipvs: {strictARP: true}", "configure-kube-proxy-h1 h1")]
    public void Change_ConfigurationIsSetOrRemoved_ReachesOnlyItsReaders(string configuration, string stages)
    {
        var spec = Plain with { KubeadmConfiguration = configuration };

        Assert.Equal((stages, stages, ""), (Stages(new(Plain, spec)), Stages(new(spec, Plain)), Stages(new(spec, spec))));
    }

    [Fact]
    public void Change_PatchGetsAnotherNode_LeavesTheFirstAlone()
    {
        var patch = new KubeadmPatch(KubeadmPatches.Kubelet, "maxPods: 200") { Nodes = ["h4"] };
        var change = new SettingsChange(Plain with { Patches = [patch] }, Plain with { Patches = [patch with { Nodes = ["h4", "h5"] }] });

        Assert.Equal("configure-kubelet-first h5, await-ready-pods-first h5", Stages(change));
    }

    [Fact]
    public void Change_EditsWithoutASettingAreReverted_WritesThemAgain() =>
        Assert.Equal(
            "configure-kubelet-masters h2, await-ready-pods-masters h2, configure-coredns-h1 h1",
            Stages(new(Plain, Plain) { Rewritten = [("h2", "kubelet"), ("", "corednsservice")] })
        );

    [Fact]
    public void Change_AddOnsAreSwitched_RemovesOneAndInstallsTheOther() =>
        Assert.Equal(
            "remove-kube-proxy h1, configure-coredns-h1 h1",
            Stages(new(Plain with { WithoutCoreDns = true }, Plain with { WithoutKubeProxy = true }))
        );

    [Theory]
    [InlineData("v1.27.0", "remove-kube-proxy h1, configure-coredns-h1 h1", false)]
    [InlineData("v1.31.0", "remove-kube-proxy h1, configure-coredns-h3 h3", false)]
    [InlineData("v1.32.0", "configure-coredns-h3 h3", true)]
    public void Upgrade_PatchedCoreDnsAndNoKubeProxy_FollowsThatKubeadm(string version, string stages, bool skipsPhase)
    {
        var spec = Samples.Spec(version) with
        {
            WithoutKubeProxy = true,
            Patches = [new("corednsdeployment", "{}"), new("kubeproxydaemonset", "{}")],
        };

        var plan = UpgradeClusterPlan.Build(
            Samples.ClusterId,
            spec,
            [Samples.Package(version)],
            [.. spec.ControlPlane],
            [],
            new WorkerWave(1, 1),
            new DrainOptions()
        );

        Assert.Equal(stages, Describe(plan.Stages.Where(s => s.Step.EndsWith("kubeadm-add-on", StringComparison.Ordinal))));
        Assert.Equal(skipsPhase, KubeadmText.Upgrade(spec, isFirst: false).Contains("=addon/kube-proxy", StringComparison.Ordinal));
    }

    // What comes before the ConfigMaps.
    private static string Stages(SettingsChange change) =>
        Describe(ChangeSettingsPlan.Build(Samples.ClusterId, change, []).Stages.TakeWhile(s => s.Step != "store-settings"));

    private static string Describe(IEnumerable<Stage> stages) =>
        string.Join(", ", stages.Select(s => string.Join(' ', s.Hosts.Select(h => h.Member.HostName).Prepend(s.Key))));
}
