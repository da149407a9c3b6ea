using System.Data.Common;
using ClusterPanel.Core;
using ClusterPanel.Core.Backups;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Backs up and restores the whole database. The master key is not part of a backup.</summary>
internal sealed class DatabaseBackup(
    IDbContextFactory<AppDbContext> factory,
    WrappedKeys wrapped,
    IOptions<PanelOptions> options,
    TimeProvider time
)
{
    /// <summary>
    /// Part of every restoration: hosts refuse a panel with a lower token than the highest they have seen, and that one may be newer than
    /// the backup.
    /// </summary>
    public const string RaiseTokens = """UPDATE "ClusterLeases" SET "Token" = "Token" + 1000""";

    /// <summary>The environment variable from which the command <c>restore</c> takes a recovery key.</summary>
    public const string KeyVariable = "CLUSTERPANEL_RECOVERY_KEY";

    /// <summary>Writes a backup. Panels may use the database meanwhile.</summary>
    /// <exception cref="StartRefusedException">The database cannot be read. The message is for the operator.</exception>
    public Task SaveAsync(Stream output, CancellationToken cancellationToken) =>
        WithFileAsync(
            async (db, file) =>
            {
                await db.Dialect.BackUpAsync(db, file, cancellationToken);
                await using var backup = File.OpenRead(file);
                await backup.CopyToAsync(output, cancellationToken);
            },
            cancellationToken
        );

    /// <summary>Writes a backup to a file in the data directory, which gets this name when it is complete.</summary>
    /// <inheritdoc cref="SaveAsync" path="/exception"/>
    public Task SaveAsAsync(string path, CancellationToken cancellationToken) =>
        WithFileAsync(
            async (db, file) =>
            {
                await db.Dialect.BackUpAsync(db, file, cancellationToken);
                using (var written = File.OpenHandle(file, access: FileAccess.Write))
                {
                    RandomAccess.FlushToDisk(written);
                }

                File.Move(file, path, overwrite: true);
            },
            cancellationToken
        );

    /// <summary>Replaces the database with a backup. No panel may run meanwhile.</summary>
    /// <param name="input">What <see cref="SaveAsync"/> has written, or the encrypted file of a scheduled backup.</param>
    /// <param name="recoveryKey">For an encrypted file whose key the data directory lacks. Otherwise null.</param>
    /// <param name="cancellationToken">Cancels the restore.</param>
    /// <exception cref="StartRefusedException">It was not restored, and has not changed. The message is for the operator.</exception>
    public Task RestoreAsync(Stream input, string? recoveryKey, CancellationToken cancellationToken) =>
        WithFileAsync(
            async (db, file) =>
            {
                await using (var backup = File.Open(file, FileMode.Open))
                {
                    await input.CopyToAsync(backup, cancellationToken);
                    backup.Position = 0;

                    // The first byte of an OpenPGP packet has its highest bit set. Both databases' files begin with text.
                    if (backup.ReadByte() >= 0x80)
                    {
                        await DecryptAsync(backup, file, recoveryKey, cancellationToken);
                    }
                }

                await using var startLock = await db.Dialect.OpenForStartAsync(db, time, cancellationToken);
                await db.Dialect.RestoreAsync(db, file, cancellationToken);
            },
            cancellationToken
        );

    // The content takes the name of the encrypted file, which stays open.
    private async Task DecryptAsync(FileStream encrypted, string file, string? typed, CancellationToken cancellationToken)
    {
        var keys = string.IsNullOrEmpty(typed)
            ? wrapped.ReadRecoveryKeys()
            : [RecoveryKey.Read(typed) ?? throw new StartRefusedException($"{KeyVariable} is not a recovery key of 32 characters.")];
        foreach (var key in keys)
        {
            encrypted.Position = 0;
            File.Delete(file);
            await using var plain = PrivateFiles.CreateNew(file);
            try
            {
                await BackupCipher.DecryptAsync(encrypted, key, file, async content =>
                {
                    await content.CopyToAsync(plain, cancellationToken);
                    return true;
                });
                return;
            }
            catch (ConflictException)
            {
                // A wrong key can look like damage, so every key gets its try.
            }
        }

        throw new StartRefusedException(
            string.IsNullOrEmpty(typed)
                ? $"The file is damaged, or its recovery key is not in {options.Value.EffectiveDataDirectory}, so nothing was restored: "
                    + $"put your copy of that key into the variable {KeyVariable}, or take another backup."
                : $"The file is damaged, or {KeyVariable} is not its recovery key, so nothing was restored."
        );
    }

    // The databases' own functions read and write files, not streams.
    private async Task WithFileAsync(Func<AppDbContext, string, Task> work, CancellationToken cancellationToken)
    {
        string? file = null;
        try
        {
            await using var db = await factory.CreateDbContextAsync(cancellationToken);
            var directory = options.Value.EffectiveDataDirectory;
            PrivateFiles.CreateDirectory(directory);
            file = Path.Combine(directory, $"backup-{Guid.NewGuid():N}");
            await PrivateFiles.CreateNew(file).DisposeAsync();
            await work(db, file);
        }
        catch (OptionsValidationException e)
        {
            throw new StartRefusedException(string.Join(" ", e.Failures), e);
        }
        catch (DbException e)
        {
            throw new StartRefusedException($"The database cannot be used: {e.Message.ReplaceLineEndings(" ")}", e);
        }
        finally
        {
            if (file is not null)
            {
                File.Delete(file);
            }
        }
    }
}
