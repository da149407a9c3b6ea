using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Tests.Kubeadm;

public sealed class SettingsMapTests
{
    private const string Cluster = "kind: ClusterConfiguration\n";

    [Theory]
    [InlineData("v1.30.3", "    by-hand: \"1\"\n    old: x\n", "    by-hand: \"1\"\n    new: \"true\"\n")]
    [InlineData(
        "v1.31.0",
        "  - name: old\n    value: x\n  - name: by-hand\n    value: \"1\"\n",
        "  - name: by-hand\n    value: \"1\"\n  - name: \"new\"\n    value: \"true\"\n"
    )]
    public void Merge_AnArgumentIsReplaced_KeepsTheRestAsKubeadmWroteIt(string version, string live, string expected)
    {
        var (before, after) = (Own("{name: old, value: x}"), Own("{name: new, value: 'true'}"));

        var merged = SettingsMap.Cluster.Merge(Live(live), before, after, Samples.Spec());

        Assert.Equal(Live(expected), merged);
        Assert.Same(merged, SettingsMap.Cluster.Merge(merged, before, after, Samples.Spec()));

        string Live(string arguments) => $"apiServer:\n  extraArgs:\n{arguments}dns: {{}}\n{Cluster}kubernetesVersion: {version}\n";
        static string Own(string argument) => $"{Cluster}apiServer: {{extraArgs: [{argument}]}}";
    }

    [Theory]
    [InlineData("maxPods: 9\nport: null\n", "maxPods: 9", "", "port: null\n")]
    [InlineData("evictionHard:\n  memory.available: 1Gi\n", "evictionHard: {memory.available: 1Gi}", "maxPods: 9", "maxPods: 9\n")]
    [InlineData("tlsCipherSuites: null\n", "", "tlsCipherSuites: [a]", "tlsCipherSuites:\n- \"a\"\n")]
    public void Merge_SettingsOfKubelet_AreSetAndRemoved(string live, string before, string after, string expected)
    {
        const string Kind = "kind: KubeletConfiguration\n";

        Assert.Equal(Kind + expected, SettingsMap.Kubelet.Merge(Kind + live, Kind + before, Kind + after, Samples.Spec()));
    }

    [Fact]
    public void Merge_OwnerNoLongerExcludesTheVirtualIp_ItStaysExcluded()
    {
        var kept = $"kind: KubeProxyConfiguration\nipvs:\n  excludeCIDRs:\n  - {Samples.Spec().VirtualIp}/32\n";
        var live = kept + "  - 10.0.0.0/8\n";

        Assert.Equal(kept, SettingsMap.KubeProxy.Merge(live, live, null, Samples.Spec()));
    }
}
