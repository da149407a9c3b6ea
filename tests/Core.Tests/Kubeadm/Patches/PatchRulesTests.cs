using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Tests.Kubeadm;

public sealed class PatchRulesTests
{
    private const string Kubelet = KubeadmPatches.Kubelet;

    [Theory]
    [InlineData(Kubelet, PatchType.Strategic, "{kind: KubeletConfiguration, maxPods: 200, clusterDNS: [169.254.20.10]}")]
    [InlineData(Kubelet, PatchType.Merge, "featureGates: {MemoryQoS: null}")]
    [InlineData(Kubelet, PatchType.Json, """[{"op": "add", "path": "/allowedUnsafeSysctls/-", "value": "net.*"}]""")]
    [InlineData("kube-apiserver", PatchType.Strategic, "spec: {containers: [{name: kms, image: 'kms:1'}]}")]
    [InlineData("corednsservice", PatchType.Json, "- {op: remove, path: /spec/ports/2}")]
    public void Check_ValidPatch_FindsNothing(string target, PatchType type, string text) =>
        Assert.Empty(PatchRules.Check(With(new(target, text) { Type = type }), null));

    [Theory]
    [InlineData("../etcd", PatchType.Merge, "a: 1", "target")]
    [InlineData("etcd", (PatchType)7, "a: 1", "type")]
    [InlineData("etcd", PatchType.Merge, "a: \0", "control")]
    [InlineData("etcd", PatchType.Merge, "a: 1\nb: c: d", "line 2")]
    [InlineData("etcd", PatchType.Merge, "", "one map")]
    [InlineData("etcd", PatchType.Merge, "a: 1\n---\nb: 2", "one map")]
    [InlineData("etcd", PatchType.Json, "- {op: add, path: /a}", "operations")]
    [InlineData("etcd", PatchType.Json, "- {op: replace, path: /spec/containers/0/image, value: x}", "image")]
    [InlineData(
        "kubeproxydaemonset",
        PatchType.Strategic,
        "spec: {template: {spec: {containers: [{name: kube-proxy, image: x}]}}}",
        "image"
    )]
    [InlineData("corednsdeployment", PatchType.Json, "- {op: add, path: /spec/template/spec/containers/0/image, value: x}", "image")]
    [InlineData(Kubelet, PatchType.Merge, "maxpods: 200", "maxPods")]
    [InlineData(Kubelet, PatchType.Json, "- {op: add, path: /maxPods, value: many}", "maxPods")]
    [InlineData(Kubelet, PatchType.Json, "- {op: remove, path: /staticPodPath}", "staticPodPath")]
    public void Check_InvalidPatch_NamesTheCause(string target, PatchType type, string text, string word)
    {
        var error = Assert.Single(PatchRules.Check(new KubeadmPatch(target, text) { Type = type }, Samples.Spec().Version));

        Assert.Contains(word, error.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Kubelet, "h9")]
    [InlineData("etcd", "h4")]
    [InlineData("corednsdeployment", "h1")]
    public void Check_NodeWithoutTheTarget_IsRefused(string target, string node) =>
        Assert.Equal("patches", Assert.Single(PatchRules.Check(With(new(target, "{}") { Nodes = [node] }), null)).Field);

    [Fact]
    public void Check_StoredPatchOfARemovedNode_IsAccepted()
    {
        var spec = With(new(Kubelet, "maxPods: 200") { Nodes = ["h9"] });

        Assert.Empty(PatchRules.Check(spec, spec));
    }

    [Fact]
    public void Check_Before119_RefusesWhatKubeadmCannotDo()
    {
        var spec = Samples.Spec("v1.18.0") with { WithoutCoreDns = true, Patches = [new("etcd", "{}"), new(Kubelet, "maxPods: 200")] };

        Assert.Equal(["withoutCoreDns", "patches"], PatchRules.Check(spec, null).Select(e => e.Field));
    }

    private static ClusterSpec With(KubeadmPatch patch) => Samples.Spec() with { Patches = [patch] };
}
