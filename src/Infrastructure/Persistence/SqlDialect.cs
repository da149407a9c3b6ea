using System.Data.Common;
using ClusterPanel.Core;
using ClusterPanel.Core.Engine;
using ClusterPanel.Infrastructure.Persistence.Rows;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>
/// The SQL that differs between the databases. Leases expire by the database's own clock, so the clocks of panel processes do not
/// matter.
/// </summary>
/// <param name="now">The database's current time in microseconds, and not the start of the transaction.</param>
/// <param name="forUpdate">Locks the selected rows; empty if a write transaction locks the whole database.</param>
/// <param name="skipLocked">Locks the row of <c>l</c>, and skips rows that are locked already.</param>
internal abstract class SqlDialect(string now, string forUpdate, string skipLocked)
{
    private const string OneCluster = """AND l."ClusterId" = {2}""";
    private const string Unfinished = $"('{nameof(DeploymentStatus.Queued)}', '{nameof(DeploymentStatus.Running)}')";

    /// <summary>Locks the lease of a cluster until the transaction ends. {0} cluster.</summary>
    public string LockLease { get; } =
        $$"""
            SELECT * FROM "ClusterLeases" WHERE "ClusterId" = {0}{{forUpdate}}
            """;

    /// <summary>
    /// Claims the free or expired lease of a cluster with an unfinished deployment, oldest first. The outer condition repeats the inner
    /// one, because another process may have taken the row in between. {0} owner, {1} duration, {2} cluster.
    /// </summary>
    public string Claim(bool ofOneCluster) =>
        $$"""
            UPDATE "ClusterLeases" SET
                "DeploymentId" = (
                    SELECT d."Id" FROM "Deployments" d
                    WHERE d."ClusterId" = "ClusterLeases"."ClusterId" AND d."Status" IN {{Unfinished}}),
                "Owner" = {0}, "Token" = "Token" + 1, "ExpiresAt" = {{now}} + {1}
            WHERE ("Owner" IS NULL OR "ExpiresAt" < {{now}}) AND "ClusterId" = (
                SELECT l."ClusterId" FROM "ClusterLeases" l JOIN "Deployments" d ON d."ClusterId" = l."ClusterId"
                WHERE d."Status" IN {{Unfinished}} AND (l."Owner" IS NULL OR l."ExpiresAt" < {{now}})
                    {{(ofOneCluster ? OneCluster : "")}}
                ORDER BY d."CreatedAt" LIMIT 1{{skipLocked}})
            RETURNING *
            """;

    /// <summary>Renews a lease if its holder still has it. {0} duration, {1} cluster, {2} deployment, {3} owner, {4} token.</summary>
    public string Renew { get; } =
        $$"""
            UPDATE "ClusterLeases" SET "ExpiresAt" = {{now}} + {0}
            WHERE "ClusterId" = {1} AND "DeploymentId" = {2} AND "Owner" = {3} AND "Token" = {4}
            """;

    /// <summary>Claims a channel of notifications, unless another claim still holds. {0} claim, {1} duration, {2} channel.</summary>
    public string ClaimChannel { get; } =
        $$"""
            UPDATE "Channels" SET "Claim" = {0}, "ClaimedUntil" = {{now}} + {1}
            WHERE "Id" = {2} AND ("Claim" IS NULL OR "Claim" = {0} OR "ClaimedUntil" < {{now}})
            """;

    /// <summary>Stores how far a unit's output was read. {0} deployment, {1} unit, {2} output, {3} error.</summary>
    public string SaveOffsets { get; } =
        """
            INSERT INTO "StreamOffsets" ("DeploymentId", "Unit", "Output", "Error") VALUES ({0}, {1}, {2}, {3})
            ON CONFLICT ("DeploymentId", "Unit") DO UPDATE SET "Output" = excluded."Output", "Error" = excluded."Error"
            """;

    /// <summary>
    /// Connects to the database and takes the lock that lets one process at a time start. Disposing the result releases it.
    /// </summary>
    /// <exception cref="StartRefusedException">The database is unavailable, or another process has held the lock for minutes.</exception>
    public abstract Task<IAsyncDisposable> OpenForStartAsync(AppDbContext db, TimeProvider time, CancellationToken cancellationToken);

    /// <summary>Prepares the database for migrations. Runs under the start lock.</summary>
    public abstract Task PrepareAsync(AppDbContext db, SqliteJournal journal, CancellationToken cancellationToken);

    /// <summary>Writes a backup to an empty file. Panels may use the database meanwhile.</summary>
    /// <exception cref="StartRefusedException">The backup failed.</exception>
    public abstract Task BackUpAsync(AppDbContext db, string file, CancellationToken cancellationToken);

    /// <summary>
    /// Replaces the database with a backup, and raises the tokens of its leases. May move or change the file. Runs under the start lock.
    /// </summary>
    /// <exception cref="StartRefusedException">The backup cannot be restored. The database has not changed.</exception>
    public abstract Task RestoreAsync(AppDbContext db, string file, CancellationToken cancellationToken);

    /// <summary>
    /// Inserts log lines as <paramref name="first"/>, +1, +2 …. The most frequent write, so it bypasses EF's change tracker.
    /// </summary>
    public abstract Task InsertLogAsync(
        DbConnection connection,
        DbTransaction transaction,
        Guid deploymentId,
        long first,
        IReadOnlyList<NewLogLine> lines,
        CancellationToken cancellationToken
    );

    /// <summary>Lines whose text contains the query's search text, ignoring case: at least those that the query selects.</summary>
    public abstract IQueryable<LogLineRow> Containing(DbSet<LogLineRow> lines, Guid deploymentId, LogQuery query);

    protected static string? MessageOf(NewLogLine line) => line.Message is { } message ? JsonColumn<Message>.Write(message) : null;

    protected static string? ChineseOf(NewLogLine line) =>
        line.Message is { } message ? PlainText.Clean(message.In(Translations.Chinese)) : null;

    protected static string LikePattern(string search) =>
        "%"
        + search
            .Replace(@"\", @"\\", StringComparison.Ordinal)
            .Replace("%", @"\%", StringComparison.Ordinal)
            .Replace("_", @"\_", StringComparison.Ordinal)
        + "%";
}
