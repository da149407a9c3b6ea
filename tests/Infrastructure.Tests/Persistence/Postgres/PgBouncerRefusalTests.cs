using Npgsql;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>If PgBouncer lacks what the panel needs, one sentence says what to do.</summary>
public sealed class PgBouncerRefusalTests(PostgresDatabases databases)
{
    [Theory]
    [InlineData("statement", "", "pool_mode = transaction")]
    [InlineData("transaction", "-c work_mem=8MB", "ALTER ROLE")]
    public async Task Start_PgBouncerRefuses_SaysWhatToDo(string mode, string options, string expected)
    {
        Assert.SkipUnless(PgBouncer.IsInstalled, "PgBouncer is not installed (Debian: pgbouncer).");
        var direct = await databases.CreateEmptyAsync();
        var target = new NpgsqlConnectionStringBuilder(direct.ConnectionString) { Options = options };
        await using (var bouncer = await PgBouncer.StartAsync(target.Port, mode))
        {
            target.Port = bouncer.Port;

            var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
                TestPanel.StartAsync(direct with { ConnectionString = target.ConnectionString })
            );

            Assert.Contains(expected, refused.Message, StringComparison.Ordinal);
        }

        await databases.DropAsync(direct);
    }
}
