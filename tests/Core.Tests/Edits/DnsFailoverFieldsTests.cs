using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Tests.Edits;

public sealed class DnsFailoverFieldsTests
{
    private const string Own = "{key: node.kubernetes.io/unreachable, effect: NoExecute, tolerationSeconds: 15}";

    [Theory]
    [InlineData($"tolerations: [{{key: a}}, {Own}], affinity: {DnsFailover.Affinity}", "")]
    [InlineData($"tolerations: [{{key: a}}, {Own}, {{key: b}}]", "[key(a)][key(b)]")]
    [InlineData(
        "tolerations: [{key: node.kubernetes.io/not-ready, tolerationSeconds: 9}]",
        "[key(node.kubernetes.io/not-ready)tolerationSeconds(9)]"
    )]
    public void Diff_FieldsOfThePanel_AreNoPartOfAnEdit(string live, string edit)
    {
        var differences = ObjectDiff.Of("corednsdeployment", Deployment("tolerations: [{key: a}]"), Deployment(live), null);

        Assert.Equal(edit, string.Concat(differences.Select(d => d.ActualMeaning)));
    }

    private static ConfigurationNode Deployment(string pod) => ConfigurationText.Read($"spec: {{template: {{spec: {{ {pod} }} }} }}")[0];
}
