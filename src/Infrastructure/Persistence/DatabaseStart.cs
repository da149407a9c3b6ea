using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>
/// Migrates the database and verifies that its secrets can be read, before anything else runs. Only one process does so at a time.
/// Panels that start at once therefore create one schema, one master key and one panel ID.
/// </summary>
internal sealed class DatabaseStart(
    IDbContextFactory<AppDbContext> factory,
    Canary canary,
    SettingStore settings,
    PanelId panelId,
    FingerprintKey fingerprints,
    UpgradeCopy upgradeCopy,
    EarlierData earlierData,
    KeysOfBackups keysOfBackups,
    SqliteJournal journal,
    IOptions<PanelOptions> options,
    TimeProvider time,
    ILogger<DatabaseStart> logger
)
{
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            await using var db = await factory.CreateDbContextAsync(cancellationToken);
            await using var startLock = await db.Dialect.OpenForStartAsync(db, time, cancellationToken);
            await MigrateAsync(db, cancellationToken);
            await CredentialScopes.FillAsync(db, cancellationToken);
            if (await settings.FindAsync(MasterKeyCanary.Setting, cancellationToken) is null)
            {
                await earlierData.NoteAsync(cancellationToken);
            }

            await canary.CheckAsync(cancellationToken);
            await panelId.LoadAsync(settings, cancellationToken);
            await fingerprints.EnsureAsync(cancellationToken);
            await keysOfBackups.KeepAllAsync(db, cancellationToken);
            await PanelSchedule.EnsureAsync(db, time.GetUtcNow(), cancellationToken);
            await db.AddMissingSchedulesAsync(null, time, cancellationToken);
            await MovedPackages.FollowAsync(db, options.Value.EffectiveDataDirectory, cancellationToken);
        }
        catch (OptionsValidationException e)
        {
            throw new StartRefusedException(string.Join(" ", e.Failures), e);
        }
        catch (DbException e)
        {
            throw new StartRefusedException(
                $"The database cannot be used by this version of the panel: {e.Message.ReplaceLineEndings(" ")}",
                e
            );
        }
    }

    private async Task MigrateAsync(AppDbContext db, CancellationToken cancellationToken)
    {
        await db.Dialect.PrepareAsync(db, journal, cancellationToken);
        var known = db.Database.GetMigrations().ToList();
        var applied = (await db.Database.GetAppliedMigrationsAsync(cancellationToken)).ToList();
        if (applied.Except(known).LastOrDefault() is { } newer)
        {
            throw new StartRefusedException(
                $"The database was written by a newer ClusterPanel (its schema has {newer}, which this version does not know): "
                    + "start that version, or restore a backup from before the upgrade."
            );
        }

        var pending = known.Except(applied).ToList();

        // Without the canary, no panel has finished its first start on this database.
        var isUsed = applied.Count > 0 && await settings.FindAsync(MasterKeyCanary.Setting, cancellationToken) is not null;
        if (isUsed)
        {
            await upgradeCopy.MakeAsync(known[^1], pending.Count > 0, cancellationToken);
        }

        // Up to this schema, every token could manage accounts. The migration TokenPermission reads and deletes the note, which is stored
        // because the panel can stop between two migrations.
        if (applied is [.., var last] && last.EndsWith("_RepeatedRequests", StringComparison.Ordinal))
        {
            await settings.SaveAsync("tokens-managed-accounts", "yes", cancellationToken);
        }

        if (applied.Count > 0 && pending is [.., var newest])
        {
            Log.Migrating(logger, newest);
        }

        // Even with nothing to do, EF Core would build two more models and compare them, which delays the start.
        if (pending.Count > 0)
        {
            await db.Database.MigrateAsync(cancellationToken);
        }

        if (!isUsed)
        {
            await upgradeCopy.SkipAsync(known[^1], cancellationToken);
        }
    }
}
