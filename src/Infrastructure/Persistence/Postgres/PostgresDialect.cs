using System.Data.Common;
using ClusterPanel.Core.Engine;
using ClusterPanel.Infrastructure.Persistence.Rows;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Migrations;
using Npgsql;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class PostgresDialect()
    : SqlDialect("(extract(epoch FROM clock_timestamp()) * 1000000)::bigint", " FOR UPDATE", " FOR UPDATE OF l SKIP LOCKED")
{
    public static readonly PostgresDialect Instance = new();

    private const string InsertLog = """
        INSERT INTO "LogLines" ("DeploymentId", "Sequence", "Time", "Stage", "Host", "Stream", "Text", "Message", "Chinese")
        SELECT $1, $2 + n - 1, t, s, h, st, x, m, c FROM unnest($3, $4, $5, $6, $7, $8, $9) WITH ORDINALITY AS u(t, s, h, st, x, m, c, n)
        """;

    public override Task<IAsyncDisposable> OpenForStartAsync(AppDbContext db, TimeProvider time, CancellationToken cancellationToken) =>
        PostgresStartLock.AcquireAsync(db.Database.GetConnectionString()!, time, cancellationToken);

    public override Task PrepareAsync(AppDbContext db, SqliteJournal journal, CancellationToken cancellationToken) => Task.CompletedTask;

    public override async Task BackUpAsync(AppDbContext db, string file, CancellationToken cancellationToken)
    {
        await db.Database.OpenConnectionAsync(cancellationToken);
        await PostgresDump.SaveAsync((NpgsqlConnection)db.Database.GetDbConnection(), file, cancellationToken);
    }

    public override async Task RestoreAsync(AppDbContext db, string file, CancellationToken cancellationToken)
    {
        // A panel that has started on an empty database has only created its tables.
        if (
            (await db.Database.GetAppliedMigrationsAsync(cancellationToken)).Any()
            && (await db.Credentials.AnyAsync(cancellationToken) || await db.Clusters.AnyAsync(cancellationToken))
        )
        {
            throw new StartRefusedException(
                $"The database {db.Database.GetDbConnection().Database} is not empty, so nothing was restored: "
                    + "create an empty one, and name it in the setting Database:ConnectionString."
            );
        }

        await db.Database.OpenConnectionAsync(cancellationToken);
        var tables = db.Model.GetEntityTypes().Select(e => e.GetTableName()).OfType<string>().Append(HistoryRepository.DefaultTableName);
        await PostgresRestore.RunAsync((NpgsqlConnection)db.Database.GetDbConnection(), file, tables.Distinct(), cancellationToken);
    }

    public override async Task InsertLogAsync(
        DbConnection connection,
        DbTransaction transaction,
        Guid deploymentId,
        long first,
        IReadOnlyList<NewLogLine> lines,
        CancellationToken cancellationToken
    )
    {
        await using var command = new NpgsqlCommand(InsertLog, (NpgsqlConnection)connection, (NpgsqlTransaction)transaction);
        command.Parameters.Add(new NpgsqlParameter<Guid> { TypedValue = deploymentId });
        command.Parameters.Add(new NpgsqlParameter<long> { TypedValue = first });
        command.Parameters.Add(new NpgsqlParameter<long[]> { TypedValue = [.. lines.Select(l => UtcMicroseconds.Of(l.Time))] });
        command.Parameters.Add(new NpgsqlParameter<string[]> { TypedValue = [.. lines.Select(l => l.Stage)] });
        command.Parameters.Add(new NpgsqlParameter<string[]> { TypedValue = [.. lines.Select(l => l.Host)] });
        command.Parameters.Add(new NpgsqlParameter<int[]> { TypedValue = [.. lines.Select(l => (int)l.Stream)] });
        command.Parameters.Add(new NpgsqlParameter<string[]> { TypedValue = [.. lines.Select(l => PlainText.Clean(l.Text))] });
        command.Parameters.Add(new NpgsqlParameter<string?[]> { TypedValue = [.. lines.Select(MessageOf)] });
        command.Parameters.Add(new NpgsqlParameter<string?[]> { TypedValue = [.. lines.Select(ChineseOf)] });
        await command.ExecuteNonQueryAsync(cancellationToken);
    }

    public override IQueryable<LogLineRow> Containing(DbSet<LogLineRow> lines, Guid deploymentId, LogQuery query)
    {
        var pattern = LikePattern(query.Search!);
        return query.SearchesChinese
            ? lines.Where(l => EF.Functions.ILike(l.Text, pattern, @"\") || EF.Functions.ILike(l.Chinese!, pattern, @"\"))
            : lines.Where(l => EF.Functions.ILike(l.Text, pattern, @"\"));
    }
}
