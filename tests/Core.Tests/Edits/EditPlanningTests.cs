using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Tests.Changes;

namespace ClusterPanel.Core.Tests.Edits;

public sealed class EditPlanningTests
{
    private readonly ClusterChangeBench _bench = new();
    private readonly EditWatch _watch = new();
    private readonly EditedHosts _hosts;

    public EditPlanningTests() => _hosts = new(_bench);

    private ChangeSettings Keep => new(Samples.ClusterId, _bench.Cluster.Spec);

    private static AddNodes AddMaster => new(Samples.ClusterId, [Samples.HostId(6)], []);

    [Fact]
    public async Task Watch_OneNodeChanges_RunsKubeadmOnlyThere()
    {
        Assert.Empty((await ReadAsync()).All);
        _bench.Sessions.Ran.Clear();
        _hosts.Flags["h2"] += " --v=2";

        var edit = Assert.Single((await ReadAsync()).All);

        Assert.Equal(("--v", null, "2", "h2"), (edit.Field, edit.Expected, edit.Actual, edit.Nodes.Single()));
        Assert.Equal(["h2"], _bench.Sessions.Ran.Where(r => r.Command.Summary == EditMessages.Render).Select(r => r.Host));
    }

    [Fact]
    public async Task Backup_OneNodeChangedSinceTheLast_HasItsEditAndOtherwiseRunsNoKubeadm()
    {
        _bench.Backups.RecoveryKey = "key";
        var backup = new BackUpCluster(Samples.ClusterId);
        await _bench.PlanAsync(backup);
        _bench.Sessions.Ran.Clear();

        await _bench.PlanAsync(backup);
        Assert.DoesNotContain(_bench.Sessions.Ran, r => r.Command.Summary == EditMessages.Render);

        _hosts.Flags["h2"] += " --v=2";
        Assert.Equal(["h2"], Assert.Single((await _bench.PlanAsync(backup)).Spec.Patches!).Nodes!);
    }

    [Fact]
    public async Task Keep_FlagsOfAllAndOfOne_BecomeSettingsWithoutARestart()
    {
        _hosts.AddEverywhere("--profiling=false");
        _hosts.Flags["h2"] += " --v=2";

        var plan = await _bench.PlanAsync(Keep);

        Assert.Contains("profiling", plan.Spec.KubeadmConfiguration, StringComparison.Ordinal);
        Assert.Equal(["h2"], Assert.Single(plan.Spec.Patches!).Nodes!);
        Assert.Equal(["check-edits", "store-edits", "store-settings"], plan.Stages.Select(s => s.Key));
    }

    [Theory]
    [InlineData(" --v=3", 1)]
    [InlineData("", 0)]
    public async Task Keep_SameFieldAgain_ReplacesItsPatch(string flag, int patches)
    {
        _hosts.Flags["h2"] += " --v=2";
        _bench.Cluster.Spec = (await _bench.PlanAsync(Keep)).Spec;
        _hosts.Flags["h2"] = EditedHosts.Usual + flag;

        _bench.Cluster.Spec = (await _bench.PlanAsync(Keep)).Spec;

        Assert.Equal(patches, _bench.Cluster.Spec.Patches?.Count ?? 0);
        Assert.Empty((await ReadAsync()).All);
    }

    [Fact]
    public async Task EditOfTheConfigMap_NoMasterHasIt_IsAppliedByKeepButNotByAJoin()
    {
        _hosts.MapFlags = "v: 2";

        Assert.Equal(["h1", "h2", "h3"], Restarted(await _bench.PlanAsync(Keep)));
        Assert.Null((await _bench.PlanAsync(AddMaster)).Spec.KubeadmConfiguration);
    }

    [Fact]
    public async Task Revert_OnOneMasterAndInTheConfigMap_UndoesBoth()
    {
        (_hosts.Flags["h2"], _hosts.MapFlags) = (EditedHosts.Usual + " --v=2", "v: 2");

        var plan = await _bench.PlanAsync(Keep with { Revert = [(await ReadAsync()).All[^1].Id] });

        Assert.Equal(["h2"], Restarted(plan));
        Assert.Equal((null, null), (plan.Spec.KubeadmConfiguration, plan.Spec.Patches));
        Assert.Contains(plan.Stages, s => s.Key == "store-edits");
    }

    [Fact]
    public async Task Revert_UnknownId_NamesTheField() =>
        Assert.Equal(
            "revert",
            (await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PlanAsync(Keep with { Revert = ["x"] }))).Errors.Single().Field
        );

    [Fact]
    public async Task Revert_Encryption_IsRefusedEvenIfAccepted()
    {
        _hosts.AddEverywhere("--encryption-provider-config=/etc/kubernetes/pki/keys.yaml");
        var edit = (await ReadAsync()).All.Single();

        var e = await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(Keep with { Revert = [edit.Id], Accepted = [edit.Id] }));

        Assert.Equal((false, EditMessages.KeyNeeded(edit.Text)), (edit.CanRevert, e.Reason));
    }

    [Fact]
    public async Task NewSetting_SameFieldIsEdited_Wins()
    {
        _hosts.Flags["h2"] += " --v=2 --profiling=false";

        var plan = await _bench.PlanAsync(Set("apiServer"));

        Assert.Contains("--profiling", Assert.Single(plan.Spec.Patches!).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Secret_InAFlag_StopsOnlyAChangeThatLosesItUntilThatIsAccepted()
    {
        _hosts.Flags["h2"] += " --client-secret=hunter2";
        var edit = (await ReadAsync()).All.Single();

        await _bench.PlanAsync(Set("scheduler"));
        var e = await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(Set("apiServer")));
        var plan = await _bench.PlanAsync(Set("apiServer") with { Accepted = [edit.Id] });

        Assert.Contains(edit.Id, e.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", edit + e.Message + plan.ToJson(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Keep_KubeadmDoesNotReproduceIt_IsNotClaimed()
    {
        // This kubeadm takes the escape of the dollar sign for text.
        _hosts.Flags["h2"] += " --a=$b";

        var e = await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(Set("apiServer")));

        Assert.Contains(EditMessages.NotReproduced.English, e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Upgrade_FlagInTheUnitOfKubelet_NeedsAcceptanceAndKeepsTheRest()
    {
        _hosts.More = EditedHosts.Section("unit", "--max-pods=200\n");
        _hosts.AddEverywhere("--v=2");
        var next = Samples.OtherPackage("v1.21.2");
        _bench.Packages.Packages.Add(next);
        var upgrade = new UpgradeCluster(Samples.ClusterId, [next.Id]);

        await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(upgrade));
        var plan = await _bench.PlanAsync(upgrade with { Accepted = [(await ReadAsync()).All.Single(e => e.Actual == "200").Id] });

        Assert.Contains("extraArgs", plan.Difference, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Upgrade_ImageRepositoryOfNoPackage_NeedsAcceptance()
    {
        var next = Samples.OtherPackage("v1.21.2");
        _bench.Packages.Packages.Add(next);
        var upgrade = new UpgradeCluster(Samples.ClusterId, [next.Id]);
        _hosts.Repository = "k8s.gcr.io";
        await _bench.PlanAsync(upgrade);
        _hosts.Repository = "registry.example.org/k8s";

        var risk = Assert.Single((await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(upgrade))).Risks);

        Assert.Contains(_hosts.Repository, risk.What.English, StringComparison.Ordinal);
        Assert.Equal([risk.Name], (await _bench.PlanAsync(upgrade with { Accepted = [risk.Name] })).Accepted);
    }

    [Fact]
    public async Task StrayFiles_Kept_OnlyACopyOfAManifestIsStillNamed()
    {
        _hosts.More = EditedHosts.Section("stray", "kube-vip.yaml") + EditedHosts.Section("copy", "etcd.yaml.bak");

        _bench.Cluster.Spec = (await _bench.PlanAsync(Keep)).Spec;

        var copy = Assert.Single((await ReadAsync()).All);
        Assert.Equal(EditMessages.HidesManifest, copy.WhyNotKept);
        Assert.Equal(3, (await _bench.PlanAsync(Keep with { Revert = [copy.Id] })).Stages.Count(s => s.Step == "move-stray-manifests"));
    }

    [Fact]
    public async Task Upgrade_CopyOfAManifest_IsMovedAfterTheSnapshotAndAReadingOfEtcd()
    {
        _hosts.More = EditedHosts.Section("copy", "etcd.yaml.bak");
        var next = Samples.OtherPackage("v1.21.2");
        _bench.Packages.Packages.Add(next);

        var plan = await _bench.PlanAsync(new UpgradeCluster(Samples.ClusterId, [next.Id]) { Accepted = [(await ReadAsync()).All[0].Id] });

        var moves = plan.Stages.SkipWhile(s => s.Step != "upgrade-snapshot").Where(s => s.Step == "move-stray-manifests");
        Assert.Equal(["members", "members", "members"], moves.Select(s => s.Hosts[0].Commands[0].Key));
    }

    [Fact]
    public async Task Replacement_OfADeadMaster_GetsTheFlagsAndFilesOfTheOthers()
    {
        _hosts.AddEverywhere("--oidc-ca-file=/etc/kubernetes/pki/oidc.pem");
        _bench.SwitchOff("h3");

        var plan = await _bench.PlanAsync(new ReplaceMaster(Samples.ClusterId, Samples.HostId(3), Samples.HostId(6), true, new()));

        Assert.Equal(_hosts.Content, Assert.Single(plan.Spec.Files!).Content.Content);
        Assert.Contains("store-edits", plan.Stages.Select(s => s.Key).TakeWhile(k => k != "join-control-plane"));
        Assert.Contains("--oidc-ca-file", plan.Warning!.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Repair_OnlyOneMasterResponds_KeepsItsEditForItAloneAndTakesNoFile()
    {
        _hosts.AddEverywhere("--oidc-ca-file=/etc/kubernetes/pki/oidc.pem");
        _bench.Sessions.OnOpen = host =>
        {
            if (host.Name is "h2" or "h3")
            {
                throw new Core.Hosts.HostUnreachableException(host.Name, "no route");
            }
        };

        var plan = await _bench.PlanAsync(new RepairNodes(Samples.ClusterId, [Samples.HostId(1)]));

        Assert.Equal(["h1"], Assert.Single(plan.Spec.Patches!).Nodes!);
        Assert.Null(plan.Spec.Files);
    }

    [Fact]
    public async Task Repair_ProgramExitsWithAnEdit_NamesItAndKeepsNoSetting()
    {
        BreakApiServerByHand();

        var plan = await _bench.PlanAsync(new RepairNodes(Samples.ClusterId, [Samples.HostId(2)]));

        Assert.Null(plan.Spec.Patches);
        Assert.Contains("--no-such-flag", plan.Warning!.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Upgrade_ProgramExitsWithAnEdit_NeverMakesItASetting()
    {
        var next = Samples.OtherPackage("v1.21.2");
        _bench.Packages.Packages.Add(next);
        var upgrade = new UpgradeCluster(Samples.ClusterId, [next.Id]);
        BreakApiServerByHand();

        var risk = Assert.Single((await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(upgrade))).Risks);
        var plan = await _bench.PlanAsync(upgrade with { Accepted = [risk.Name] });

        Assert.Matches("--no-such-flag.*fails a test", risk.What.English);
        Assert.Null(plan.Spec.Patches);
    }

    [Fact]
    public async Task File_OtherContentOnAllMasters_IsKeptOrReverted()
    {
        _hosts.AddEverywhere("--oidc-ca-file=/etc/kubernetes/pki/oidc.pem");
        _bench.Cluster.Spec = (await _bench.PlanAsync(Keep)).Spec;
        (_hosts.Content, _hosts.MapFlags) = ([7], "oidc-ca-file: /etc/kubernetes/pki/oidc.pem");

        var kept = await _bench.PlanAsync(Keep);
        var reverted = await _bench.PlanAsync(Keep with { Revert = [(await ReadAsync()).All.Single().Id] });

        Assert.Equal([7], kept.Spec.Files!.Single().Content.Content!);
        Assert.Equal((0, 3), (Restarted(kept).Count(), Restarted(reverted).Count()));
    }

    [Fact]
    public async Task Manifest_Deleted_IsRevertedWithTheEditsOfTheOtherMasters()
    {
        _hosts.Flags.Remove("h2");
        _hosts.AddEverywhere("--profiling=false");
        var edit = (await ReadAsync()).All.Single(e => e.Field.Length == 0);

        var preview = await _bench.PreviewAsync(Keep with { Revert = [edit.Id] });

        Assert.Equal((EditMessages.ManifestDeleted("kube-apiserver (h2)"), EditMessages.ManifestNeeded), (edit.Text, edit.WhyNotKept));
        Assert.Equal(["h2"], Restarted(preview.Plan));
        Assert.Contains("profiling", preview.Plan.Spec.KubeadmConfiguration, StringComparison.Ordinal);
        Assert.Equal(["Edit.Kept", "Edit.Undone"], preview.Warnings.Select(w => w.Code));
    }

    [Fact]
    public async Task NewSetting_KubeadmOfAMasterCannotReadTheConfiguration_IsRefused()
    {
        _bench.UpgradeAllBut("h2", ready: false);
        _bench.Api.Nodes[1] = _bench.Api.Nodes[1] with { Version = "v1.22.0" };

        var e = await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(Set("scheduler")));

        Assert.Equal("ChangeSettings.KubeadmTooOld", e.Reason.Code);
    }

    [Theory]
    [InlineData("h2")]
    [InlineData("h4")]
    public async Task NewSetting_UpgradeIsHalfDone_ReachesAllMasters(string older)
    {
        _bench.UpgradeAllBut(older);

        var plan = await _bench.PlanAsync(Set("scheduler"));

        Assert.Equal(["h1", "h2", "h3"], Restarted(plan));
        Assert.Equal("ChangeSettings.UpgradeRemains", plan.Warning?.Code);
        Assert.All(plan.Stages, s => Assert.Equal(s.Step == "check-edits", s.MayRepeat));
    }

    [Fact]
    public async Task NewSetting_MasterHasNotJoined_IsRefused()
    {
        _bench.Etcd = Steps.Etcdctl.Members("h1", "h2");

        var e = await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(Set("scheduler")));

        Assert.Equal("ChangeSettings.MasterAbsent", e.Reason.Code);
    }

    [Fact]
    public async Task Join_AllMastersLackAFlagOfKubeadm_NeedsAcceptance()
    {
        _hosts.Flags["h1"] = _hosts.Flags["h2"] = _hosts.Flags["h3"] = "--v=1";

        await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(AddMaster));
        await _bench.PlanAsync(AddMaster with { Accepted = [(await ReadAsync()).All.Single(e => e.Actual is null).Id] });
    }

    [Fact]
    public async Task Rebuild_MasterHasEditsThatCannotBeKept_AsksForThoseOfAllAndNamesItsOwn()
    {
        _hosts.Flags["h1"] = _hosts.Flags["h2"] = _hosts.Flags["h3"] = "--v=1";
        _hosts.Flags["h2"] += " --client-secret=hunter2";
        var rebuild = new RebuildNode(Samples.ClusterId, Samples.HostId(2), new());

        var risk = Assert.Single((await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(rebuild))).Risks);
        var plan = await _bench.PlanAsync(rebuild with { Accepted = [risk.Name] });

        Assert.Contains("--client-secret", plan.Warning!.English, StringComparison.Ordinal);
        await _bench.PlanAsync(rebuild with { HostId = Samples.HostId(4) });
    }

    private static ChangeSettings Set(string component) =>
        new(
            Samples.ClusterId,
            new()
            {
                KubeadmConfiguration =
                    $"apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\n{component}: {{extraArgs: {{v: '5'}} }}",
            }
        );

    private static IEnumerable<string> Restarted(Plan plan) =>
        plan.Stages.Where(s => s.Step == "configure-control-plane").Select(s => s.Hosts[0].Member.HostName).Order(StringComparer.Ordinal);

    private Task<HandEdits> ReadAsync() =>
        _watch.ReadAsync(
            _bench.Cluster,
            new MemberReader(new FakeHostStore(Enumerable.Range(1, 5).Select(Samples.Host)), _bench.Sessions),
            new FakeClusterStore(),
            Samples.Now,
            TestContext.Current.CancellationToken
        );

    private void BreakApiServerByHand()
    {
        _hosts.Flags["h2"] += " --no-such-flag=1";
        var other = _bench.Sessions.Respond;
        _bench.Sessions.Respond = (host, command, stop) =>
            host.Name == "h2" && command.Summary == MonitoringMessages.ReadNodeState
                ? Task.FromResult(FakeSessions.Ok("exits kube-apiserver unknown flag"))
                : other(host, command, stop);
    }
}
