using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class SharedDiagnosisTests
{
    [Fact]
    public async Task Warnings_TwentyViewersAtOnceAndOneLeaves_CostTheMasterOneCommand()
    {
        var (sessions, shared, answer) = (new FakeSessions(), new SharedReadings(), new TaskCompletionSource<CommandResult>());
        sessions.Respond = (_, _, _) => answer.Task;
        using var leaving = new CancellationTokenSource();

        var first = ReadAsync(leaving.Token);
        var others = Enumerable.Range(0, 19).Select(_ => ReadAsync(TestContext.Current.CancellationToken)).ToList();
        await leaving.CancelAsync();
        answer.SetResult(FakeSessions.Ok(""));

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        Assert.All(await Task.WhenAll(others), Assert.Empty);
        Assert.Single(sessions.Ran);
        await ReadAsync(TestContext.Current.CancellationToken);
        Assert.Equal(2, sessions.Ran.Count);

        Task<IReadOnlyList<WarningEvent>> ReadAsync(CancellationToken stop) =>
            new DiagnosisService(
                new FakeAccess(),
                sessions,
                new FakeHostStore([Samples.Host(1)]),
                new FakeCredentialStore(Samples.CredentialId),
                new FakeClusterStore(),
                new(),
                shared,
                TimeProvider.System
            ).ReadWarningsAsync(Samples.Cluster(), stop);
    }
}
