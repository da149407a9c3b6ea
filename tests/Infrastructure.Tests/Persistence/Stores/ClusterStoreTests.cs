using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Infrastructure.Persistence.Rows;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public abstract class ClusterStoreTests(IDatabases databases) : DatabaseTests(databases)
{
    private static readonly byte[] Record = [.. "as it was"u8];

    [Fact]
    public async Task Find_StoredCluster_ReadsItCompletely()
    {
        var (cluster, _) = await Panel.AddClusterAsync();

        Assert.Equivalent(cluster, await Panel.Clusters.FindAsync(cluster.Id, Stop), strict: true);
    }

    [Fact]
    public async Task OpenKubeconfig_BeforeInit_IsNull()
    {
        var (cluster, _) = await Panel.AddClusterAsync();

        Assert.Null(await Panel.Clusters.OpenKubeconfigAsync(cluster.Id, Stop));
    }

    [Fact]
    public async Task OpenKubeconfig_SavedTwice_IsTheLatest()
    {
        var (cluster, _) = await Panel.AddClusterAsync();

        await Panel.Clusters.SaveKubeconfigAsync(cluster.Id, Clusters.TestAuthority.Admin(), Stop);
        await Panel.Clusters.SaveKubeconfigAsync(cluster.Id, Sample.Kubeconfig, Stop);

        Assert.Equal(Sample.Kubeconfig, await Panel.Clusters.OpenKubeconfigAsync(cluster.Id, Stop));
    }

    [Fact]
    public async Task FindKubeconfigVersion_EachStoredKubeconfig_HasItsOwn()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        Assert.Null(await Panel.Clusters.FindKubeconfigVersionAsync(cluster.Id, Stop));

        await Panel.Clusters.SaveKubeconfigAsync(cluster.Id, Clusters.TestAuthority.Admin(), Stop);
        var first = await Panel.Clusters.FindKubeconfigVersionAsync(cluster.Id, Stop);
        Assert.Equal(first, await Panel.Clusters.FindKubeconfigVersionAsync(cluster.Id, Stop));
        await Panel.Clusters.SaveKubeconfigAsync(cluster.Id, Sample.Kubeconfig, Stop);

        Assert.NotNull(first);
        Assert.NotEqual(first, await Panel.Clusters.FindKubeconfigVersionAsync(cluster.Id, Stop));
    }

    [Fact]
    public async Task OpenKubeconfig_DeletedMeanwhile_IsNull()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.Clusters.SaveKubeconfigAsync(cluster.Id, Sample.Kubeconfig, Stop);

        await Panel.Clusters.DropKubeconfigAsync(cluster.Id, Stop);

        Assert.Null(await Panel.Clusters.OpenKubeconfigAsync(cluster.Id, Stop));
    }

    [Fact]
    public async Task OpenKubeconfig_StoredByAnEarlierVersion_IsOpenedWithoutItsPrograms()
    {
        var (cluster, _) = await Panel.AddClusterAsync();

        await StoreAsItWasAsync(cluster.Id, Sample.Kubeconfig.Text("10.0.0.1", 6443) + "    exec:\n      command: /bin/canary\n");

        Assert.Equal(Sample.Kubeconfig, await Panel.Clusters.OpenKubeconfigAsync(cluster.Id, Stop));
    }

    [Fact]
    public async Task OpenKubeconfig_EarlierVersionStoredAnInvalidOne_SaysWhatToDo()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await StoreAsItWasAsync(cluster.Id, "users:\n- user:\n    exec:\n      command: /bin/canary\n");

        var e = await Assert.ThrowsAsync<ConflictException>(() => Panel.Clusters.OpenKubeconfigAsync(cluster.Id, Stop));

        Assert.Equal(
            "The cluster's stored admin kubeconfig does not hold exactly one certificate-authority-data. "
                + "Renew the certificate admin.conf on the cluster's Certificates page: the new one is stored.",
            e.Message
        );
        await Panel.Clusters.SaveKubeconfigAsync(cluster.Id, Sample.Kubeconfig, Stop);
        Assert.Equal(Sample.Kubeconfig, await Panel.Clusters.OpenKubeconfigAsync(cluster.Id, Stop));
    }

    [Fact]
    public async Task DropHostRecord_CleanedHost_DeletesOnlyItsOwn()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        var host = cluster.Spec.Members[0].HostId;
        await Panel.Clusters.SaveHostRecordAsync(cluster.Id, host, "abc", Record, Stop);

        await Panel.Clusters.DropHostRecordAsync(cluster.Id, Guid.NewGuid(), Stop);
        Assert.NotNull(await Panel.Clusters.OpenHostRecordAsync(cluster.Id, host, "abc", Stop));
        await Panel.Clusters.DropHostRecordAsync(cluster.Id, host, Stop);

        Assert.Null(await Panel.Clusters.OpenHostRecordAsync(cluster.Id, host, "abc", Stop));
    }

    [Fact]
    public async Task HostRecord_OfAMember_IsStoredEncryptedUntilItLeaves()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        var host = cluster.Spec.Members[0].HostId;
        Assert.Null(await Panel.Clusters.OpenHostRecordAsync(cluster.Id, host, "abc", Stop));

        await Panel.Clusters.SaveHostRecordAsync(cluster.Id, host, "abc", Record, Stop);

        Assert.Equal(Record, (await Panel.Clusters.OpenHostRecordAsync(cluster.Id, host, "abc", Stop))!);
        Assert.Null(await Panel.Clusters.OpenHostRecordAsync(cluster.Id, host, "def", Stop));
        Assert.True(await Panel.Clusters.IsRecordedAsync(cluster.Id, host, Stop));
        await using (var db = Panel.OpenDatabase())
        {
            Assert.DoesNotContain(
                "as it was",
                System.Text.Encoding.Latin1.GetString((await db.HostRecords.SingleAsync(Stop)).Record),
                StringComparison.Ordinal
            );
        }

        await Panel.Leases.SucceedAsync((await Panel.Leases.ClaimAsync("me", Stop))!, cluster.Spec with { Members = [] }, null, Stop);
        Assert.Null(await Panel.Clusters.OpenHostRecordAsync(cluster.Id, host, "abc", Stop));
    }

    [Fact]
    public async Task Delete_DeploymentIsInProgress_IsRefused()
    {
        var (cluster, _) = await Panel.AddClusterAsync();

        await Assert.ThrowsAsync<ConflictException>(() => Panel.Clusters.DeleteAsync(cluster.Id, TestPanel.Seeded, Stop));

        Assert.NotNull(await Panel.Clusters.FindAsync(cluster.Id, Stop));
    }

    [Fact]
    public async Task Delete_DeploymentIsFinished_LeavesNothingAndFreesItsHosts()
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();
        var lease = (await Panel.Leases.ClaimAsync("me", Stop))!;
        await Panel.Leases.AddAttemptAsync(lease, Sample.Attempt(deployment.Id), Stop);
        await Panel.Log.AppendAsync(lease, 1, [Sample.Line("line")], [new StreamOffsets("unit", 1, 2)], Stop);
        await Panel.Clusters.SaveKubeconfigAsync(cluster.Id, Sample.Kubeconfig, Stop);
        await Panel.Leases.FinishAsync(lease, DeploymentStatus.Failed, "it broke", Stop);

        await Panel.Clusters.DeleteAsync(cluster.Id, TestPanel.Seeded, Stop);

        foreach (
            var table in new[]
            {
                "Clusters",
                "ClusterHosts",
                "ClusterLeases",
                "ClusterSecrets",
                "Deployments",
                "Plans",
                "Attempts",
                "LogLines",
                "StreamOffsets",
            }
        )
        {
            var sql = System.Runtime.CompilerServices.FormattableStringFactory.Create($"SELECT COUNT(*) AS \"Value\" FROM \"{table}\"");
            Assert.Equal((table, 0L), (table, await Panel.CountAsync(sql)));
        }

        await Panel.Hosts.DeleteAsync(cluster.Spec.Members[0].HostId, TestPanel.Seeded, Stop);
        await Panel.Packages.DeleteAsync(cluster.Spec.PackageId, TestPanel.Seeded, Stop);
    }

    [Fact]
    public async Task GiveUpHost_NotCleanedHost_IsFreeAgain()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        var (left, stays) = (cluster.Spec.Members[^1], cluster.Spec.Members[0]);
        await Assert.ThrowsAsync<ConflictException>(() => Panel.Clusters.GiveUpHostAsync(cluster.Id, left.HostId, TestPanel.Seeded, Stop));
        await Panel.Leases.SucceedAsync(
            (await Panel.Leases.ClaimAsync("me", Stop))!,
            cluster.Spec with
            {
                Members = [stays],
                NotCleaned = [left],
            },
            null,
            Stop
        );
        await Panel.Clusters.SaveHostRecordAsync(cluster.Id, left.HostId, "abc", new byte[] { 1 }, Stop);

        await Panel.Clusters.GiveUpHostAsync(cluster.Id, left.HostId, TestPanel.Seeded, Stop);

        var found = (await Panel.Clusters.FindAsync(cluster.Id, Stop))!;
        Assert.Equal([stays.HostId], found.Spec.Members.Select(m => m.HostId));
        Assert.Equal((0, 2), (found.Spec.NotCleaned.Count, found.Version));
        Assert.Null(await Panel.Clusters.OpenHostRecordAsync(cluster.Id, left.HostId, "abc", Stop));
        await Panel.CreateClusterAsync(
            new Cluster
            {
                Name = "another",
                Spec = cluster.Spec with { Members = [left] },
                CreatedAt = Sample.Noon,
            }
        );
    }

    private async Task StoreAsItWasAsync(Guid cluster, string kubeconfig)
    {
        await using var db = Panel.OpenDatabase();
        db.ClusterSecrets.Add(
            new ClusterSecretRow
            {
                ClusterId = cluster,
                Kubeconfig = Panel.Get<SecretProtector>().Protect(SecretKind.Kubeconfig, cluster, kubeconfig),
            }
        );
        await db.SaveChangesAsync(Stop);
    }
}
