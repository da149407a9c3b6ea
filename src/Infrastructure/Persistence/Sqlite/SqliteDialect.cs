using System.Data.Common;
using ClusterPanel.Core.Engine;
using ClusterPanel.Infrastructure.Persistence.Rows;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

// Locks no rows: Microsoft.Data.Sqlite starts every transaction with BEGIN IMMEDIATE, which locks the whole database.
internal sealed class SqliteDialect() : SqlDialect("CAST(unixepoch('subsec') * 1000000 AS INTEGER)", "", "")
{
    public static readonly SqliteDialect Instance = new();

    private const string InsertLog = """
        INSERT INTO "LogLines" ("DeploymentId", "Sequence", "Time", "Stage", "Host", "Stream", "Text", "Message", "Chinese")
        VALUES ($d, $n, $t, $s, $h, $st, $x, $m, $c)
        """;

    // The lines of a deployment are inserted in their order, so they are in that order in the table, between those of deployments that ran
    // at the same time. Reading that part of the table takes half as long as looking up each line from the index.
    private const string Search = """
        SELECT * FROM "LogLines" NOT INDEXED
        WHERE rowid >= (SELECT rowid FROM "LogLines" WHERE "DeploymentId" = {0} AND "Sequence" > {1} ORDER BY "Sequence" LIMIT 1)
          AND rowid <= (SELECT rowid FROM "LogLines" WHERE "DeploymentId" = {0} AND "Sequence" < {2} ORDER BY "Sequence" DESC LIMIT 1)
          AND ("Text" LIKE {3} ESCAPE '\' OR ({7} AND "Chinese" LIKE {3} ESCAPE '\'))
          AND "DeploymentId" = {0} AND "Host" = coalesce({4}, "Host") AND "Stage" = coalesce({5}, "Stage")
        ORDER BY rowid
        """;

    public override Task<IAsyncDisposable> OpenForStartAsync(AppDbContext db, TimeProvider time, CancellationToken cancellationToken) =>
        SqliteStartLock.AcquireAsync(db.Database.GetDbConnection().DataSource, time, cancellationToken);

    public override async Task PrepareAsync(AppDbContext db, SqliteJournal journal, CancellationToken cancellationToken)
    {
        await journal.SetAsync(db.Database.GetDbConnection().DataSource, cancellationToken);

        // EF's own lock is a row, which stays if a process is killed. Under the start lock, no running process can hold it.
        await db.Database.ExecuteSqlRawAsync("DROP TABLE IF EXISTS \"__EFMigrationsLock\"", cancellationToken);
    }

    public override Task BackUpAsync(AppDbContext db, string file, CancellationToken cancellationToken) =>
        SqliteCopy.SaveAsync(db.Database.GetDbConnection().DataSource, file, cancellationToken);

    public override Task RestoreAsync(AppDbContext db, string file, CancellationToken cancellationToken) =>
        SqliteCopy.RestoreAsync(db.Database.GetDbConnection().DataSource, file, cancellationToken);

    public override async Task InsertLogAsync(
        DbConnection connection,
        DbTransaction transaction,
        Guid deploymentId,
        long first,
        IReadOnlyList<NewLogLine> lines,
        CancellationToken cancellationToken
    )
    {
        await using var command = new SqliteCommand(InsertLog, (SqliteConnection)connection, (SqliteTransaction)transaction);
        command.Parameters.AddWithValue("$d", deploymentId);
        var sequence = command.Parameters.Add("$n", SqliteType.Integer);
        var time = command.Parameters.Add("$t", SqliteType.Integer);
        var stage = command.Parameters.Add("$s", SqliteType.Text);
        var host = command.Parameters.Add("$h", SqliteType.Text);
        var stream = command.Parameters.Add("$st", SqliteType.Integer);
        var text = command.Parameters.Add("$x", SqliteType.Text);
        var message = command.Parameters.Add("$m", SqliteType.Text);
        var chinese = command.Parameters.Add("$c", SqliteType.Text);
        for (var i = 0; i < lines.Count; i++)
        {
            sequence.Value = first + i;
            time.Value = UtcMicroseconds.Of(lines[i].Time);
            stage.Value = lines[i].Stage;
            host.Value = lines[i].Host;
            stream.Value = (int)lines[i].Stream;
            text.Value = PlainText.Clean(lines[i].Text);
            message.Value = MessageOf(lines[i]) ?? (object)DBNull.Value;
            chinese.Value = ChineseOf(lines[i]) ?? (object)DBNull.Value;
            await command.ExecuteNonQueryAsync(cancellationToken);
        }
    }

    // SQLite's LIKE ignores the case of ASCII letters only.
    public override IQueryable<LogLineRow> Containing(DbSet<LogLineRow> lines, Guid deploymentId, LogQuery query) =>
        lines.FromSqlRaw(
            query.Before is null ? Search + " LIMIT {6}" : Search + " DESC LIMIT {6}",
            deploymentId,
            query.After,
            query.Before ?? long.MaxValue,
            LikePattern(query.Search!),
            query.Host ?? (object)DBNull.Value,
            query.Stage ?? (object)DBNull.Value,
            query.Take,
            query.SearchesChinese
        );
}
