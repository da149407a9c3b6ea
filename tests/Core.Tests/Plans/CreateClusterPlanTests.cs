using System.Globalization;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Plans;

public sealed class CreateClusterPlanTests
{
    [Fact]
    public void Build_ThreeMastersTwoWorkers_MatchesTheGoldenOutline()
    {
        var plan = CreateClusterPlan.Build(Samples.Input());
        var text = new StringBuilder((plan.Title + "\n").English);
        foreach (var stage in plan.Stages)
        {
            var previous = stage.WithPrevious ? ", with the previous" : "";
            text.Append(
                CultureInfo.InvariantCulture,
                $"\n{stage.Key} (step {stage.Step}): {stage.Title}, {stage.Width} at once{previous}\n"
            );
            foreach (var host in stage.Hosts)
            {
                text.Append(CultureInfo.InvariantCulture, $"  {host.Member.HostName} {host.Member.Address} {host.Member.Role}\n");
                text.AppendJoin("", host.Commands.Select(c => $"    {c.Kind}: {c.Sentence}\n"));
            }
        }

        Golden.Match("plan.create-cluster", new Abridger().Show([("plan", text.ToString())]));
    }

    [Fact]
    public void Build_OneMaster_HasNoStageWithoutHosts()
    {
        var plan = CreateClusterPlan.Build(Samples.Input(masters: 1, workers: 0));

        Assert.DoesNotContain(plan.Stages, s => s.Key is "join-control-plane" or "join-worker" or "load-balancer");
        Assert.All(plan.Stages, s => Assert.NotEmpty(s.Hosts));
    }

    [Theory]
    [InlineData(3, 2, "h4", true)]
    [InlineData(3, 0, "h1", false)]
    [InlineData(1, 1, "h1", false)]
    public void Build_SeveralNodes_SpreadsDnsOnceTwoAreReady(int masters, int workers, string host, bool besideVerification)
    {
        var stages = CreateClusterPlan.Build(Samples.Input(masters: masters, workers: workers)).Stages;

        var spread = Assert.Single(stages.SkipWhile(s => s.Key != "verify-node"), s => s.Key == "spread-dns");
        Assert.Equal((host, besideVerification), (Assert.Single(spread.Hosts).Member.HostName, spread.WithPrevious));
    }

    [Fact]
    public void Build_Masters_ChangeOneAtATime()
    {
        var plan = CreateClusterPlan.Build(Samples.Input());

        Assert.All(plan.Stages.Where(s => s.Step is "kubeadm-init" or "join-control-plane" or "pod-network"), s =>
            Assert.Equal(1, s.Width)
        );
        Assert.Equal(["h2", "h3"], plan.Stages.Single(s => s.Step == "join-control-plane").Hosts.Select(h => h.Member.HostName));
    }

    [Theory]
    [InlineData(Samples.OldVersion, 3, "h2")]
    [InlineData(Samples.OldVersion, 1, "")]
    [InlineData(Samples.NewVersion, 3, "")]
    public void Build_SecondMasterInterruptsTheQuorum_ReleasesExpiredLeases(string version, int masters, string hosts)
    {
        var stages = CreateClusterPlan.Build(Samples.Input(version, masters)).Stages.Where(s => s.Step == "expired-leases");

        Assert.Equal(hosts, string.Join(' ', stages.SelectMany(s => s.Hosts).Select(h => h.Member.HostName)));
    }

    [Fact]
    public void Build_StageKeys_AreUniqueAndValidInUnitNames()
    {
        var keys = CreateClusterPlan.Build(Samples.Input()).Stages.Select(s => s.Key).ToList();

        Assert.Equal(keys.Count, keys.Distinct().Count());
        Assert.All(keys, k => Assert.Matches("^[a-z][a-z0-9-]*$", k));
    }

    [Fact]
    public void Hash_SamePlan_IsTheSame() =>
        Assert.Equal(CreateClusterPlan.Build(Samples.Input()).Hash(), CreateClusterPlan.Build(Samples.Input()).Hash());

    [Fact]
    public void Hash_AnotherVip_Differs()
    {
        var spec = Samples.Spec();

        var other = CreateClusterPlan.Build(new PlanInput(Samples.ClusterId, spec with { VirtualIp = "10.103.97.3" }, Samples.Package()));

        Assert.NotEqual(CreateClusterPlan.Build(Samples.Input()).Hash(), other.Hash());
    }

    [Fact]
    public void FromJson_OfToJson_IsTheSamePlan()
    {
        var plan = CreateClusterPlan.Build(Samples.Input());

        var read = EarlierPlans.Read(plan.ToJson());

        Assert.Equal(plan.Hash(), read.Hash());
        Assert.Equal(plan.Stages[0].Hosts[0].Commands[0].Script, read.Stages[0].Hosts[0].Commands[0].Script);
    }

    [Fact]
    public void FromJson_StagesWithArguments_KeepThem()
    {
        var stages = Samples.Stages().Where(s => s.Arguments is not null).ToList();

        var read = EarlierPlans.Read(new Plan("Test", stages, Samples.Spec()).ToJson()).Stages;

        Assert.Equal(
            [
                "send-package",
                "check-settings",
                "kubelet-certificate",
                "drain-node",
                "renew-certificates",
                "api-server-names",
                "admit-admin-group",
                "verify-old-admin-refused",
                "images-of-nodes",
                "change-network-objects",
                "replace-network-pod",
                "finish-network-update",
                "roll-back-network",
                "room-for-etcd",
                "keep-pods-admitted",
                "address-pool",
                "node-labels",
                "add-on",
                "copy-cas",
                "confirm-extension",
                "configure-control-plane",
                "configure-kubelet",
                "configure-kubeadm-add-on",
                "remove-kubeadm-add-on",
                "store-settings",
                "save-backup",
                "reconcile-restored",
                "check-edits",
                "store-edits",
                "move-stray-manifests",
                "master-files",
                "enter-maintenance",
                "run-command",
                "restart-host",
                "upgrade-check-cluster",
                "upgrade-control-plane",
                "upgrade-node",
            ],
            read.Select(s => s.Step)
        );
        Assert.Equal(stages.Select(s => s.Arguments!.Value.GetRawText()), read.Select(s => s.Arguments!.Value.GetRawText()));
        Assert.Equal("""{"minutes":5,"force":false}""", read.Single(s => s.Step == "drain-node").Arguments!.Value.GetRawText());
    }

    [Fact]
    public void FromJson_PlanStoredBeforeStagesHadEffects_HasThem()
    {
        var plan = CreateClusterPlan.Build(Samples.Input());
        var earlier = System.Text.RegularExpressions.Regex.Replace((plan with { Format = 0 }).ToJson(), "\"effect\":\"[A-Za-z]+\",?", "");

        var read = EarlierPlans.Read(earlier);

        Assert.DoesNotContain("\"effect\":", earlier);
        Assert.Equal(plan.Stages.Select(s => s.Effect), read.Stages.Select(s => s.Effect));
        Assert.Equal(plan.Joining(), read.Joining());
    }

    [Fact]
    public void FromJson_StageOfAnyStep_HasTheStepsEffect() => Assert.All(AllSteps.Catalog.Keys.Select(AllSteps.Catalog.Find), step =>
        {
            var plan = new Plan("", [new Stage(step.Key, step.Key, "", 1, [])], Samples.Spec()) { Format = 0 };

            Assert.Equal(step.Effect, Assert.Single(EarlierPlans.Read(plan.ToJson()).Stages).Effect);
        });

    [Fact]
    public void FromJson_Null_IsAnError() => Assert.Throws<System.Text.Json.JsonException>(() => EarlierPlans.Read("null"));

    [Fact]
    public void Steps_OfTheCatalog_AreFoundByKey()
    {
        Assert.All(AllSteps.Catalog.Keys, key => Assert.Equal(key, AllSteps.Catalog.Find(key).Key));
        Assert.Contains("frobnicate", Assert.Throws<PlanNotRunnableException>(() => AllSteps.Catalog.Find("frobnicate")).Message);
    }

    [Fact]
    public void FinalLines_WorkerAndMaster_PointTheApiNameToVipAndSelf()
    {
        var spec = Samples.Spec();

        Assert.Equal(["10.0.0.12 h2", "10.0.0.12 apiserver.cluster.local"], ConfigureApiServerName.FinalLines(spec, spec.Members[1]));
        Assert.Equal(
            ["10.0.0.14 h4", "10.103.97.2 apiserver.cluster.local"],
            ConfigureApiServerName.FinalLines(spec, spec.Members.First(m => m.Role == NodeRole.Worker))
        );
    }
}
