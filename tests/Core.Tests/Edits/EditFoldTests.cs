using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using static ClusterPanel.Core.Tests.Edits.EditedHosts;

namespace ClusterPanel.Core.Tests.Edits;

public sealed class EditFoldTests
{
    [Theory]
    [InlineData("--bind-address=10.0.0.11", "h1")]
    [InlineData("--anonymous-auth=false", null)]
    public void Flag_OfTheNodeItselfOrOfThePanel_BecomesAPatch(string flag, string? node)
    {
        var spec = Fold("kube-apiserver", Pod("kube-apiserver", "--a"), Pod("kube-apiserver", "--a " + flag)).Spec;

        Assert.Equal((null, node), (spec.KubeadmConfiguration, spec.Patches!.Single().Nodes?.Single()));
    }

    [Theory]
    [InlineData("--a", "image: other", Samples.OldVersion)]
    [InlineData("--a --feature-gates=TTLAfterFinished=true", "", "v1.25.0")]
    public void Edit_ImageOrWhatTheNewVersionLacks_IsRefused(string flags, string fields, string version)
    {
        var fold = Fold("kube-apiserver", Pod("kube-apiserver", "--a"), Pod("kube-apiserver", flags, fields), version);

        Assert.Equal((1, null, null), (fold.Refused.Count, fold.Spec.KubeadmConfiguration, fold.Spec.Patches));
    }

    [Theory]
    [InlineData("corednsclusterrole", "rules: [{a: b}]", "rules: [{c: d}, {a: b}]", "[{op: add, path: /rules/-, value: {c: d}}]")]
    [InlineData("corednsservice", "ports: [{port: 1}]", "ports: [{port: 2}]", "ports: [{port: 2}, {$patch: replace}]")]
    [InlineData("corednsdeployment", "env: [{name: a}]", "env: []", "env: [{name: a, $patch: delete}]")]
    [InlineData("corednsdeployment", "env: [{name: a, b: c}]", "env: [{name: a, d: e}]", "env: [{name: a, b: null, d: e}]")]
    [InlineData("kubeletconfiguration", "syncFrequency: 5m0s", "{syncFrequency: 5m, maxPods: 9}", "maxPods: 9")]
    [InlineData(
        "etcd",
        "spec: {containers: [{name: etcd, volumeMounts: [{name: d, mountPath: /a}]}], volumes: [{name: d, hostPath: {path: /a}}]}",
        "spec: {containers: [{name: etcd, volumeMounts: [{name: d, mountPath: /a}]}], volumes: [{name: d, hostPath: {path: /b}}]}",
        "spec: {containers: [{name: etcd, volumeMounts: [{name: d, mountPath: /a}]}], volumes: [{name: d, hostPath: {path: /b}}]}"
    )]
    public void Field_Edited_BecomesTheSmallestPatch(string target, string expected, string actual, string patch) =>
        Assert.Equal(Canonical(patch), Canonical(Fold(target, expected, actual).Spec.Patches!.Single().Text));

    [Theory]
    [InlineData("{apiVersion: v1beta3}", "value: [b]", "{apiVersion: v1beta3, scheduler: {extraArgs: {a: b}}}")]
    [InlineData("{apiVersion: v1beta4}", "value: [b]", "{apiVersion: v1beta4, scheduler: {extraArgs: [{name: a, value: b}]}}")]
    [InlineData("scheduler: {extraArgs: [{name: a, value: b}]}", null, "scheduler: {}")]
    public void MapValue_AnyVersion_GetsItsForm(string before, string? value, string after)
    {
        var document = ConfigurationText.Read(before)[0];

        new MapValue(ConfigurationFields.Cluster, ["scheduler", "extraArgs", "--a"], value).SetIn(document);

        Assert.Equal(Canonical(after), ConfigurationMerge.Canonical(document));
    }

    private static string Canonical(string text) => ConfigurationMerge.Canonical(ConfigurationText.Read(text)[0]);

    private static EditFold Fold(string target, string expected, string actual, string version = Samples.OldVersion)
    {
        var spec = Samples.Spec(masters: 1);
        var differences = ObjectDiff.Of(target, ConfigurationText.Read(expected)[0], ConfigurationText.Read(actual)[0], spec.Members[0]);
        var cluster = new ClusterComparison(spec, [new(spec.Members[0], [.. differences], null)], []);
        return new(spec, cluster, cluster.Edits, KubernetesVersion.Parse(version));
    }
}
