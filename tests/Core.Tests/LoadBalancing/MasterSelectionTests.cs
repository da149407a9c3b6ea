using ClusterPanel.Balancer;
using ClusterPanel.Core.Tests.Shell;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Core.Tests.LoadBalancing;

/// <summary>The program decides, logs and writes its state like the script (<see cref="ApiLoadBalancerShellTests"/>).</summary>
public sealed class MasterSelectionTests : IDisposable
{
    private const string First = "10.0.0.11",
        Second = "10.0.0.12",
        Third = "10.0.0.13";
    private readonly TempFolder _folder = new();
    private readonly FakeMasters _masters = new();
    private readonly FakeKernel _kernel = new();
    private readonly FakeTimeProvider _time = new(Samples.Now);
    private readonly List<string> _log = [];
    private MasterSelection _selection;
    private Settings _settings = new("nftables", "10.103.97.2", 6443, [First, Second, Third]);

    public MasterSelectionTests() => _selection = Started();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Round_MasterDies_IsRemovedAndItsConnectionsAreClosed()
    {
        Round();

        _masters.Codes[Second] = [0];
        Round();
        _masters.Codes[Second] = [200];
        Round();

        Assert.Equal([$"{First} {Second} {Third}//", $"{First} {Third}//{Second}", $"{First} {Second} {Third}//"], _kernel.Calls);
        Assert.Equal(
            [
                $"10.103.97.2:6443 is served by: {First} {Third} (nftables)",
                $"10.103.97.2:6443 is served by: {First} {Second} {Third} (nftables)",
            ],
            _log
        );
    }

    [Fact]
    public void Round_MasterIsNotReadyOnce_PausesAndKeepsItsConnections()
    {
        Round();

        _masters.Codes[Second] = [500, 200];
        Round();

        Assert.Equal([$"{First} {Third}/{Second}/", $"{First} {Second} {Third}//"], _kernel.Calls.Skip(1));
        Assert.Equal([Second], _masters.AskedAgain);
        Assert.Empty(_log);
    }

    [Fact]
    public void Round_MasterIsNotReadyTwice_PausesBeforeItsConnectionsAreClosed()
    {
        Round();

        _masters.Codes[Second] = [500];
        Round();
        Round();

        Assert.Equal([$"{First} {Third}/{Second}/", $"{First} {Third}//{Second}"], _kernel.Calls.Skip(1));
    }

    [Fact]
    public void Round_ResponseIsOverdue_PausesTheMasterWithoutAWord()
    {
        Round();
        var state = _folder.Read("state");

        _masters.Overdue.Add(Second);
        Round();
        Round();
        Assert.Equal(state, _folder.Read("state"));
        _masters.Overdue.Remove(Second);
        Round();

        Assert.Equal([$"{First} {Third}/{Second}/", $"{First} {Second} {Third}//"], _kernel.Calls.Skip(1));
        Assert.Empty(_log);
    }

    [Fact]
    public void Round_PausedMasterDies_ItsConnectionsAreClosed()
    {
        _masters.Overdue.Add(Second);
        Round();

        _masters.Overdue.Remove(Second);
        _masters.Codes[Second] = [0];
        Round();

        Assert.Equal([$"{First} {Third}/{Second}/", $"{First} {Third}//{Second}"], _kernel.Calls);
    }

    [Fact]
    public void Round_AllMastersAreSuspect_PausesNone()
    {
        Round();

        _masters.Overdue.UnionWith([First, Third]);
        _masters.Codes[Second] = [500, 200];
        Round();
        _masters.Overdue.Add(Second);
        Round();

        // Between the two, only the second one has responded in time.
        Assert.Equal([$"{Second}/{First} {Third}/", $"{First} {Second} {Third}//"], _kernel.Calls.Skip(1));
    }

    [Fact]
    public void Round_NothingChanges_SetsRulesOnceAndLogsNothing()
    {
        Round();
        Round();
        Round();

        Assert.Single(_kernel.Calls);
        Assert.Empty(_log);
    }

    [Fact]
    public void Round_NoMasterIsReady_KeepsTheListAndSaysSoOnce()
    {
        Round();

        foreach (var master in _settings.Masters)
        {
            _masters.Codes[master] = [0];
        }

        Round();
        Round();

        Assert.Single(_kernel.Calls);
        Assert.Equal([$"no master is ready; keeping the list: {First} {Second} {Third}"], _log);
    }

    [Fact]
    public void Round_MasterIsBusy_GetsNoNewConnectionsAndKeepsItsOwn()
    {
        Round();

        _masters.Busy.Add(Second);
        Round();
        Round();
        Assert.Contains($"master {Second} out 200 ", _folder.Read("state"));
        _masters.Busy.Remove(Second);
        Round();

        Assert.Equal([$"{First} {Third}/{Second}/", $"{First} {Second} {Third}//"], _kernel.Calls.Skip(1));
    }

    [Fact]
    public void Round_BusyMasterDies_ItsConnectionsAreClosed()
    {
        _masters.Busy.Add(Second);
        Round();

        _masters.Codes[Second] = [0];
        Round();

        Assert.Equal([$"{First} {Third}/{Second}/", $"{First} {Third}//{Second}"], _kernel.Calls);
    }

    [Fact]
    public void Round_OnlyBusyMastersLive_TheyShareTheWork()
    {
        _masters.Busy.UnionWith([Second, Third]);
        Round();

        _masters.Codes[First] = [0];
        Round();

        Assert.Equal([$"{First}/{Second} {Third}/", $"{Second} {Third}//{First}"], _kernel.Calls);
    }

    [Fact]
    public void Round_NoMasterLives_BusyOnesKeepTheirConnections()
    {
        _masters.Busy.Add(Second);
        Round();

        foreach (var master in _settings.Masters)
        {
            _masters.Codes[master] = [0];
        }

        Round();

        Assert.Single(_kernel.Calls);
    }

    [Fact]
    public void Round_BusyMasterIsRemovedFromTheList_KeepsItsConnectionsForAMinute()
    {
        _masters.Busy.Add(Second);
        Round();
        _kernel.Open[Second] = 1;
        _settings = _settings with { Masters = [First, Third] };

        Round();

        Assert.Equal([$"{First} {Third}/{Second}/"], _kernel.Calls);
        Assert.Contains($"master {Second} leaving 200 ", _folder.Read("state"));
    }

    [Fact]
    public void Round_AnonymousRequestsAreForbidden_CountsAsHealthyAndSaysSoOnce()
    {
        _masters.Codes[Third] = [403];

        Round();
        Round();

        Assert.Equal([$"{First} {Second} {Third}//"], _kernel.Calls);
        Assert.Equal([$"{Third} answers 403 to an anonymous /readyz: alive, but not known to be ready"], _log);
    }

    [Fact]
    public void Round_RulesWereFlushed_SetsThemAgain()
    {
        Round();

        _kernel.IsAsSet = false;
        Round();
        Round();

        Assert.Equal(2, _kernel.Calls.Count);
        Assert.Equal(
            [
                "the rules for 10.103.97.2 were gone; setting them again",
                $"10.103.97.2:6443 is served by: {First} {Second} {Third} (nftables)",
            ],
            _log
        );
    }

    [Fact]
    public void Round_RulesCannotBeSet_TriesAgain()
    {
        _kernel.CanSet = false;
        Round();
        Round();

        Assert.DoesNotContain(" in ", _folder.Read("state"));

        _kernel.CanSet = true;
        Round();
        Round();

        Assert.Equal(3, _kernel.Calls.Count);
        Assert.Contains($"master {First} in 200 ", _folder.Read("state"));
        Assert.Equal([$"10.103.97.2:6443 is served by: {First} {Second} {Third} (nftables)"], _log);
    }

    [Fact]
    public void Round_NetworkIsRestarted_NeverEmptiesTheList()
    {
        Round();

        // The interface loses its address, and the route with it. Then it has both again, before it reaches a master.
        foreach (var master in _settings.Masters)
        {
            _masters.Codes[master] = [0];
        }

        (_kernel.IsAsSet, _kernel.CanSet) = (false, false);
        Round();
        Assert.DoesNotContain(" in ", _folder.Read("state"));
        _kernel.CanSet = true;
        Round();

        Assert.All(_kernel.Calls, c => Assert.Equal($"{First} {Second} {Third}//", c));
        Assert.Contains($"master {First} in 000 ", _folder.Read("state"));
    }

    [Fact]
    public void Round_RulesCannotBeChangedForAFailedMaster_ClosesItsConnectionsLater()
    {
        Round();

        _masters.Codes[Second] = [0];
        (_kernel.IsAsSet, _kernel.CanSet) = (false, false);
        Round();
        _kernel.CanSet = true;
        Round();

        Assert.Equal($"{First} {Third}//{Second}", _kernel.Calls[^1]);
    }

    [Fact]
    public void Round_MasterIsRemovedFromTheList_KeepsItsConnectionsForAMinute()
    {
        Round();
        _kernel.Open[Second] = 1;
        _settings = _settings with { Masters = [First, Third] };

        Round();
        Assert.Contains($"master {Second} leaving 200 ", _folder.Read("state"));
        _time.Advance(TimeSpan.FromSeconds(59));
        Round();
        Assert.Equal(2, _kernel.Calls.Count);
        _time.Advance(TimeSpan.FromSeconds(1));
        Round();

        Assert.Equal([$"{First} {Third}/{Second}/", $"{First} {Third}//{Second}"], _kernel.Calls.Skip(1));
        Assert.DoesNotContain(Second, _folder.Read("state"));
        Assert.False(File.Exists(_folder[$"until-{Second}"]));
    }

    [Fact]
    public void Round_MasterIsRemovedFromTheListAgain_HasAllItsTimeAgain()
    {
        _folder.Write($"until-{Second}", "1700000000\n");
        _selection = Started();
        Round();
        _kernel.Open[Second] = 1;
        _settings = _settings with { Masters = [First, Third] };

        Round();

        Assert.Equal($"{First} {Third}/{Second}/", _kernel.Calls[^1]);
    }

    [Fact]
    public void Round_RemovedMasterHasNoConnections_LeavesAtOnce()
    {
        Round();

        _settings = _settings with { Masters = [First, Third] };
        Round();

        Assert.Equal($"{First} {Third}//{Second}", _kernel.Calls[^1]);
    }

    [Fact]
    public void Round_State_HasTheFormatOfTheScript()
    {
        var now = Samples.Now.ToUnixTimeSeconds();
        _masters.Codes[Second] = [0];

        Round();

        Assert.Equal(
            $"mode nftables\nmaster {First} in 200 {now}\nmaster {Second} out 000 {now}\nmaster {Third} in 200 {now}\n",
            _folder.Read("state")
        );
        Assert.Equal("000\n", _folder.Read($"probe-{Second}"));
        Assert.Equal($"out {now}\n", _folder.Read($"since-{Second}"));
    }

    [Fact]
    public void Begin_AfterARestart_ContinuesWithTheMastersThatWereReady()
    {
        _masters.Codes[Second] = [0];
        Round();
        var state = _folder.Read("state");
        _time.Advance(TimeSpan.FromHours(1));
        _log.Clear();

        _selection = Started();
        Round();

        Assert.Equal($"{First} {Third}//", _kernel.Calls[^1]);
        Assert.Equal(state, _folder.Read("state"));
        Assert.Empty(_log);
    }

    private MasterSelection Started()
    {
        var selection = new MasterSelection(_masters, _kernel, new StateFolder(_folder.Path), _time, _log.Add);
        selection.Begin(_settings);
        return selection;
    }

    private void Round() => _selection.Round(_settings);
}
