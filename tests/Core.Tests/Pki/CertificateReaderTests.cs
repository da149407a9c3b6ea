using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Pki;

public sealed class CertificateReaderTests
{
    private readonly FakeSessions _sessions = new();
    private readonly SteppingTime _time = new();
    private readonly CertificateReader _reader;

    public CertificateReaderTests() =>
        _reader = new(
            new(new FakeHostStore(Enumerable.Range(1, 5).Select(Samples.Host)), _sessions),
            new FakeDeploymentStore(_time),
            new ClusterViews(),
            _time
        );

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ReadAsync_TwoCallers_ShareOneReadEvenIfTheFirstCancels()
    {
        var answer = new TaskCompletionSource();
        _sessions.Respond = async (_, _, _) =>
        {
            await answer.Task;
            return FakeSessions.Ok("");
        };
        using var gone = new CancellationTokenSource();
        var cluster = Samples.Cluster();

        var first = _reader.ReadAsync(cluster, gone.Token);
        var second = _reader.ReadAsync(cluster, Token);
        await gone.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        answer.SetResult();
        var seen = await second;

        Assert.Same(seen, await _reader.ReadAsync(cluster, Token));
        Assert.Equal(cluster.Spec.Members.Count, _sessions.Ran.Count);
    }

    [Fact]
    public async Task ReadAsync_SecondsLater_ReadsAgain()
    {
        var cluster = Samples.Cluster();
        await _reader.ReadAsync(cluster, Token);

        _time.Advance(TimeSpan.FromSeconds(6));
        await _reader.ReadAsync(cluster, Token);

        Assert.Equal(2 * cluster.Spec.Members.Count, _sessions.Ran.Count);
    }
}
