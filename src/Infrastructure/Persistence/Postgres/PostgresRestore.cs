using System.Text;
using Npgsql;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Runs a script of <see cref="PostgresDump"/> or of pg_dump, which earlier versions have used.</summary>
internal static class PostgresRestore
{
    private const int TailLength = 1024;

    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <summary>Replaces these tables with those of the backup, in one transaction.</summary>
    /// <exception cref="StartRefusedException">The file is no complete backup. The database has not changed.</exception>
    public static async Task RunAsync(
        NpgsqlConnection connection,
        string backup,
        IEnumerable<string> tables,
        CancellationToken cancellationToken
    )
    {
        if (!IsComplete(backup))
        {
            throw new StartRefusedException("The file is not a complete backup of a PostgreSQL database, so nothing was restored.");
        }

        await using var transaction = await connection.BeginTransactionAsync(cancellationToken);
        var statements = new StringBuilder("SET LOCAL statement_timeout = 0; DROP TABLE IF EXISTS ");
        statements.AppendJoin(", ", tables.Select(name => $"\"{name}\"")).Append(";\n");
        using var script = new StreamReader(backup, Strict);
        while (await ReadLineAsync(script, cancellationToken) is { } line)
        {
            if (line.StartsWith("COPY ", StringComparison.Ordinal))
            {
                await ExecuteAsync(connection, statements, cancellationToken);
                await CopyAsync(connection, line, script, cancellationToken);
            }
            // A backslash begins a command for psql, such as \restrict.
            else if (line is not (['\\', ..] or ['-', '-', ..]))
            {
                statements.Append(line).Append('\n');
            }
        }

        // pg_dump clears the search path, among other settings of the session.
        await ExecuteAsync(connection, statements.Append("RESET ALL; ").Append(DatabaseBackup.RaiseTokens), cancellationToken);
        await transaction.CommitAsync(cancellationToken);
    }

    private static async Task ExecuteAsync(NpgsqlConnection connection, StringBuilder statements, CancellationToken cancellationToken)
    {
        if (statements.ToString().Trim() is { Length: > 0 } sql)
        {
            await using var command = new NpgsqlCommand(sql, connection) { CommandTimeout = 0 };
            await command.ExecuteNonQueryAsync(cancellationToken);
        }

        statements.Clear();
    }

    private static async Task CopyAsync(NpgsqlConnection connection, string copy, StreamReader script, CancellationToken cancellationToken)
    {
        await using var rows = await connection.BeginTextImportAsync(copy, cancellationToken);
        rows.NewLine = "\n";
        while (await ReadLineAsync(script, cancellationToken) is { } row and not @"\.")
        {
            await rows.WriteLineAsync(row.AsMemory(), cancellationToken);
        }
    }

    private static async Task<string?> ReadLineAsync(StreamReader script, CancellationToken cancellationToken)
    {
        try
        {
            return await script.ReadLineAsync(cancellationToken);
        }
        catch (DecoderFallbackException e)
        {
            throw new StartRefusedException("The file is not a text in UTF-8, so nothing was restored: restore it with psql.", e);
        }
    }

    // A file that was cut off between two statements would cause no error.
    private static bool IsComplete(string backup)
    {
        using var file = File.OpenRead(backup);
        file.Seek(-Math.Min(file.Length, TailLength), SeekOrigin.End);
        using var tail = new StreamReader(file, Encoding.Latin1);
        return tail.ReadToEnd().Contains(PostgresDump.LastLine, StringComparison.Ordinal);
    }
}
