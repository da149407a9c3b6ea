using System.Security.Cryptography;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Copies the recovery key of every backup to the <see cref="WrappedKeys"/>.</summary>
internal sealed class KeysOfBackups(WrappedKeys wrapped, SecretProtector protector, ILogger<KeysOfBackups> logger)
{
    /// <summary>Only logs a failure, because a backup whose key is only in the database is better than none.</summary>
    public void Keep(string key)
    {
        try
        {
            wrapped.KeepRecoveryKey(key);
        }
        catch (StartRefusedException e)
        {
            Log.KeyNotKept(logger, e.Message);
        }
    }

    /// <summary>Covers the backups of earlier versions, of other servers, and of a restored database.</summary>
    public async Task KeepAllAsync(AppDbContext db, CancellationToken cancellationToken)
    {
        HashSet<string> keys = [];
        foreach (var row in await db.Backups.Select(r => new { r.Id, r.Key }).ToListAsync(cancellationToken))
        {
            try
            {
                keys.Add(protector.Unprotect(SecretKind.RecoveryKey, row.Id, row.Key));
            }
            catch (CryptographicException e)
            {
                Log.KeyNotKept(logger, e.Message);
            }
        }

        keys.ToList().ForEach(Keep);
    }
}
