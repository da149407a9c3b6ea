using ClusterPanel.Core;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

[Slow]
public sealed class RealRestoreTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = BackedUpCluster.Limit;

    [Fact]
    public Task NewKubernetes_AllMastersLost_ComesBackOnOtherHosts() => LoseMastersAsync("1.34");

    [Fact]
    public Task OldKubernetes_AllMastersLost_ComesBackOnOtherHosts() => LoseMastersAsync("1.20");

    [Fact]
    public async Task InPlace_UndoneAndRepeatedWithoutQuorum_NeverRepeatsARevision()
    {
        await using var scenario = await Scenario.BeginAsync(5);
        var cluster = await BackedUpCluster.CreateAsync(scenario, 3, await RealPackage.OfAsync("1.34"));
        await scenario.DoAsync(new AddNodes(cluster.Id, [], [cluster.Hosts[4].Id]), Limit);
        var restore = new RestoreCluster(cluster.Id, cluster.Backup.Id);
        var warnings = (await scenario.Backend.Changes.PreviewAsync(restore, None)).Warnings;
        Assert.Contains(warnings, w => w.English.Contains("clean worker h5", StringComparison.Ordinal));

        var revision = await RestoreAsync(cluster, restore, 0);
        await cluster.IsRestoredAsync("h2", ["h1", "h2", "h3", "h4", "h5"]);
        await scenario.DoAsync(new RemoveNodes(cluster.Id, [], [cluster.Hosts[4].Id], [], new()), Limit);

        var undo = (await scenario.Backend.Backups.ListAsync(cluster.Id, None)).Single(b => b.Origin == BackupOrigin.BeforeRestore);
        revision = await RestoreAsync(cluster, restore with { BackupId = undo.Id }, revision);
        Assert.Equal(100, await cluster.CountAsync("h3", "late"));
        Assert.False(await scenario.Lab.TryAsync("h1", $"{Life.Kubectl} get node h5"));

        await Task.WhenAll(scenario.Lab.DoAsync("kill", "h2"), scenario.Lab.DoAsync("kill", "h3"));
        await UntilItCanBePlannedAsync(scenario, restore);
        await RestoreAsync(cluster, restore, revision);
        await scenario.Lab.RunAsync("h1", "test -s /var/lib/etcd-before-restore-*/member/snap/db");

        // Together, they are a majority of the old cluster.
        await Task.WhenAll(scenario.Lab.DoAsync("start", "h2"), scenario.Lab.DoAsync("start", "h3"));
        await scenario.UntilHostAsync("h2", $"{Life.Kubectl} get --raw /readyz", TimeSpan.FromMinutes(5));
        await cluster.IsRestoredAsync("h1", ["h1", "h4"]);
        Assert.Equal(2, (await scenario.Backend.Clusters.FindAsync(cluster.Id, None))!.Spec.NotCleaned.Count);
    }

    [Fact]
    public async Task NewPanel_OnlyFileKeyPackageAndLogin_TakesOverAndRestores()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        var package = await RealPackage.OfAsync("1.34");
        var cluster = await BackedUpCluster.CreateAsync(scenario, 1, package);
        var file = await File.ReadAllBytesAsync(Path.Combine(scenario.DataDirectory, "backups", cluster.Backup.FileName), None);
        await scenario.Lab.DoAsync("kill", "h1");

        await scenario.ReplacePanelAsync();
        var (backend, credential) = (scenario.Backend, await scenario.RootPasswordAsync());
        await backend.Packages.RegisterAsync(package, None);
        var backup = await backend.Import.UploadAsync(new MemoryStream(file), cluster.RecoveryKey.ToLowerInvariant(), credential.Id, None);
        var added = await scenario.AddHostAsync("h3", credential);

        var restore = new RestoreCluster(backup.ClusterId, backup.Id) { MasterHostIds = [added.Id] };
        var refusal = await Assert.ThrowsAsync<ConflictException>(() => scenario.StartAsync(restore));
        await scenario.DoAsync(restore with { Accepted = [Assert.Single(refusal.Risks).Name] }, Limit);

        await cluster.IsRestoredAsync("h3", ["h2", "h3"]);
        await OwnersEdits.AreNoneAsync(scenario, cluster.Id);
        await cluster.BackUpAsync();
    }

    [Fact]
    public async Task Upgrade_ItsBackupIsRestored_GoesBackWithTheOldPackage()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var cluster = await BackedUpCluster.CreateAsync(scenario, 1, await RealPackage.OfAsync("1.33"));
        var old = Assert.Single(await scenario.Backend.Packages.ListAsync(None));
        var next = await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync("1.34"));
        await scenario.Lab.RunAsync(
            "h1",
            $"{Life.Kubectl} -n shop delete pods --all && {Life.Kubectl} -n shop delete configmaps -l batch=late"
        );
        await scenario.DoAsync(new UpgradeCluster(cluster.Id, [next.Id]), Limit);
        var backup = (await scenario.Backend.Backups.ListAsync(cluster.Id, None)).Single(b => b.Origin == BackupOrigin.BeforeUpgrade);
        Assert.NotNull((await scenario.Backend.Removal.FindDependentsAsync(old.Id, None)).Loss);

        await scenario.DoAsync(new RestoreCluster(cluster.Id, backup.Id), Limit);

        await cluster.IsRestoredAsync("h1", ["h1", "h2"], keepsPod: false);
        await UpgradeLab.RunsAsync(scenario, cluster.Id, old, 2);
    }

    [Fact]
    public async Task Docker_NameAndQuotaChangedSince_RestoresInPlaceAndKeepsThem()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 1, await RealPackage.WithDockerAsync("1.17"));
        await OwnersEdits.AreNoneAsync(scenario, id);
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create configmap kept");
        var backup = await new BackedUpCluster(scenario, id, hosts, "h2").BackUpAsync();
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} delete configmap kept");
        await scenario.DoAsync(new ChangeApiServerNames(id, ["later.example.org"]), Limit);
        await scenario.DoAsync(new ChangeEtcdQuota(id, 4), Limit);

        await scenario.DoAsync(new RestoreCluster(id, backup.Id), Limit);

        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get configmap kept");
        var stored = await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} -n kube-system get configmap kubeadm-config -o yaml");
        Assert.Matches("(?s)later.example.org.*quota-backend-bytes: \"4294967296", stored);
        await OwnersEdits.AreNoneAsync(scenario, id);
    }

    internal static Task UntilItCanBePlannedAsync(Scenario scenario, RestoreCluster restore) =>
        Poll.UntilAsync(() => CanPlanAsync(scenario, restore), "the load balancer to miss the masters", TimeSpan.FromMinutes(2));

    private static async Task LoseMastersAsync(string version)
    {
        await using var scenario = await Scenario.BeginAsync(8);
        var cluster = await BackedUpCluster.CreateAsync(scenario, 3, await RealPackage.OfAsync(version));
        var kubeconfig = await scenario.Lab.RunAsync("h1", "cat /etc/kubernetes/admin.conf");
        foreach (var master in new[] { "h1", "h2", "h3" })
        {
            await scenario.Lab.DoAsync("kill", master);
            await scenario.Lab.DoAsync("wipe", master);
        }

        var restore = new RestoreCluster(cluster.Id, cluster.Backup.Id)
        {
            MasterHostIds = [.. cluster.Hosts.Skip(4).Take(3).Select(h => h.Id)],
        };
        await UntilItCanBePlannedAsync(scenario, restore);
        await scenario.DoAsync(restore, Limit);

        await cluster.IsRestoredAsync("h7", ["h4", "h5", "h6", "h7"]);
        Assert.Contains(
            "h6",
            await scenario.Lab.RunAsync("h4", "kubectl --kubeconfig /dev/stdin get nodes", kubeconfig),
            StringComparison.Ordinal
        );
        await scenario.DoAsync(new AddNodes(cluster.Id, [], [cluster.Hosts[7].Id]), Limit);
        await OwnersEdits.AreNoneAsync(scenario, cluster.Id);
    }

    private static async Task<long> RestoreAsync(BackedUpCluster cluster, RestoreCluster restore, long seen)
    {
        await cluster.Scenario.DoAsync(restore, Limit);
        var revision = await cluster.RevisionAsync("h1");
        Assert.True(revision > seen + 1_000_000, $"{revision} after {seen}");
        return revision;
    }

    private static async Task<bool> CanPlanAsync(Scenario scenario, RestoreCluster restore)
    {
        try
        {
            await scenario.Backend.Changes.PreviewAsync(restore, None);
            return true;
        }
        catch (ConflictException e) when (e.Reason.Code == "Monitoring.LostMasterServesWorker")
        {
            return false;
        }
    }
}
