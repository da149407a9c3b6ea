using System.Security.Cryptography;
using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Infrastructure.Persistence;
using ClusterPanel.Infrastructure.Tests.Persistence;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Tests.Secrets;

public abstract class SettingSecretTests(IDatabases databases) : DatabaseTests(databases)
{
    private static readonly byte[] Content = [0, 255, .. "not for the database"u8];

    [Fact]
    public async Task Queue_PlanWithSecrets_StoresThemEncryptedAndNeverReplacesThem()
    {
        var id = await AddWithSecretAsync();
        await Panel.FinishAsync(DeploymentStatus.Failed);

        await QueueAsync(id, new("a") { Content = [1] });

        Assert.Equal(Content, await Panel.Clusters.OpenSecretAsync(id, "a", Stop));
        Assert.Null(await Panel.Clusters.OpenSecretAsync(Guid.NewGuid(), "a", Stop));
        await using var db = await Panel.Get<IDbContextFactory<AppDbContext>>().CreateDbContextAsync(Stop);
        var stored = System.Text.Encoding.Latin1.GetString((await db.SettingSecrets.SingleAsync(Stop)).Content);
        stored += string.Concat(await db.Plans.Select(p => p.Json).ToListAsync(Stop));
        Assert.DoesNotContain("not for the database", stored, StringComparison.Ordinal);
        Assert.DoesNotContain(Convert.ToBase64String(Content), stored, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Queue_Refused_StoresNoSecret()
    {
        var id = await AddWithSecretAsync();

        await Assert.ThrowsAsync<ConflictException>(() => QueueAsync(id, new("b") { Content = Content }));

        Assert.Null(await Panel.Clusters.OpenSecretAsync(id, "b", Stop));
    }

    [Fact]
    public async Task Secret_NoLongerInTheSpec_StaysUntilTheClusterIsDeleted()
    {
        var id = await AddWithSecretAsync();
        await Panel.FinishAsync(DeploymentStatus.Succeeded);
        Assert.Equal(Content, await Panel.Clusters.OpenSecretAsync(id, "a", Stop));

        await Panel.Clusters.DeleteAsync(id, TestPanel.Seeded, Stop);

        Assert.Null(await Panel.Clusters.OpenSecretAsync(id, "a", Stop));
    }

    [Fact]
    public async Task Secret_ClusterIsReset_IsDeleted()
    {
        var id = await AddWithSecretAsync();
        var reset = (await Panel.Clusters.FindAsync(id, Stop))!.Spec with { Members = [] };

        await Panel.Leases.SucceedAsync((await Panel.Leases.ClaimAsync("me", Stop))!, reset, null, Stop);

        Assert.Null(await Panel.Clusters.OpenSecretAsync(id, "a", Stop));
    }

    [Fact]
    public async Task Fingerprint_AfterAnotherStart_IsEqualAndNoPlainHash()
    {
        var first = await Panel.Clusters.FingerprintAsync(Content, Stop);

        await Panel.Get<DatabaseStart>().RunAsync(Stop);

        Assert.Equal(first, await Panel.Clusters.FingerprintAsync(Content, Stop));
        Assert.NotEqual(first, await Panel.Clusters.FingerprintAsync([1], Stop));
        Assert.NotEqual(SHA256.HashData(Content), first);
    }

    private async Task<Guid> AddWithSecretAsync()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Succeeded);
        await QueueAsync(cluster.Id, new("a") { Content = Content });
        return cluster.Id;
    }

    private async Task QueueAsync(Guid id, ClusterSecret secret)
    {
        var cluster = (await Panel.Clusters.FindAsync(id, Stop))!;
        var plan = Sample.Plan(cluster) with { Spec = cluster.Spec with { Files = [new("/srv/a", secret), new("/srv/b", secret)] } };
        await Panel.Deployments.ChangeClusterAsync(Sample.Deployment(cluster), plan, cluster, TestPanel.Seeded, Stop);
    }
}
