using System.Text.Json.Nodes;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Infrastructure.Persistence;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>Starts with a row in every table, as a release wrote it.</summary>
public abstract class FrozenRowsTests(IDatabases databases) : IAsyncLifetime
{
    protected const string MigrationLine = "-- Migration: ";

    public static TheoryData<string> Releases => [.. Rows.Releases];

    protected static Frozen Rows { get; } = new("Infrastructure.Tests/Persistence/Earlier/Rows", "sql");

    protected static CancellationToken Stop => TestContext.Current.CancellationToken;

    protected TestSettings Settings { get; private set; } = null!;

    public async ValueTask InitializeAsync() => Settings = await databases.CreateEmptyAsync();

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return Settings is null ? ValueTask.CompletedTask : databases.DropAsync(Settings);
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public async Task Start_RowsOfARelease_KeepsEveryColumnAndField(string release)
    {
        var before = await InsertAsync(Rows.Read(release));

        await using var panel = await TestPanel.StartAsync(Settings);

        await using var db = panel.OpenDatabase();
        foreach (var (table, row) in before)
        {
            var now = await ReadRowAsync(db, table);
            Assert.All(row.Keys, column =>
                EarlierDatabase.AssertKept($"{table}.{column}", ToJson(row[column]), ToJson(Rewrite(db, table, column, now[column])))
            );
        }

        Assert.Single(await panel.Hosts.ListAsync(Stop));
        Assert.Single(await panel.Get<IChannelStore>().ListDeliveriesAsync(Filled.Id, 10, Stop));
        Assert.Single(await panel.Get<IApplyStore>().ListOpenAsync(Stop));
        Assert.Equal(7, (await panel.Get<IBackupStore>().GetScheduleAsync(Filled.Id, Stop)).KeepCount);
    }

    protected static async Task<Dictionary<string, object>> ReadRowAsync(AppDbContext db, string table)
    {
        await db.Database.OpenConnectionAsync(Stop);
        await using var command = db.Database.GetDbConnection().CreateCommand();
        // The sample role comes before those that a migration adds, and the sample schedule after that of the panel.
        command.CommandText = $"SELECT * FROM \"{table}\" ORDER BY 1{(table == "BackupSchedules" ? " DESC" : "")}";
        await using var reader = await command.ExecuteReaderAsync(Stop);
        Assert.True(await reader.ReadAsync(Stop), $"{table} is empty.");
        return Enumerable.Range(0, reader.FieldCount).ToDictionary(reader.GetName, reader.GetValue);
    }

    private static JsonNode? ToJson(object? value) =>
        JsonNode.Parse(value is string and ['{' or '[', ..] ? (string)value : EarlierDatabase.Json(value));

    // What this version would store after it has read the value.
    private static object? Rewrite(AppDbContext db, string table, string column, object value)
    {
        var mapped = db.Model.GetRelationalModel().FindTable(table, null)!.FindColumn(column)!;
        return (table, column, value) switch
        {
            ("Plans", "Json", string text) => EarlierPlans.Read(text).ToJson(),
            ("Alarms", "State", string text) => EarlierDatabase.Json(JsonColumn<AlarmState>.Read(text)),
            (_, _, string) when mapped.PropertyMappings is [{ TypeMapping.Converter: { } converter }] => converter.ConvertToProvider(
                converter.ConvertFromProvider(value)
            ),
            _ => value,
        };
    }

    private async Task<Dictionary<string, Dictionary<string, object>>> InsertAsync(string sql)
    {
        var lines = sql.Split('\n');
        await using var panel = new TestPanel(Settings.ToConfiguration());
        await using var db = panel.OpenDatabase();
        await db.GetService<IMigrator>().MigrateAsync(lines[0][MigrationLine.Length..], Stop);
        await db.Database.OpenConnectionAsync(Stop);
        await using var command = db.Database.GetDbConnection().CreateCommand();
        command.CommandText = sql;
        var bytes = command.CreateParameter();
        (bytes.ParameterName, bytes.Value) = ("@bytes", "bytes"u8.ToArray());
        command.Parameters.Add(bytes);
        await command.ExecuteNonQueryAsync(Stop);

        Dictionary<string, Dictionary<string, object>> rows = [];
        foreach (var table in lines.Where(l => l.StartsWith("INSERT", StringComparison.Ordinal)).Select(l => l.Split('"')[1]))
        {
            rows[table] = await ReadRowAsync(db, table);
        }

        return rows;
    }
}
