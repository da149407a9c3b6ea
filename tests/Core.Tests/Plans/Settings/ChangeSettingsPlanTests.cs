using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Tests.Plans;

public sealed class ChangeSettingsPlanTests
{
    private const string Flag = "{extraArgs: [{name: a, value: /etc/kubernetes/pki/own}]}";

    [Fact]
    public void Build_FlagOfTheApiServer_UnlistsEachMasterAndTakesTheLeaderLast()
    {
        var plan = Build(Samples.Spec(), With($"apiServer: {Flag}"));

        Assert.Equal(
            [
                "lists-without-h2",
                "configure-control-plane-h2",
                "lists-without-h3",
                "configure-control-plane-h3",
                "lists-without-h1",
                "configure-control-plane-h1",
                "lists-with-all",
                "store-settings",
            ],
            plan.Stages.Where(s => s.Step is "load-balancer" or "configure-control-plane" or "store-settings").Select(s => s.Key)
        );
        Assert.Equal("kube-apiserver on masters h2, h3, h1", Assert.Single(plan.Restarts!));
        Assert.Null(plan.Warning);
    }

    [Fact]
    public void Build_PatchForOneScheduler_LeavesOtherMastersAndTheLoadBalancersAlone()
    {
        var plan = Build(Samples.Spec(), Samples.Spec() with { Patches = [new("kube-scheduler", "spec: {}") { Nodes = ["h3"] }] });

        Assert.Equal("kube-scheduler on master h3", Assert.Single(plan.Restarts!));
        Assert.DoesNotContain(plan.Stages, s => s.Step == "load-balancer");
    }

    [Theory]
    [InlineData("old", null)]
    [InlineData("new", "kube-scheduler on masters h2, h3, h1")]
    public void Build_FileOfAFlag_RestartsItsComponentIfItChanges(string content, string? restart)
    {
        var before = With($"scheduler: {Flag}") with { Files = [new("/etc/kubernetes/pki/own", new("old"))] };

        var plan = Build(before, before with { Files = [new("/etc/kubernetes/pki/own", new(content))] });

        Assert.Equal(restart, plan.Restarts?.Single().English);
    }

    [Theory]
    [InlineData(1, "apiServer: " + Flag)]
    [InlineData(2, "etcd: {local: " + Flag + "}")]
    public void Build_TooFewMastersForTheRestart_WarnsOfTheOutage(int masters, string fields) =>
        Assert.Equal(ChangeSettingsMessages.ApiPauses, Build(Samples.Spec(masters: masters), With(fields, masters)).Warning);

    [Fact]
    public void Build_AMemberIsUnhealthy_RestartsNothing()
    {
        var member = Samples.Etcd(Samples.Spec().Members[0]);
        var down = member with { Member = member.Member with { Healthy = false } };

        Assert.Throws<ConflictException>(() =>
            ChangeSettingsPlan.Build(Samples.ClusterId, new(Samples.Spec(), With($"apiServer: {Flag}")), [down])
        );
    }

    private static ClusterSpec With(string fields, int masters = 3) =>
        Samples.Spec(masters: masters) with
        {
            KubeadmConfiguration = "kind: ClusterConfiguration\n" + fields,
        };

    private static Plan Build(ClusterSpec before, ClusterSpec after) =>
        ChangeSettingsPlan.Build(
            Samples.ClusterId,
            new(before, after),
            [.. before.ControlPlane.Select(m => Samples.Etcd(m, m.HostName == "h1"))]
        );
}
