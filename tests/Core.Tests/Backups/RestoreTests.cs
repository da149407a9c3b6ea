using System.Text;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Changes;
using ClusterPanel.Core.Tests.Kubeadm;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Backups;

public sealed class RestoreTests
{
    private const string Own = "/etc/kubernetes/own.yaml";
    private const int Week = 7 * 24 * 3600;

    private readonly ClusterChangeBench _bench = new();
    private readonly Dictionary<string, string> _nodes = [];

    public RestoreTests()
    {
        _bench.Backups.RecoveryKey = SampleBackup.Key;
        _bench.Sessions.Respond = (host, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(
                    command.Script == NodeSince.Script(Samples.Spec()) ? _nodes.GetValueOrDefault(host.Name, Node()) : _bench.Etcd
                )
            );
    }

    [Fact]
    public async Task InPlace_NothingHasChanged_BacksUpAndPreparesBeforeItStopsAndCleansNothing()
    {
        var plan = await _bench.PlanAsync(await RestoreOfAsync());

        Assert.Equal(
            "save-backup verify-backup prepare-restored-data stop-for-restore start-restored admit-admin-group unbind-revoked "
                + "bind-kubeconfigs publish-ca lists-of-restored restart-kubelet renew-pod-addresses reconcile-restored store-settings "
                + "verify-restored bind-kubeconfigs-again unbind-revoked-again firewall-members-at-end spread-dns",
            string.Join(' ', plan.Stages.Select(s => s.Key))
        );
        Assert.Equal(("h1 h2 h3", 3), (On(plan, "start-restored"), plan.Stages.Single(s => s.Key == "start-restored").Width));
        Assert.False(plan.Stages.Single(s => s.Key == "stop-for-restore").WithPrevious);
        Assert.StartsWith(
            "All that was written to the cluster after 2026-01-01 03:04:05 UTC is lost",
            plan.Warning!.English,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task InPlace_WorkerHasJoinedAfterAnOlderDatabase_JoinsAgainAndIsNotTakenForLost()
    {
        var worker = Samples.Member(6, NodeRole.Worker);
        _bench.Api.Nodes.Add(new(worker.NodeName, worker.Role, true, "v1.20.2", worker.Address, null, true));
        _ = new RejoiningHosts(_bench);

        var plan = await _bench.PlanAsync(await RestoreOfAsync());

        Assert.Equal(("h6", 0), (On(plan, "join-worker"), plan.Spec.NotCleaned.Count));
    }

    [Theory]
    [InlineData(true, Week, "h1 h2 h3")]
    [InlineData(false, Week, "h1 h2 h3")]
    [InlineData(true, 60, "h1")]
    public async Task WorkloadsOnMasters_SwitchedSinceTheBackup_Stays(bool isOn, int age, string switched)
    {
        var restore = await RestoreOfAsync(Samples.Spec() with { WorkloadsOnMasters = !isOn });
        _bench.Cluster.Spec = _bench.Cluster.Spec with { WorkloadsOnMasters = isOn };
        _nodes["h1"] = _nodes["h2"] = _nodes["h3"] = Node(age: age);

        var plan = await _bench.PlanAsync(restore);

        Assert.Equal((isOn, switched), (plan.Spec.WorkloadsOnMasters, On(plan, "workloads-h1")));
    }

    [Fact]
    public async Task InPlace_StrictSinceTheBackup_KeepsTheLabelsThatAdmitPodsBeforeAnyIsReplaced()
    {
        var restore = await RestoreOfAsync();
        _bench.Cluster.Spec = _bench.Cluster.Spec with { Hardening = Samples.Strict };
        var respond = _bench.Sessions.Respond;
        _bench.Sessions.Respond = (host, command, stop) =>
            command.Script == PodSecurity.PrivilegedScript
                ? Task.FromResult(FakeSessions.Ok("storage\n$(reboot)\n"))
                : respond(host, command, stop);

        var plan = await _bench.PlanAsync(restore);

        var stage = plan.Stages.TakeWhile(s => s.Key != "renew-pod-addresses").Single(s => s.Step == "keep-pods-admitted");
        Assert.Contains("privileged='storage'\n", stage.Hosts[0].Commands.Single(c => c.Key == "label").Script, StringComparison.Ordinal);
    }

    [Fact]
    public async Task InPlace_NodesJoinedOrLeftSince_ArePutRight()
    {
        var spec = Samples.Spec();
        var left = Samples.Member(6, Core.Kubernetes.NodeRole.Worker);
        var restore = await RestoreOfAsync(spec with { Members = [.. spec.Members.Where(m => m.HostName != "h5"), left] });
        _nodes["h1"] = Node(age: 60);

        var plan = await _bench.PlanAsync(restore);

        Assert.Equal(("h2 h3", "h1 h5"), (On(plan, "start-restored"), On(plan, "reset-node")));
        Assert.Equal("h2 h3 h4", On(plan, "renew-pod-addresses"));
        Assert.Contains("'@1767236585'", Script(plan, "renew-pod-addresses", "renew"), StringComparison.Ordinal);
        Assert.Equal(("h1", "h5"), (On(plan, "join-control-plane"), On(plan, "join-worker")));
        Assert.Contains("nodes='h1 h6'", Script(plan, "reconcile-restored", "forget-nodes"), StringComparison.Ordinal);
        Assert.Contains(
            "--initial-cluster h2=https://10.0.0.12:2380,h3=https://10.0.0.13:2380 ",
            Script(plan, "prepare-restored-data", "prepare"),
            StringComparison.Ordinal
        );
        Assert.Distinct(plan.Stages.Select(s => s.Key));
    }

    [Fact]
    public async Task InPlace_MasterThatThePanelDoesNotKnow_IsRefusedUntilItStops()
    {
        var restore = await RestoreOfAsync();
        _bench.Etcd = Etcdctl.Members("h1", "h2", "h3", "h9");

        Assert.Matches("h9.*second cluster", (await RefusalAsync(restore)).Reason.English);

        _bench.Etcd = Etcdctl.Members("h1", "h2", "h3", "h9!");
        Assert.Equal("h1 h2 h3", On(await _bench.PlanAsync(restore), "start-restored"));
    }

    // The next join or upgrade would bring back those of the backup.
    [Fact]
    public async Task InPlace_NamesAndQuotaChangedSince_WritesThePresentOnesToKubeadmsConfigMap()
    {
        var restore = await RestoreOfAsync(Samples.Spec() with { ExtraSans = ["old.example.org"] });
        _bench.Cluster.Spec = Samples.Spec() with { ExtraSans = ["new.example.org"], EtcdQuotaGiB = 4 };

        var plan = await _bench.PlanAsync(restore);

        Assert.Matches("wanted='[^']*new.example.org[^']*' -v gone='old.example.org'", Script(plan, "api-server-names", "write-names"));
        Assert.Contains("4294967296", Script(plan, "etcd-quota-configuration", "write-configuration"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task OntoOtherHosts_AllMastersOff_BuildsOneAndJoinsTheOthers()
    {
        var restore = await RestoreOfAsync();
        SwitchOff("h1", "h2", "h3");
        Assert.Equal("masters", (await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PlanAsync(restore))).Errors.Single().Field);

        var plan = await _bench.PlanAsync(restore with { MasterHostIds = [Samples.HostId(6), Samples.HostId(7), Samples.HostId(8)] });

        Assert.Equal(("h6", "h7 h8", "h4 h5"), (On(plan, "build-master"), On(plan, "join-control-plane"), On(plan, "restart-kubelet")));
        Assert.Equal(["h1", "h2", "h3"], plan.Spec.NotCleaned.Select(m => m.HostName));
        Assert.DoesNotContain(plan.Stages, s => s.Step is "save-backup" or "clean-host" or "reset-node" or "stop-for-restore");
        Assert.Distinct(plan.Stages.Select(s => s.Key));
    }

    [Theory]
    [InlineData("", "used 02:00:00:00:00:09 10.0.0.77", null)]
    [InlineData("", "", Samples.FloatingIp)]
    [InlineData("ours yes\nused h1", "used 02:00:00:00:00:01", Samples.FloatingIp)]
    public async Task OntoOtherHosts_AnotherMachineAnswersForTheFloatingIp_GoesWithoutItAndSaysSo(string ofH1, string ofH6, string? kept)
    {
        var spec = _bench.Cluster.Spec with { FloatingIp = Samples.FloatingIp };
        _bench.Cluster.Spec = spec;
        var restore = await RestoreOfAsync(spec) with { MasterHostIds = [Samples.HostId(6)] };
        Answer(FloatingIpUse.Script(SharedIp.Api, spec, "10.0.0.11"), ofH1);
        Answer(FloatingIpUse.Script(SharedIp.Api, spec, "10.0.0.16"), ofH6);

        var plan = await _bench.PlanAsync(restore);

        Assert.Equal((kept, kept is not null), (plan.Spec.FloatingIp, plan.Stages.Any(s => s.Step == "floating-ip")));
        const string Warning = "Another machine answers for 10.0.0.100: 02:00:00:00:00:09. The restored cluster therefore goes without";
        Assert.Equal(kept is null, plan.Warning!.English.Contains(Warning, StringComparison.Ordinal));
    }

    [Fact]
    public async Task BackupFromBeforeAnUpgrade_EveryNodeIsNewer_AllGetItsPackageAndThePlanSaysSo()
    {
        var restore = await RestoreOfAsync();
        _bench.Cluster.Spec = Samples.Spec(Samples.NewVersion) with { PackageId = Guid.NewGuid() };
        _bench.Cluster.Spec.Members.ToList().ForEach(m => _nodes[m.HostName] = Node(Samples.NewVersion));

        var plan = await _bench.PlanAsync(restore);

        Assert.Equal((Samples.OldVersion, Samples.PackageId), (plan.Spec.Version.ToString(), plan.Spec.PackageId));
        Assert.Equal(("h1 h2 h3 h4 h5", "h4 h5"), (On(plan, "reset-node"), On(plan, "join-worker")));
        Assert.Contains("goes from Kubernetes v1.31.0 to v1.20.2", plan.Warning!.English, StringComparison.Ordinal);
    }

    // The verification waits for cluster DNS, which may run only on workers.
    [Fact]
    public async Task Restore_NoNodeIsKept_WorkersDoNotWaitForTheVerificationOfMasters()
    {
        var restore = await RestoreOfAsync();
        _bench.Cluster.Spec.Members.ToList().ForEach(m => _nodes[m.HostName] = Node(Samples.NewVersion));

        var plan = await _bench.PlanAsync(restore);

        var keys = plan.Stages.Select(s => s.Key).ToList();
        Assert.InRange(keys.IndexOf("join-worker"), 0, keys.IndexOf("verify-masters"));
    }

    [Fact]
    public async Task Restore_MasterOnlyRefusesThePanel_IsRefused()
    {
        var restore = await RestoreOfAsync();
        _bench.Sessions.OnOpen = host => _ = host.Name == "h2" ? throw new HostAuthenticationException("h2", "wrong password") : 0;

        Assert.Equal("Monitoring.MasterNotLost", (await RefusalAsync(restore)).Reason.Code);
    }

    [Fact]
    public async Task Restore_NodesOfAnotherPanel_NeedsAcceptanceAndTakesThemOverFirst()
    {
        var restore = await RestoreOfAsync();
        _nodes["h4"] = Node(panel: Guid.NewGuid());

        var risk = Assert.Single((await RefusalAsync(restore)).Risks);
        var plan = await _bench.PlanAsync(restore with { Accepted = [risk.Name] });

        Assert.Equal(("take-over-node", "h4"), (plan.Stages[0].Key, On(plan, "take-over-node")));
    }

    [Fact]
    public async Task Restore_DamagedFileOtherClusterOrOperator_IsRefusedBeforeAnyHostIsAsked()
    {
        var restore = await RestoreOfAsync();
        var other = SampleBackup.Archive();
        var foreign = await _bench.Vault.SaveAsync(other with { Manifest = other.Manifest with { ClusterId = Guid.NewGuid() } });
        _bench.Folder.Files[_bench.Backups.Backups[restore.BackupId].Backup.FileName][^30] ^= 1;

        Assert.Equal("Backup.FileDamaged", (await RefusalAsync(restore)).Reason.Code);
        await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PlanAsync(restore with { BackupId = foreign.Id }));
        _bench.Access.Role = Role.Operator;
        await Assert.ThrowsAsync<AccessDeniedException>(() => _bench.PlanAsync(restore));
        Assert.Empty(_bench.Sessions.Ran);
    }

    [Fact]
    public async Task InPlace_MastersCouldNotReadItsSecrets_IsRefused() =>
        Assert.Equal("BackupChange.KeyOfBackupMissing", (await RefusalAsync(await EncryptedByHandAsync("a"))).Reason.Code);

    [Fact]
    public async Task InPlace_StoppedMastersLackAnOlderKey_IsARiskThatCanBeAccepted()
    {
        var restore = await EncryptedByHandAsync("b a");
        Answer(EncryptionManifest.Script, $"spec: {{containers: [{{command: [--encryption-provider-config={Own}]}}]}}");
        Answer($"cat -- {ShellText.Quote(Own)}", FileSamples.Keys("b"));

        var risk = Assert.Single((await RefusalAsync(restore)).Risks);

        Assert.Contains(":a.", risk.What.English, StringComparison.Ordinal);
        Assert.Equal("h1 h2 h3", On(await _bench.PlanAsync(restore with { Accepted = [risk.Name] }), "start-restored"));
    }

    [Fact]
    public async Task OntoOtherHosts_EncryptedByHand_GivesTheMastersFlagMountAndFile()
    {
        var plan = await _bench.PlanAsync(await EncryptedByHandAsync("a") with { MasterHostIds = [Samples.HostId(6), Samples.HostId(7)] });

        Assert.All(plan.Spec.ControlPlane, m => Assert.Equal(Own, EncryptionSettings.PathOn(m, plan.Spec)));
        Assert.Empty(ComponentPaths.Unseen(plan.Spec, plan.Spec.Version));
        Assert.Equal("h6 h7", On(plan, "files-of-backup"));
        Assert.Contains($"from the backup: {Own}.", plan.Warning!.English, StringComparison.Ordinal);
        Assert.Contains("=/var/lib/etcd-before-restore\n", Script(plan, "stop-for-restore", "stop"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task OntoOtherHosts_EarlierBackupLacksAFileThatTheHostLacksToo_IsRefusedBeforeAnythingStops()
    {
        const string Policy = "/etc/kubernetes/pki/policy.yaml";
        var configuration = $"kind: ClusterConfiguration\napiServer: {{extraArgs: [{{name: audit-policy-file, value: {Policy}}}]}}";
        var restore = await RestoreOfAsync(Samples.Spec() with { KubeadmConfiguration = configuration });
        Answer(Core.Preflight.MountedPathsScript.For([Policy]).Script, Policy + "\n");

        var refusal = await RefusalAsync(restore with { MasterHostIds = [Samples.HostId(6)] });

        Assert.Contains($"needs {Policy}. The backup does not contain it, and h6", refusal.Reason.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1000, 1, false)]
    [InlineData(2000, Week, true)]
    public async Task InPlace_BackupKnowsTheJoins_CleansANodeByItsIdentityAndNotByItsAge(int joined, int age, bool isCleaned)
    {
        var archive = SampleBackup.Archive();
        var joins = new Dictionary<string, long> { ["h4"] = 1000 };
        var backup = await _bench.Vault.SaveAsync(archive with { Manifest = archive.Manifest with { Joins = joins } });
        _nodes["h4"] = Node(age: age) + $"joined {joined}\n";

        var plan = await _bench.PlanAsync(new RestoreCluster(Samples.ClusterId, backup.Id));

        var own = plan.Stages.Where(s => s.Step is "reset-node" or "heal-runtime" or "finish-rejoin");
        Assert.Equal(isCleaned ? ["h4", "h4", "h4"] : [], own.Select(s => On(plan, s.Key)));
    }

    [Fact]
    public void FirstRevision_OfALaterRestore_ExceedsWhatEtcdCanWriteMeanwhileAndStaysExactInJavaScript()
    {
        Assert.Equal(
            60_000_000,
            PrepareRestoredData.FirstRevision(Samples.Now.AddMinutes(1)) - PrepareRestoredData.FirstRevision(Samples.Now)
        );
        Assert.InRange(PrepareRestoredData.FirstRevision(Samples.Now.AddYears(200)), 0, 1L << 53);
    }

    [Fact]
    public async Task OntoOtherHosts_CertificateHasNamesThatTheSettingsLack_TheBuiltMasterGetsThem()
    {
        var files = SampleBackup.Files();
        using var authority = CertificateAuthority.Open(CertificateAuthority.Create("ca", Samples.Now, 1, Samples.Keys));
        var old = authority.Issue(new("api", null, CertificateUsage.Server, ["h1", "old.example.org"]), Samples.Now, 1, Samples.Keys);
        files[BackupArchive.NameOnMaster("/etc/kubernetes/pki/apiserver.crt")] = Encoding.UTF8.GetBytes(old.Certificate);
        var backup = await _bench.Vault.SaveAsync(SampleBackup.Archive(files: files));

        var plan = await _bench.PlanAsync(new RestoreCluster(Samples.ClusterId, backup.Id) { MasterHostIds = [Samples.HostId(6)] });

        // kubeadm makes the certificate from the first, and before 1.31 the panel from the second.
        Assert.Contains("old.example.org", Script(plan, "build-master", "build"), StringComparison.Ordinal);
        var arguments = plan.Stages.Single(s => s.Key == "build-master").Arguments!.Value;
        Assert.Equal("""["old.example.org"]""", arguments.GetProperty("serverNames").GetRawText());
    }

    [Fact]
    public async Task Restore_NodesJoin_AreCheckedAndGetThePackageBeforeAnythingStops()
    {
        var restore = await RestoreOfAsync() with { MasterHostIds = [Samples.HostId(6)] };
        var hosts = new RejoiningHosts(_bench) { Lines = "containerd without CRI" };
        _nodes["h4"] = Node(age: 60);
        Assert.Matches("^h4 could not join.*without CRI", (await RefusalAsync(restore)).Message);
        hosts.Lines = "";

        var plan = await _bench.PlanAsync(restore);

        var early = plan.Stages.TakeWhile(s => s.Key != "save-backup").Select(s => $"{s.Step} {On(plan, s.Key)}").ToHashSet();
        Assert.Superset(new HashSet<string> { "send-package h4", "container-runtime h6", "room-for-etcd h1 h2 h3" }, early);
        Assert.Distinct(plan.Stages.Select(s => s.Key));
    }

    [Fact]
    public async Task OntoOtherHosts_RoomForThePackageButNotForTheSnapshot_IsARisk()
    {
        var backup = await _bench.Vault.SaveAsync(SampleBackup.Archive(), new byte[1 << 20]);
        _ = new RejoiningHosts(_bench) { FreeMiB = 952 };

        var refusal = await RefusalAsync(new(Samples.ClusterId, backup.Id) { MasterHostIds = [Samples.HostId(6)] });

        Assert.Contains("needs 954 MiB", Assert.Single(refusal.Risks).What.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task AfterTheChangeToContainerd_UpgradeStoppedMidway_NodesJoinWithTheContainerdThatTheyHave()
    {
        var plan = await _bench.PlanAsync(await AfterRuntimeChangeAsync(""));

        Assert.Equal((RuntimeKind.Containerd, "h1"), (plan.Spec.Runtime, plan.Joining().Single().HostName));
    }

    [Theory]
    [InlineData("", true, "h4 h5 h6")]
    [InlineData("ours containerd\ncontainerd without CRI", false, "h1 h2 h3 h4 h5")]
    public async Task AfterTheChangeToContainerd_AHostLacksIt_OffersToReturnToDocker(string lines, bool ontoOthers, string joining)
    {
        var restore = await AfterRuntimeChangeAsync(lines) with { MasterHostIds = ontoOthers ? [Samples.HostId(6)] : [] };

        var risk = Assert.Single((await RefusalAsync(restore)).Risks);
        var plan = await _bench.PlanAsync(restore with { Accepted = [risk.Name] });

        Assert.Contains(plan.Stages.Single(s => s.Key == "verify-backup").Hosts[0].Commands, c =>
            c.Script.Contains("ctr ", StringComparison.Ordinal)
        );
        Assert.Equal((RuntimeKind.Docker, joining), (plan.Spec.Runtime, string.Join(' ', plan.Joining().Select(m => m.HostName).Order())));
    }

    [Fact]
    public async Task OntoOtherHosts_TakenOver_CopiesImagesOrSaysThatNoNodeHasThem()
    {
        _bench.Cluster.Spec = Samples.Spec() with { CniManifest = ClusterSpec.OwnNetwork, TakenOver = new("kubeadm", "old:6443", null) };
        var restore = await RestoreOfAsync(_bench.Cluster.Spec) with { MasterHostIds = [Samples.HostId(6)] };

        var plan = await _bench.PlanAsync(restore);

        string[] order = ["images-of-nodes-ahead", "stop-for-restore", "images-of-nodes", "verify-masters"];
        Assert.Equal(order, plan.Stages.Select(s => s.Key).Where(order.Contains));
        Assert.DoesNotContain(plan.Stages.Single(s => s.Key == "verify-masters").Hosts[0].Commands, c => c.Key == "own-network");
        SwitchOff("h1", "h2", "h3", "h4", "h5");
        Assert.Contains("images of your pod network", (await _bench.PlanAsync(restore)).Warning!.English, StringComparison.Ordinal);
    }

    [Fact]
    public void CopyImages_OnlyAWorkerHasThem_SkipsTheOtherNodes()
    {
        const string Image = "example.org/network:1";
        var bench = new StepBench("images-of-nodes", "h1").On("h1", "needed", $"image {Image}").On("h1", "list", "", "", "", "", "", Image);
        bench.On("h2", "list", FakeSessions.Result(1, "", "no runtime")).On("h3", "list", "");
        bench.On("h4", "list", Image).On("h4", "size", "3").On("h4", "part", "tar");

        bench.Run();

        Assert.Equal(["h4 export", "h1 write-part", "h4 remove", "h1 forget import", "h1 import"], bench.Changes);
    }

    private static string Node(string version = Samples.OldVersion, int age = Week, Guid? panel = null) =>
        $"owner {panel ?? Samples.PanelId} {Samples.ClusterId}\nkubelet {version}\nage {age}\n";

    private static string On(Plan plan, string stage) =>
        string.Join(' ', plan.Stages.Single(s => s.Key == stage).Hosts.Select(h => h.Member.HostName).Order());

    private static string Script(Plan plan, string stage, string command) =>
        plan.Stages.Single(s => s.Key == stage).Hosts[0].Commands.Single(c => c.Key == command).Script;

    private void Answer(string script, string output)
    {
        var others = _bench.Sessions.Respond;
        _bench.Sessions.Respond = (host, command, stop) =>
            command.Script == script ? Task.FromResult(FakeSessions.Ok(output)) : others(host, command, stop);
    }

    // No setting names the file.
    private async Task<RestoreCluster> EncryptedByHandAsync(string keys)
    {
        var files = SampleBackup.Files();
        files[BackupArchive.NameOnMaster(Own)] = Encoding.UTF8.GetBytes(FileSamples.Keys(keys));
        var archive = SampleBackup.Archive(files: files);
        var backup = await _bench.Vault.SaveAsync(archive with { Manifest = archive.Manifest with { EncryptionFile = Own } });
        return new(Samples.ClusterId, backup.Id);
    }

    private Task<RestoreCluster> AfterRuntimeChangeAsync(string lines)
    {
        var files = Samples.Package(Samples.DockerVersion).Manifest.Files;
        _bench.Packages.Packages[0] = Samples.OtherPackage(Samples.OldVersion, m => m with { Files = files });
        _nodes["h1"] = Node("v1.21.0");
        _ = new RejoiningHosts(_bench) { Lines = lines };
        return RestoreOfAsync();
    }

    private void SwitchOff(params string[] names) =>
        _bench.Sessions.OnOpen = host => _ = names.Contains(host.Name) ? throw new HostUnreachableException(host.Name, "no route") : 0;

    private async Task<RestoreCluster> RestoreOfAsync(ClusterSpec? then = null) =>
        new(Samples.ClusterId, (await _bench.Vault.SaveAsync(SampleBackup.Archive(then))).Id);

    private Task<ConflictException> RefusalAsync(RestoreCluster restore) =>
        Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(restore));
}
