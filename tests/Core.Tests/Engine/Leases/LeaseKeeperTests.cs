using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class LeaseKeeperTests
{
    private readonly SteppingTime _time = new();
    private readonly FakeDeploymentStore _store;
    private readonly LeaseKeeper _keeper;

    public LeaseKeeperTests()
    {
        _store = new FakeDeploymentStore(_time);
        _keeper = new LeaseKeeper(_store, RunnerBench.Lease, _time);
    }

    private double Seconds => (_time.GetUtcNow() - Samples.Now).TotalSeconds;

    [Fact]
    public void RunAsync_RenewalsSucceed_RenewsEveryFourSecondsUntilTheWorkEnds()
    {
        using var work = new CancellationTokenSource(TimeSpan.FromSeconds(61), _time);

        Virtual.Run(_time, () => _keeper.RunAsync(_time.GetTimestamp(), work));

        Assert.False(_keeper.Lost);
        Assert.Equal(Enumerable.Range(1, 15).Select(i => Samples.Now.AddSeconds(4 * i)), _store.RenewedAt);
    }

    [Fact]
    public void RunAsync_DatabaseHangs_StopsFifteenSecondsAfterTheStartOfTheLastRenewal()
    {
        using var work = new CancellationTokenSource();
        _store.OnRenew = async stop =>
        {
            // The first renewal takes two seconds and succeeds; it counts from its start.
            await Task.Delay(_store.RenewedAt.Count == 1 ? TimeSpan.FromSeconds(2) : TimeSpan.FromHours(1), _time, stop);
            return true;
        };

        Virtual.Run(_time, () => _keeper.RunAsync(_time.GetTimestamp(), work));

        Assert.True(_keeper.Lost);
        Assert.True(work.IsCancellationRequested);
        Assert.Equal(4 + 15, Seconds);
    }

    [Fact]
    public void RunAsync_DatabaseFailsAndReturns_Continues()
    {
        using var work = new CancellationTokenSource(TimeSpan.FromSeconds(62), _time);
        _store.OnRenew = _ =>
            _store.RenewedAt.Count is > 1 and < 4 ? throw new InvalidOperationException("the database is down") : Task.FromResult(true);

        Virtual.Run(_time, () => _keeper.RunAsync(_time.GetTimestamp(), work));

        Assert.False(_keeper.Lost);
        Assert.Equal(62, Seconds);
    }

    [Fact]
    public void RunAsync_AnotherProcessHasTheLease_StopsAtOnce()
    {
        using var work = new CancellationTokenSource();
        _store.OnRenew = _ => Task.FromResult(false);

        Virtual.Run(_time, () => _keeper.RunAsync(_time.GetTimestamp(), work));

        Assert.True(_keeper.Lost);
        Assert.True(work.IsCancellationRequested);
        Assert.Equal(4, Seconds);
    }

    [Fact]
    public void RunAsync_ClaimTookLong_CountsFromItsStart()
    {
        using var work = new CancellationTokenSource();
        var asked = _time.GetTimestamp();
        _time.Advance(TimeSpan.FromSeconds(12));
        _store.OnRenew = _ => throw new InvalidOperationException("the database is down");

        Virtual.Run(_time, () => _keeper.RunAsync(asked, work));

        Assert.True(_keeper.Lost);
        Assert.Equal(15, Seconds);
    }

    [Fact]
    public void RunAsync_RenewalsFailSlowly_StopsFifteenSecondsAfterTheLastSuccess()
    {
        using var work = new CancellationTokenSource();
        _store.OnRenew = async stop =>
        {
            await Task.Delay(TimeSpan.FromSeconds(1), _time, stop);
            throw new InvalidOperationException("the database is down");
        };

        Virtual.Run(_time, () => _keeper.RunAsync(_time.GetTimestamp(), work));

        Assert.True(_keeper.Lost);
        Assert.Equal(15, Seconds);
    }

    [Fact]
    public void StopAfter_IsShorterThanTheLease_SoThatTwoNeverWork() => Assert.True(Lease.StopAfter < Lease.Duration);

    [Fact]
    public async Task RunAsync_TimersFireAfterTheRenewal_Continues()
    {
        var time = new LateTimers();
        using var work = new CancellationTokenSource();
        var running = new LeaseKeeper(_store, RunnerBench.Lease, time).RunAsync(0, work);

        // The first pause ends, the lease is renewed, and the next pause begins; then the timer of the renewal fires.
        time.Fire(0);
        time.Fire(1);

        Assert.Single(_store.RenewedAt);
        Assert.False(running.IsCompleted);
        await work.CancelAsync();
        await running;
    }

    private sealed class LateTimers : TimeProvider
    {
        private readonly List<Action> _callbacks = [];

        public override long GetTimestamp() => 0;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            _callbacks.Add(() => callback(state));
            return new Stopped();
        }

        public void Fire(int index) => _callbacks[index]();

        private sealed class Stopped : ITimer
        {
            public bool Change(TimeSpan dueTime, TimeSpan period) => true;

            public void Dispose() { }

            public ValueTask DisposeAsync() => default;
        }
    }
}
