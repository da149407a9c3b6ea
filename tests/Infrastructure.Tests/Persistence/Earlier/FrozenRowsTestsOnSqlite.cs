using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class FrozenRowsTestsOnSqlite(SqliteDatabases databases) : FrozenRowsTests(databases)
{
    [Fact]
    public async Task Rows_OfARelease_AreFrozen()
    {
        await using var panel = new TestPanel(Settings.ToConfiguration());
        await using var db = panel.OpenDatabase();
        await db.Database.MigrateAsync(Stop);
        // These two tables hold keys. UpgradeTests covers them.
        var entities = db
            .Model.GetEntityTypes()
            .Where(e => !e.IsOwned() && e.GetTableName() is not ("DataProtectionKeys" or "Settings"))
            .ToList();
        db.AddRange(entities.Select(e => Filled.Create(e.ClrType)));
        await db.SaveChangesAsync(Stop);

        List<string> lines =
        [
            MigrationLine + db.Database.GetMigrations().Last().Split('_', 2)[1],
            "-- Sample values in every column and field, as this release stored them. For SQLite and PostgreSQL.",
        ];
        foreach (var table in entities.OrderBy(Depth).Select(e => e.GetTableMappings().Single().Table))
        {
            var row = await ReadRowAsync(db, table.Name);
            lines.Add($"\nINSERT INTO \"{table.Name}\" (\"{string.Join("\", \"", row.Keys)}\") VALUES");
            lines.Add($"  ({string.Join(", ", row.Select(c => Literal(table.FindColumn(c.Key)!, c.Value)))});");
        }

        Rows.Require(string.Join('\n', lines) + "\n", Names);
    }

    // The migration, and the fields of JSON, which change without one.
    private static IEnumerable<string> Names(string sql) =>
        sql.Split("INSERT INTO ")
            .Skip(1)
            .SelectMany(insert => Regex.Matches(insert, @"""\w+"":"), (insert, field) => $"{insert.Split(' ')[0]} {field}")
            .Prepend(sql.Split('\n')[0]);

    // A row comes after those that it refers to.
    private static int Depth(IEntityType entity) =>
        entity.GetForeignKeys().Select(k => k.PrincipalEntityType).Where(p => p != entity).Select(p => Depth(p) + 1).DefaultIfEmpty().Max();

    private static string Literal(IColumn column, object value) =>
        value switch
        {
            DBNull => "NULL",
            byte[] => "@bytes",
            string text => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'",
            long number when column.ProviderClrType == typeof(bool) => number == 0 ? "FALSE" : "TRUE",
            _ => FormattableString.Invariant($"{value}"),
        };
}
