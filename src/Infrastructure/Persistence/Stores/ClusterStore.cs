using System.Security.Cryptography;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.Infrastructure.Persistence.Rows;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class ClusterStore(
    IDbContextFactory<AppDbContext> factory,
    SecretProtector protector,
    FingerprintKey fingerprints,
    RoutineDeployments routine,
    TimeProvider time
) : IClusterStore
{
    // Replaced whenever the kubeconfig is used. The certificate of every API server contains this name.
    private const string AnyServer = "kubernetes";
    private const int AnyPort = 6443;

    // Compiled, because it runs before every request to a cluster's API.
    private readonly Func<AppDbContext, Guid, CancellationToken, Task<byte[]?>> _findKubeconfig = EF.CompileAsyncQuery(
        (AppDbContext db, Guid id, CancellationToken _) =>
            db.ClusterSecrets.Where(r => r.ClusterId == id).Select(r => r.Kubeconfig).SingleOrDefault()
    );

    public async Task<IReadOnlyList<Cluster>> ListAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var clusters = await db.Clusters.AsNoTracking().ToListAsync(cancellationToken);
        return [.. clusters.OrderBy(c => c.Name, Names.Order).ThenBy(c => c.IsGone)];
    }

    public async Task<IReadOnlyDictionary<Guid, int>> ListVersionsAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.Clusters.Select(c => new { c.Id, c.Version }).ToDictionaryAsync(c => c.Id, c => c.Version, cancellationToken);
    }

    public async Task<Cluster?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.Clusters.AsNoTracking().SingleOrDefaultAsync(c => c.Id == id, cancellationToken);
    }

    public async Task AddAsync(Cluster cluster, AdminKubeconfig kubeconfig, AuditEntry entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        db.ClusterSecrets.Add(new() { ClusterId = cluster.Id, Kubeconfig = Protect(cluster.Id, kubeconfig) });
        await db.AddSecretsAsync(cluster.Id, cluster.Spec.NewSecrets(), protector, cancellationToken);
        db.Note(entry, time);
        await db.SaveWithClusterAsync(cluster, cancellationToken);
    }

    public async Task<AdminKubeconfig?> OpenKubeconfigAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var row = await db.ClusterSecrets.AsNoTracking().SingleOrDefaultAsync(r => r.ClusterId == id, cancellationToken);
        try
        {
            // Earlier versions stored the file as it was on the master.
            return row is null ? null : AdminKubeconfig.Read(protector.Unprotect(SecretKind.Kubeconfig, id, row.Kubeconfig));
        }
        catch (FormatException e)
        {
            throw new ConflictException(StoreMessages.KubeconfigInvalid(e.Reason), e);
        }
    }

    public async Task<string?> FindKubeconfigVersionAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var encrypted = await _findKubeconfig(db, id, cancellationToken);
        return encrypted is null ? null : Convert.ToHexStringLower(SHA256.HashData(encrypted));
    }

    public async Task SaveKubeconfigAsync(Guid id, AdminKubeconfig kubeconfig, CancellationToken cancellationToken)
    {
        var encrypted = Protect(id, kubeconfig);
        await factory.InTransactionAsync(
            async db =>
            {
                await db.LockClusterAsync(id, cancellationToken);
                if (await db.ClusterSecrets.FindAsync([id], cancellationToken) is { } row)
                {
                    row.Kubeconfig = encrypted;
                }
                else
                {
                    db.ClusterSecrets.Add(new ClusterSecretRow { ClusterId = id, Kubeconfig = encrypted });
                }

                await db.SaveChangesAsync(cancellationToken);
            },
            cancellationToken
        );
    }

    public async Task DropKubeconfigAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        await db.ClusterSecrets.Where(r => r.ClusterId == id).ExecuteDeleteAsync(cancellationToken);
    }

    public Task<byte[]> FingerprintAsync(byte[] content, CancellationToken cancellationToken) =>
        fingerprints.HashAsync(content, cancellationToken);

    public async Task<byte[]?> OpenSecretAsync(Guid id, string secretId, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var row = await db.SettingSecrets.FindAsync([id, secretId], cancellationToken);
        return row is null ? null : Convert.FromBase64String(protector.Unprotect(SecretKind.Setting, id, row.Content));
    }

    public async Task SaveHostRecordAsync(
        Guid id,
        Guid hostId,
        string machine,
        ReadOnlyMemory<byte> record,
        CancellationToken cancellationToken
    )
    {
        var encrypted = protector.Protect(SecretKind.HostRecord, hostId, Convert.ToBase64String(record.Span));
        await factory.InTransactionAsync(
            async db =>
            {
                await db.LockClusterAsync(id, cancellationToken);
                if (await db.HostRecords.FindAsync([hostId, machine], cancellationToken) is { } row)
                {
                    row.Record = encrypted;
                }
                else if (await db.ClusterHosts.AnyAsync(h => h.ClusterId == id && h.HostId == hostId, cancellationToken))
                {
                    db.HostRecords.Add(
                        new HostRecordRow
                        {
                            HostId = hostId,
                            MachineId = machine,
                            Record = encrypted,
                        }
                    );
                }

                await db.SaveChangesAsync(cancellationToken);
            },
            cancellationToken
        );
    }

    public async Task<byte[]?> OpenHostRecordAsync(Guid id, Guid hostId, string machine, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var encrypted = await RecordsOf(db, id, hostId)
            .Where(r => r.MachineId == machine)
            .Select(r => r.Record)
            .SingleOrDefaultAsync(cancellationToken);
        return encrypted is null ? null : Convert.FromBase64String(protector.Unprotect(SecretKind.HostRecord, hostId, encrypted));
    }

    public async Task<bool> IsRecordedAsync(Guid id, Guid hostId, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await RecordsOf(db, id, hostId).AnyAsync(cancellationToken);
    }

    public async Task DropHostRecordAsync(Guid id, Guid hostId, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        await RecordsOf(db, id, hostId).ExecuteDeleteAsync(cancellationToken);
    }

    public Task GiveUpHostAsync(Guid id, Guid hostId, AuditEntry entry, CancellationToken cancellationToken) =>
        WriteWhileIdleAsync(
            id,
            async db =>
            {
                await db.ThrowIfWaitingAsync(id, cancellationToken);
                var cluster = await db.Clusters.SingleAsync(c => c.Id == id, cancellationToken);
                cluster.GiveUp(hostId);
                await db.ClusterHosts.Where(r => r.ClusterId == id && r.HostId == hostId).ExecuteDeleteAsync(cancellationToken);
                db.Note(entry, time);
                await db.SaveChangesAsync(cancellationToken);
            },
            cancellationToken
        );

    public Task SetDailyTestAsync(Guid id, bool enabled, AuditEntry entry, CancellationToken cancellationToken) =>
        factory.InTransactionAsync(
            async db =>
            {
                await db
                    .Clusters.Where(c => c.Id == id)
                    .ExecuteUpdateAsync(c => c.SetProperty(x => x.SkipsDailyTest, !enabled), cancellationToken);
                db.Note(entry, time);
                await db.SaveChangesAsync(cancellationToken);
            },
            cancellationToken
        );

    public Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken) =>
        WriteWhileIdleAsync(
            id,
            async db =>
            {
                await ThrowIfKubeconfigsAsync(db, id, cancellationToken);
                await db.Clusters.Where(c => c.Id == id).ExecuteDeleteAsync(cancellationToken);
                await db.PauseScheduleAsync(id, cancellationToken);
                db.Note(entry, time);
                await db.SaveChangesAsync(cancellationToken);
            },
            cancellationToken
        );

    private Task WriteWhileIdleAsync(Guid id, Func<AppDbContext, Task> write, CancellationToken cancellationToken)
    {
        return routine.WriteAfterAsync(
            id,
            waits: false,
            () => factory.InTransactionAsync(WriteAsync, cancellationToken),
            cancellationToken
        );

        async Task WriteAsync(AppDbContext db)
        {
            await db.LockClusterAsync(id, cancellationToken);
            await db.ThrowIfUnfinishedAsync(id, cancellationToken);
            await write(db);
        }
    }

    private static IQueryable<HostRecordRow> RecordsOf(AppDbContext db, Guid id, Guid hostId) =>
        db.HostRecords.Where(r => r.HostId == hostId && db.ClusterHosts.Any(h => h.ClusterId == id && h.HostId == hostId));

    // Without its record, nobody could revoke a personal kubeconfig, not even by blocking its account.
    private async Task ThrowIfKubeconfigsAsync(AppDbContext db, Guid id, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var owners = await db
            .PersonalKubeconfigs.Where(k => k.ClusterId == id && k.RevokedAt == null && k.ExpiresAt > now)
            .Where(k => db.Clusters.Any(c => c.Id == id && c.Status != ClusterStatus.Removed))
            .Select(k => k.UserName)
            .Distinct()
            .ToListAsync(cancellationToken);
        if (owners.Count > 0)
        {
            throw new ConflictException(StoreMessages.ClusterHasKubeconfigs(Names.Some([.. owners.Order(Names.Order)])));
        }
    }

    private byte[] Protect(Guid id, AdminKubeconfig kubeconfig) =>
        protector.Protect(SecretKind.Kubeconfig, id, kubeconfig.Text(AnyServer, AnyPort));
}
