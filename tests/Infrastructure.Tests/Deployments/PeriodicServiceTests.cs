using System.Threading.Channels;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Infrastructure.Tests.Deployments;

public sealed class PeriodicServiceTests
{
    [Fact]
    public async Task Round_ThrowsACancellationOfSomebodyElse_IsLoggedAndTheNextOneRuns()
    {
        var time = new FakeTimeProvider();
        using var service = new Failing(time);
        await service.StartAsync(TestContext.Current.CancellationToken);

        await service.Failures.Reader.ReadAsync(TestContext.Current.CancellationToken);
        time.Advance(TimeSpan.FromSeconds(1));
        await service.Failures.Reader.ReadAsync(TestContext.Current.CancellationToken);

        await service.StopAsync(TestContext.Current.CancellationToken);
        Assert.True(service.ExecuteTask!.IsCompletedSuccessfully);
    }

    private sealed class Failing(TimeProvider time) : PeriodicService(TimeSpan.FromSeconds(1), time)
    {
        public Channel<Exception> Failures { get; } = Channel.CreateUnbounded<Exception>();

        protected override Task RunOnceAsync(CancellationToken stop) => throw new OperationCanceledException();

        protected override void LogFailure(Exception e) => Failures.Writer.TryWrite(e);
    }
}
