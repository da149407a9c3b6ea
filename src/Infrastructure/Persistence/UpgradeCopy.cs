using System.Globalization;
using System.Reflection;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>
/// Copies the database before another version first writes to it. Even without a migration, that version may store what the earlier one
/// cannot read. The copy is what <c>clusterpanel backup</c> writes, so the earlier version can restore it.
/// </summary>
internal sealed class UpgradeCopy(
    DatabaseBackup database,
    SettingStore settings,
    IOptions<PanelOptions> options,
    TimeProvider time,
    ILogger<UpgradeCopy> logger
)
{
    public const string Setting = "panel-version";

    private const string Suffix = "-before-upgrade.backup";
    private const int Kept = 3;

    private static readonly string Version = typeof(UpgradeCopy)
        .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
        .InformationalVersion.Split('+')[0];

    /// <summary>Works with every schema. Runs under the start lock.</summary>
    /// <param name="schema">The last migration of this version.</param>
    /// <param name="migrates">True if the database has an older schema.</param>
    /// <param name="cancellationToken">Cancels the copy.</param>
    /// <exception cref="StartRefusedException">The copy has failed, and a migration would leave no way back.</exception>
    public async Task MakeAsync(string schema, bool migrates, CancellationToken cancellationToken)
    {
        if (await settings.FindAsync(Setting, cancellationToken) == Mark(schema))
        {
            return;
        }

        var directory = options.Value.EffectiveDataDirectory;
        try
        {
            var name = string.Create(CultureInfo.InvariantCulture, $"panel-{time.GetUtcNow():yyyyMMdd-HHmmss}{Suffix}");
            var copy = Path.Combine(directory, name);
            await database.SaveAsAsync(copy, cancellationToken);
            PrivateFiles.FlushDirectory(directory);
            Log.CopiedBeforeUpgrade(logger, Version, copy);
            var others = Directory.GetFiles(directory, $"panel-*{Suffix}").Where(f => f != copy);
            others.OrderDescending(StringComparer.Ordinal).Skip(Kept - 1).ToList().ForEach(File.Delete);
        }
        catch (Exception e) when (e is StartRefusedException or IOException or UnauthorizedAccessException)
        {
            if (migrates)
            {
                throw new StartRefusedException(
                    $"The database was not upgraded, because the panel cannot copy it to {directory} first ({e.Message.TrimEnd('.')}): "
                        + "free some space there and let the panel write to it, or start the earlier version again.",
                    e
                );
            }

            Log.NotCopiedBeforeUpgrade(logger, directory, e.Message);
        }

        // Before the migration: if that fails again and again, copies of its remains must not displace the good one.
        await SkipAsync(schema, cancellationToken);
    }

    /// <summary>Notes that this version needs no copy of the database.</summary>
    public Task SkipAsync(string schema, CancellationToken cancellationToken) =>
        settings.SaveAsync(Setting, Mark(schema), cancellationToken);

    private static string Mark(string schema) => $"{Version} {schema}";
}
