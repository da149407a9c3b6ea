using System.Data.Common;
using System.Globalization;
using System.Security.Cryptography;
using System.Xml;
using System.Xml.Linq;
using ClusterPanel.Core.Access;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>
/// Changes the master key while panels run: adds the new key to the file, encrypts the key ring with it in one transaction, and removes
/// the old key from the file. If it is interrupted, the next run completes it.
/// </summary>
internal sealed class MasterKeyRotation(
    IDbContextFactory<AppDbContext> factory,
    MasterKeyFile file,
    KeyRing ring,
    WrappedKeys wrapped,
    TimeProvider time
)
{
    /// <param name="prepareOnly">Only adds the new key to the file, so that it can be copied to other servers.</param>
    /// <param name="cancellationToken">Cancels the change.</param>
    /// <returns>The result as text for the operator.</returns>
    /// <exception cref="StartRefusedException">The key cannot be changed. The message says why.</exception>
    public async Task<string> RunAsync(bool prepareOnly, CancellationToken cancellationToken)
    {
        try
        {
            // Before the database is opened, because SQLite would create a missing one.
            file.Read();
            await using var db = await factory.CreateDbContextAsync(cancellationToken);
            await using var startLock = await db.Dialect.OpenForStartAsync(db, time, cancellationToken);
            var next = await PrepareAsync(cancellationToken);
            if (prepareOnly)
            {
                return $"{file.FilePath} now has the next master key and the current one: "
                    + "copy it over the key file on all other servers that run the panel, then run rotate-master-key on each.";
            }

            // Before the database changes, so that a data directory that cannot be written stops nothing halfway.
            wrapped.Rewrap(next);
            var count = (await RewrapAsync(next, cancellationToken)).ToString(CultureInfo.InvariantCulture);
            file.Write([next]);
            return $"The master key is changed. Keys of the key ring wrapped with the new one: {count}. "
                + $"{file.FilePath} now has only the new key: "
                + "back up the file. For older database backups, the old key stays in the data directory, wrapped with the new one.";
        }
        catch (OptionsValidationException e)
        {
            throw new StartRefusedException(string.Join(" ", e.Failures), e);
        }
        catch (Exception e) when (e is DbException or DbUpdateException or RetryLimitExceededException)
        {
            throw new StartRefusedException($"The database cannot be used: {e.GetBaseException().Message.ReplaceLineEndings(" ")}", e);
        }
    }

    /// <summary>Changes a database from an earlier master key to that of the file. A restored backup can have one.</summary>
    internal async Task CatchUpAsync(string canary, CancellationToken cancellationToken)
    {
        var keys = file.Read();
        if (!keys.Any(k => MasterKeyCanary.IsSealedWith(canary, k)))
        {
            await RewrapAsync(keys[^1], cancellationToken);
        }
    }

    /// <summary>Adds a new key before the current one in the file, unless an earlier run did.</summary>
    /// <returns>The new key.</returns>
    internal async Task<MasterKey> PrepareAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        if (!db.Database.GetMigrations().SequenceEqual(await db.Database.GetAppliedMigrationsAsync(cancellationToken)))
        {
            throw new StartRefusedException(
                "The database does not have the schema of this version: "
                    + "start this version of the panel on it first, or use the rotate-master-key of the version that runs."
            );
        }

        var keys = file.Read();
        var canary = await db
            .Settings.Where(s => s.Key == MasterKeyCanary.Setting)
            .Select(s => s.Value)
            .SingleOrDefaultAsync(cancellationToken);
        if (canary is null || !keys.Any(k => MasterKeyCanary.IsSealedWith(canary, k)))
        {
            throw new StartRefusedException(
                $"The master key in {file.FilePath} is not the one that the database was created with: restore the right key file."
            );
        }

        if (keys.Count > 1)
        {
            return keys[0];
        }

        var next = MasterKey.New();
        file.Write([next, keys[0]]);
        return next;
    }

    /// <summary>Encrypts the key ring with the new key, and makes that the current one.</summary>
    /// <returns>The number of keys in the key ring.</returns>
    internal Task<int> RewrapAsync(MasterKey next, CancellationToken cancellationToken) =>
        factory.InTransactionAsync(db => RewrapAsync(db, next, cancellationToken), cancellationToken);

    /// <summary>Does the same in a transaction that the caller commits.</summary>
    internal async Task<int> RewrapAsync(AppDbContext db, MasterKey next, CancellationToken cancellationToken)
    {
        var canary = MasterKeyCanary.Lock(db);
        var rows = await db.DataProtectionKeys.Where(k => k.Xml != null).ToListAsync(cancellationToken);
        foreach (var row in rows)
        {
            try
            {
                row.Xml = ring.Wrapped(XElement.Parse(row.Xml!), next);
            }
            catch (Exception e) when (e is CryptographicException or FormatException or XmlException)
            {
                throw new StartRefusedException(
                    $"The key {row.FriendlyName} of the key ring cannot be decrypted with {file.FilePath}, "
                        + "so the database was not changed: restore it from a backup.",
                    e
                );
            }
        }

        // If an earlier run came this far, it has also written the entry.
        if (!MasterKeyCanary.IsSealedWith(canary.Value, next))
        {
            canary.Value = MasterKeyCanary.Seal(next);
            db.Note(
                Actor.Panel.Did(
                    "master-key.rotate",
                    "the master key",
                    after: string.Create(CultureInfo.InvariantCulture, $"keys wrapped again: {rows.Count}")
                ),
                time
            );
        }

        await db.SaveChangesAsync(cancellationToken);
        return rows.Count;
    }
}
