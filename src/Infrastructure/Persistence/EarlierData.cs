using ClusterPanel.Infrastructure.Secrets;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Notices that a new database begins where a panel has left keys or backups, as after a purge or a loss.</summary>
internal sealed class EarlierData(
    IDbContextFactory<AppDbContext> factory,
    SettingStore settings,
    WrappedKeys wrapped,
    IOptions<PanelOptions> options
)
{
    private const string Setting = "earlier-data";

    /// <summary>Runs before a new database gets its keys. Later, the new panel's own files would look the same.</summary>
    public async Task NoteAsync(CancellationToken cancellationToken)
    {
        var panel = options.Value;
        var backups = Files(panel.BackupDirectory, "*.gpg");

        // The names begin with the time.
        var newest = Files(panel.BackupDirectory, "panel-*.backup.gz.gpg")
            .Concat(Files(panel.EffectiveDataDirectory, "panel-*.backup"))
            .MaxBy(Path.GetFileName, StringComparer.Ordinal);

        // A key file that the settings name is there before the first start too.
        var hasOwnKey = panel.MasterKeyFile.Length == 0 && File.Exists(panel.DefaultMasterKeyFile);
        if (newest is not null || hasOwnKey || wrapped.Exist || backups.Any())
        {
            await settings.SaveAsync(Setting, newest ?? "", cancellationToken);
        }
    }

    /// <summary>What was noted, until somebody adds an account or a cluster. Otherwise null.</summary>
    public async Task<(string Directory, string? Backup)?> FindAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        if (
            await settings.FindAsync(Setting, cancellationToken) is not { } backup
            || await db.Users.AnyAsync(cancellationToken)
            || await db.Clusters.AnyAsync(cancellationToken)
        )
        {
            return null;
        }

        return (options.Value.EffectiveDataDirectory, File.Exists(backup) ? backup : null);
    }

    private static IEnumerable<string> Files(string directory, string pattern) =>
        Directory.Exists(directory) ? Directory.EnumerateFiles(directory, pattern, new EnumerationOptions()) : [];
}
