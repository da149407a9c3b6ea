using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Plans;

public sealed class UpgradeClusterPlanTests
{
    [Fact]
    public void Build_WithRegistries_ComparesThemBeforeAnyNodeIsUpgraded()
    {
        var plan = Build(Samples.Spec() with { Registries = [Runtime.RegistrySamples.Hub] }, "v1.21.2");

        Assert.Contains("registries", plan.Stages.Select(s => s.Key).TakeWhile(k => k != "upgrade-snapshot"));
    }

    [Theory]
    [InlineData("v1.21.2", true)]
    [InlineData("v1.20.7", false)]
    public void Build_WorkloadsOnMasters_RemovesTheLabelThatKubeadmAdds(string version, bool removes) =>
        Assert.Equal(removes, Build(Samples.Spec() with { WorkloadsOnMasters = true }, version).Stages.Any(s => s.Step == "node-labels"));

    [Fact]
    public void Build_OneVersion_UpgradesOneMasterAfterTheOtherThenTheWorkers()
    {
        var plan = Build(Samples.Spec(), "v1.21.2");

        Assert.Equal("Upgrade cluster blue from v1.20.2 to v1.21.2", plan.Title);
        Assert.Equal(
            [
                "upgrade-check-cluster",
                "upgrade-check-host",
                "send-package",
                "import-images",
                "check-settings",
                "upgrade-snapshot",
                "configure-upgrade",
                .. OfMaster("h1"),
                .. OfMaster("h2"),
                .. OfMaster("h3"),
                "lists-with-all",
                "cordon-workers",
                "upgrade-workers",
                "verify-node-workers",
                "kubectl",
                "verify-node",
                "unpin-images",
                "verify-upgrade",
                "spread-dns",
                "delete-staged-files",
            ],
            plan.Stages.Select(s => s.Key)
        );
        Assert.Equal("v1.21.2", plan.Spec.Version.ToString());
        Assert.Null(plan.Milestones);

        static string[] OfMaster(string name) =>
            [
                $"move-dns-pods-{name}",
                $"lists-without-{name}",
                $"upgrade-control-plane-{name}",
                $"etcd-probes-{name}",
                $"keep-certificate-validity-{name}",
                $"upgrade-node-{name}",
                $"verify-node-{name}",
            ];
    }

    [Fact]
    public void Build_Masters_LeaveTheListsOfWorkersDuringTheirUpgrade()
    {
        var plan = Build(Samples.Spec(), "v1.21.2");

        Assert.DoesNotContain("10.0.0.12", Lists("lists-without-h2"), StringComparison.Ordinal);
        Assert.Contains("10.0.0.11", Lists("lists-without-h2"), StringComparison.Ordinal);
        Assert.Contains("10.0.0.12", Lists("lists-without-h3"), StringComparison.Ordinal);
        Assert.Contains("10.0.0.13", Lists("lists-with-all"), StringComparison.Ordinal);

        string Lists(string stage) => plan.Stages.Single(s => s.Key == stage).Hosts[0].Commands.Single(c => c.Key == "install").Script;
    }

    [Fact]
    public void Build_OnlyTheFirstMaster_UpgradesTheObjectsOfTheCluster()
    {
        var plan = Build(Samples.Spec(), "v1.21.2");

        Assert.Contains("upgrade apply v1.21.2 --yes", Script("h1"), StringComparison.Ordinal);
        Assert.Contains("upgrade node --certificate-renewal=false", Script("h2"), StringComparison.Ordinal);
        Assert.Contains("upgrade node --certificate-renewal=false", Script("h3"), StringComparison.Ordinal);

        string Script(string master) =>
            plan.Stages.Single(s => s.Key == $"upgrade-control-plane-{master}").Hosts[0].Commands.Single(c => c.Key == "upgrade").Script;
    }

    [Fact]
    public void Build_SeveralVersions_StoresEachAndBeginsWithTheMasterThatWasNotTheLast()
    {
        var plan = Build(Samples.Spec(), "v1.21.2", "v1.22.17", "v1.23.17");
        var keys = plan.Stages.Select(s => s.Key).ToList();

        Assert.Equal("Upgrade cluster blue from v1.20.2 to v1.21.2, then v1.22.17, then v1.23.17", plan.Title);
        Assert.Equal(keys.Count, keys.Distinct().Count());
        Assert.All(keys, k => Assert.Matches("^[a-z0-9-]+$", k));
        Assert.Equal(["v1.21.2", "v1.22.17"], plan.Milestones!.Select(m => m.Spec.Version.ToString()));
        Assert.Equal(["verify-upgrade", "2-verify-upgrade", "3-verify-upgrade"], plan.Parts().Select(p => p.Stages[^3].Key));
        Assert.Equal(
            ["h1 h2 h3", "h2 h3 h1", "h3 h1 h2"],
            plan.Parts()
                .Select(p =>
                    string.Join(' ', p.Stages.Where(s => s.Step == "upgrade-control-plane").Select(s => s.Hosts[0].Member.HostName))
                )
        );
        Assert.EndsWith("(v1.22.17)", plan.Stages.Single(s => s.Key == "2-upgrade-workers").Title.English, StringComparison.Ordinal);
    }

    [Fact]
    public void Build_SeveralVersions_MastersReturnToTheListsAlsoAfterAFailure()
    {
        var stages = Build(Samples.Spec(), "v1.21.2", "v1.22.17").Stages;

        Assert.Equal(
            [.. Enumerable.Repeat("lists-with-all", 3), .. Enumerable.Repeat("2-lists-with-all", 3)],
            stages.Select(s => s.UndoneBy).OfType<string>()
        );
        Assert.Contains(stages, s => s.Key == "2-lists-with-all");
    }

    // Such as the stages of the master "a" for the second version, and those of the master "a-2" for the first one.
    [Fact]
    public void Build_SeveralVersionsAndHostsWithNumbers_HasNoKeyTwice()
    {
        var spec = Samples.Spec();
        string[] names = ["a", "a-2", "a-3", "b", "b-2"];
        var plan = Build(
            spec with
            {
                Members = [.. spec.Members.Zip(names, (m, name) => m with { HostName = name, NodeName = name })],
            },
            "v1.21.2",
            "v1.22.17",
            "v1.23.17"
        );

        Assert.Equal(plan.Stages.Count, plan.Stages.DistinctBy(s => s.Key).Count());
    }

    [Fact]
    public void Build_Workers_AreUpgradedInAWave()
    {
        var stages = Build(Samples.Spec(), "v1.21.2").Stages.Where(s => s.Key is "cordon-workers" or "upgrade-workers").ToList();

        Assert.Equal((2, 1, true), (stages[0].Wave!.Value, stages[0].MostFailed, stages[1].WithPrevious));
        Assert.All(stages, s => Assert.Equal(2, s.Width));
        Assert.All(stages, s => Assert.Equal(["h4", "h5"], s.Hosts.Select(h => h.Member.HostName)));
        Assert.Contains("most='3'", stages[0].Hosts[0].Commands.Single(c => c.Key == "cordon").Script, StringComparison.Ordinal);
    }

    [Fact]
    public void Build_SeveralVersions_PausesOnlyWhileAllMastersHaveTheSame() =>
        Assert.Equal(
            ["upgrade-check-cluster", "upgrade-snapshot", "2-upgrade-check-cluster", "2-upgrade-snapshot"],
            Build(Samples.Spec(), "v1.21.2", "v1.22.17").Stages.Where(s => s.MayPause).Select(s => s.Key)
        );

    [Fact]
    public void Build_PackageOnTheWayHasAPatchOfEtcd_InstallsItOnAllMastersBeforeKubeadmRuns()
    {
        var stages = Build(Samples.Spec("v1.32.0"), "v1.33.0", "v1.34.3", "v1.35.0").Stages;

        Assert.Equal(
            "2-upgrade-snapshot 2-configure-upgrade 2-etcd-lists-without-h2 2-update-etcd-h2 2-etcd-lists-without-h3 2-update-etcd-h3 "
                + "2-etcd-lists-without-h1 2-update-etcd-h1",
            string.Join(' ', stages.Select(s => s.Key).SkipWhile(k => k != "2-upgrade-snapshot").TakeWhile(k => k != "2-move-dns-pods-h2"))
        );
        Assert.Equal([false, false, false], stages.Where(s => s.Step == "update-etcd").Select(s => s.WithPrevious));
    }

    [Fact]
    public void Build_OnlyMaster_StaysInTheLists()
    {
        var plan = Build(Samples.Spec(masters: 1), "v1.21.2");

        Assert.DoesNotContain(plan.Stages, s => s.Key.StartsWith("lists-", StringComparison.Ordinal));
    }

    // kubeadm writes its own default of a year when it first writes a configuration with the validity.
    [Theory]
    [InlineData("v1.29.0", "v1.30.0", false)]
    [InlineData("v1.30.0", "v1.31.0", true)]
    public void Build_ConfigurationWithTheValidity_IsCorrectedAfterTheMasters(string before, string after, bool isCorrected) =>
        Assert.Equal(
            isCorrected ? ["configure-upgrade", "configure-upgrade-validity"] : ["configure-upgrade"],
            Build(Samples.Spec(before), after).Stages.Where(s => s.Step == "configure-upgrade").Select(s => s.Key)
        );

    [Theory]
    [InlineData("mirror/coredns:own", "revert-coredns-image ")]
    [InlineData("k8s.gcr.io/coredns:1.7.0", "")]
    public void Build_WithEditsByHand_StoresThemOnceAndChecksEachNodeBeforeItsTurn(string dns, string revert)
    {
        var spec = Samples.Spec(masters: 2);
        var image = new Difference(
            "corednsdeployment",
            ["[name=coredns]", "image"],
            ConfigurationNode.Text("mirror/coredns:1.7.0"),
            ConfigurationNode.Text(dns),
            null
        );
        var edits = new EditHandling(spec)
        {
            Known = [],
            Values = [new("KubeletConfiguration", ["maxPods"], null)],
            Undone = [image],
        };

        var plan = UpgradeClusterPlan.Build(
            Samples.ClusterId,
            spec,
            [Samples.OtherPackage("v1.21.2"), Samples.OtherPackage("v1.22.17")],
            [.. spec.ControlPlane],
            [.. spec.Workers],
            new(1, 1),
            new(),
            edits
        );

        Assert.Equal(
            $"check-edits-to-store store-edits check-edits {revert}check-edits-h2 check-edits-workers "
                + "2-check-edits 2-check-edits-h1 2-check-edits-workers",
            string.Join(' ', plan.Stages.Select(s => s.Key).Where(k => k.Contains("edits") || k.Contains("revert")))
        );
        Assert.Equal(["check-edits-to-store", "check-edits"], plan.Stages.Where(s => s.MayPause).Take(2).Select(s => s.Key));
    }

    private static Plan Build(ClusterSpec spec, params string[] versions) =>
        UpgradeClusterPlan.Build(
            Samples.ClusterId,
            spec,
            [.. versions.Select(v => v == "v1.34.3" ? Samples.PackageWithEtcdUpdate() : Samples.OtherPackage(v))],
            [.. spec.ControlPlane],
            [.. spec.Workers],
            new WorkerWave(2, 3, 1),
            new DrainOptions()
        );
}
