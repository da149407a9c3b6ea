using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Upgrades;
using static ClusterPanel.Core.Tests.Upgrades.NetworkSamples;

namespace ClusterPanel.Core.Tests.Upgrades;

public sealed class NetworkUpdateTests
{
    [Fact]
    public void Update_UntouchedObjects_GetTheNewVersionWithoutConflicts()
    {
        var update = Update();

        Assert.Empty(update.Conflicts);
        Assert.Equal(["ServiceAccount kube-system/plugin"], update.Added.Select(o => o.Title));
        Assert.Equal(["example.org/net:2.0"], update.DaemonSet.After.Images);
        Assert.Equal(["install"], update.DaemonSet.After.PodItems("initContainers").Select(c => c.Find("name")!.Value));
        Assert.Matches(@"(?s)^ # DaemonSet kube-system/net\n.*\n-[^\n]*net:1.0.*\n\+[^\n]*net:2.0", update.Difference());
        Assert.DoesNotContain("ConfigMap", update.Difference(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("value: info}", "value: debug}")]
    [InlineData("value: info}", "value: info}, {name: OWN, value: debug}")]
    [InlineData("mtu: \"0\"", "mtu: debug")]
    [InlineData("labels: {app: net}", "labels: {app: net, own: debug}")]
    public void Update_OwnerHasChangedAnotherField_KeepsIt(string text, string edited)
    {
        var update = Update(With(Live, text, edited));

        Assert.Empty(update.Conflicts);
        Assert.Contains("debug", ConfigurationText.Write(update.Pairs.Select(p => p.After.Content)), StringComparison.Ordinal);
    }

    [Fact]
    public void Update_BothHaveChangedAField_NamesIt()
    {
        var update = Update(With(Live, "value: info", "value: debug"), With(New, "value: info", "value: warning"));

        Assert.Equal("spec.template.spec.containers.net.env.LEVEL.value", Assert.Single(update.Conflicts).Path);
        Assert.Equal([("LEVEL", "warning")], update.DaemonSet.After.PodItems("containers")[0].Find("env")!.Pairs);
    }

    [Fact]
    public void Difference_TextOfSeveralLines_ShowsTheLinesThatDiffer()
    {
        const string Text = """conf: "{\n  \"name\": \"$NAME\",\n  \"cniVersion\": \"VERSION\"\n}\n", mtu:""";
        var old = Text.Replace("VERSION", "0.3.1", StringComparison.Ordinal);
        var wanted = Text.Replace("VERSION", "1.0.0", StringComparison.Ordinal);

        var difference = Update(With(Live, "mtu:", old), With(New, "mtu:", wanted), With(Old, "mtu:", old)).Difference();

        const string Expected = """
               conf: |
                 {
                   "name": "$NAME",
            -      "cniVersion": "0.3.1"
            +      "cniVersion": "1.0.0"
                 }
            """;
        Assert.Contains(Expected, difference, StringComparison.Ordinal);
    }

    [Fact]
    public void Update_OldManifestIsUnknown_ShowsWhatTheOwnerLoses()
    {
        var update = Update(With(Live, "value: info}", "value: info}, {name: OWN, value: debug}"), old: null);

        Assert.Matches(@"\n-[^\n]*OWN", update.Difference());
    }

    [Theory]
    [InlineData("namespace: kube-system", "namespace: other", "kind of network or its namespace")]
    [InlineData("calico_backend: bird", "calico_backend: vxlan", "calico_backend from bird to vxlan")]
    [InlineData("/etc/cni/net.d", "/srv", "none or several")]
    public void Update_AnotherNetwork_IsRefused(string text, string other, string reason) =>
        Assert.Contains(
            reason,
            Assert.Throws<ConflictException>(() => Update(wanted: With(New, text, other))).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void Update_NewSelector_KeepsTheLiveOneAndItsLabels()
    {
        var spec = Update(wanted: With(New, "{app: net}", "{k8s-app: net}")).DaemonSet.After.Content.Find("spec")!;

        Assert.Equal([("app", "net")], spec.Find("selector.matchLabels")!.Pairs);
        Assert.Equal([("k8s-app", "net"), ("app", "net")], spec.Find("template.metadata.labels")!.Pairs);
    }

    [Fact]
    public void Update_AfterAnUnfinishedOne_DoesNotTakeItsStrategyForTheOwners()
    {
        var marked = With(With(Live, "RollingUpdate, rollingUpdate: {maxUnavailable: 2}", "OnDelete"), "DaemonSet\nmetadata: {", "@");

        var update = Update(With(marked, "@", $"DaemonSet\nmetadata: {{annotations: {{{NetworkUpdate.Mark}: \"true\"}}, "));

        Assert.True(update.IsUnfinished);
        Assert.Equal("RollingUpdate", update.DaemonSet.After.Content.Find("spec.updateStrategy.type")!.Value);
    }

    [Fact]
    public void ReadManifest_CrdsAndSecrets_AreNotAmongTheObjects()
    {
        var (objects, crds) = NetworkObject.ReadManifest(
            $"kind: Secret\n---\n# a comment\n---\nkind: CustomResourceDefinition\n---\n{Old}"
        );

        Assert.Equal(["ConfigMap", "DaemonSet"], objects.Select(o => o.Kind));
        Assert.Single(crds);
    }

    [Fact]
    public void Read_NameThatAShellWouldRun_IsRefused() =>
        Assert.ThrowsAny<FormatException>(() => NetworkObject.Read(With(Old, "name: net,", "name: a;b,")));

    private static string With(string text, string old, string other) => text.Replace(old, other, StringComparison.Ordinal);
}
