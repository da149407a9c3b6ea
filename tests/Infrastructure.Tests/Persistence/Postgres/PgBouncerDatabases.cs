using Npgsql;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>The same databases behind a PgBouncer that pools transactions.</summary>
public sealed class PgBouncerDatabases(PostgresDatabases databases) : IDatabases, IAsyncDisposable
{
    private readonly SemaphoreSlim _gate = new(1);
    private PgBouncer? _bouncer;

    public async ValueTask<TestSettings> CreateEmptyAsync() => await BehindAsync(await databases.CreateEmptyAsync());

    public async ValueTask<TestSettings> CreateStartedAsync() => await BehindAsync(await databases.CreateStartedAsync());

    public ValueTask<byte[]> BackUpAsync(TestSettings settings) => databases.BackUpAsync(settings);

    public ValueTask<TestSettings> RestoreAsync(byte[] backup) => databases.RestoreAsync(backup);

    public ValueTask DropAsync(TestSettings settings) => databases.DropAsync(settings);

    public async ValueTask DisposeAsync()
    {
        if (_bouncer is not null)
        {
            await _bouncer.DisposeAsync();
        }

        _gate.Dispose();
    }

    private async Task<TestSettings> BehindAsync(TestSettings direct)
    {
        var target = new NpgsqlConnectionStringBuilder(direct.ConnectionString);
        await _gate.WaitAsync();
        try
        {
            Assert.SkipUnless(PgBouncer.IsInstalled, "PgBouncer is not installed (Debian: pgbouncer).");
            _bouncer ??= await PgBouncer.StartAsync(target.Port, "transaction");
        }
        finally
        {
            _gate.Release();
        }

        target.Port = _bouncer.Port;
        return direct with { ConnectionString = target.ConnectionString };
    }
}
