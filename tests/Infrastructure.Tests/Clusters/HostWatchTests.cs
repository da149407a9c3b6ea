using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Tests.Clusters;

public sealed class HostWatchTests : IDisposable
{
    private readonly WatchBench _bench = new();

    public void Dispose() => _bench.Dispose();

    [Fact]
    public async Task Check_HostInNoClusterIsOffForAWhile_IsNotUsableMeanwhile()
    {
        var host = _bench.AddHost("spare", "10.0.0.1");
        await _bench.WatchAsync(80);
        var answered = Assert.NotNull(host.AnsweredAt);

        _bench.Sessions.OnOpen = h => throw new HostUnreachableException(h.Name, "No route.");
        await _bench.WatchAsync(60);
        Assert.Equal((HostCondition.Failing, "No route.", answered), (host.Condition, host.LastError, host.AnsweredAt));

        _bench.Sessions.OnOpen = _ => { };
        await _bench.WatchAsync(60);
        Assert.Equal((HostCondition.Usable, answered.AddMinutes(2)), (host.Condition, host.AnsweredAt));
    }

    [Fact]
    public async Task Check_LoginWorksButFactsCannotBeRead_StaysFailing()
    {
        var host = _bench.AddHost("spare", "10.0.0.1");
        (host.LastError, _bench.Facts) = ("No facts.", "");

        await _bench.WatchAsync(200);

        Assert.Equal(HostCondition.Failing, host.Condition);
    }

    [Fact]
    public async Task Check_PasswordIsRefused_IsTriedAgainOnlyAfterAUsersSuccess()
    {
        var (host, logins) = (_bench.AddHost("spare", "10.0.0.1"), 0);
        _bench.Sessions.OnOpen = h => throw new HostAuthenticationException(h.Name, $"Refusal {++logins}.");
        await _bench.WatchAsync(600);
        Assert.Equal("Refusal 1.", host.LastError);

        host.LastError = null;
        await _bench.WatchAsync(600);

        Assert.Equal("Refusal 2.", host.LastError);
    }

    [Fact]
    public async Task Check_NoUserHasLoggedInYet_SendsNothing()
    {
        _bench.AddHost("new", "10.0.0.1").Facts = null;

        await _bench.WatchAsync(600);

        Assert.Equal(0, _bench.Sessions.Opened);
    }
}
