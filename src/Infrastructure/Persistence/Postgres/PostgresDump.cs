using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text;
using Npgsql;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Runs PostgreSQL's own programs for backups.</summary>
internal static class PostgresDump
{
    private const string LastLine = "-- PostgreSQL database dump complete";
    private const int TailLength = 1024;

    public static Task SaveAsync(string connectionString, string backup, CancellationToken cancellationToken) =>
        RunAsync(connectionString, "pg_dump", ["--no-owner", "--no-privileges", $"--file={backup}"], cancellationToken);

    /// <summary>Restores a backup into an empty database, in one transaction.</summary>
    /// <exception cref="StartRefusedException">The backup is incomplete, or the program failed. The database has not changed.</exception>
    public static async Task RestoreAsync(string connectionString, string backup, CancellationToken cancellationToken)
    {
        if (!IsComplete(backup))
        {
            throw new StartRefusedException("The file is not a complete backup of a PostgreSQL database, so nothing was restored.");
        }

        // The dump has cleared the search path.
        await File.AppendAllTextAsync(backup, $"\nRESET search_path;\n{DatabaseBackup.RaiseTokens};\n", cancellationToken);
        await RunAsync(
            connectionString,
            "psql",
            ["--no-psqlrc", "--quiet", "--output=/dev/null", "--set=ON_ERROR_STOP=1", "--single-transaction", $"--file={backup}"],
            cancellationToken
        );
    }

    // psql would commit the first part of a file that was cut off between two statements.
    private static bool IsComplete(string backup)
    {
        using var file = File.OpenRead(backup);
        file.Seek(-Math.Min(file.Length, TailLength), SeekOrigin.End);
        using var tail = new StreamReader(file, Encoding.Latin1);
        return tail.ReadToEnd().Contains(LastLine, StringComparison.Ordinal);
    }

    private static async Task RunAsync(string connectionString, string program, string[] arguments, CancellationToken cancellationToken)
    {
        var start = new ProcessStartInfo(program, [.. arguments, "--no-password"]) { RedirectStandardError = true };

        // The environment, because every user can read command lines.
        foreach (var (name, value) in Variables(new NpgsqlConnectionStringBuilder(connectionString)))
        {
            if (!string.IsNullOrEmpty(value))
            {
                start.Environment[name] = value;
            }
        }

        try
        {
            using var process = Process.Start(start)!;
            var errors = await process.StandardError.ReadToEndAsync(cancellationToken);
            await process.WaitForExitAsync(cancellationToken);
            if (process.ExitCode != 0)
            {
                throw new StartRefusedException($"{program} failed: {errors.Trim().ReplaceLineEndings(" ")}");
            }
        }
        catch (Win32Exception e)
        {
            throw new StartRefusedException(
                $"The program {program} cannot be started: install PostgreSQL's client programs (on Debian: postgresql-client).",
                e
            );
        }
    }

    // https://www.postgresql.org/docs/current/libpq-envars.html
    private static IEnumerable<(string Name, string? Value)> Variables(NpgsqlConnectionStringBuilder target) =>
        [
            ("PGHOST", target.Host),
            ("PGPORT", target.Port.ToString(CultureInfo.InvariantCulture)),
            ("PGDATABASE", target.Database),
            ("PGUSER", target.Username),
            ("PGPASSWORD", target.Password),
            ("PGPASSFILE", target.Passfile),
            ("PGSSLMODE", Mode(target.SslMode)),
            ("PGSSLROOTCERT", target.RootCertificate),
            ("PGSSLCERT", target.SslCertificate),
            ("PGSSLKEY", target.SslKey),
        ];

    private static string Mode(SslMode mode) =>
        mode switch
        {
            SslMode.VerifyCA => "verify-ca",
            SslMode.VerifyFull => "verify-full",
            _ => mode.ToString().ToLowerInvariant(),
        };
}
