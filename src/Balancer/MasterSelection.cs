using System.Globalization;
using System.Text;

namespace ClusterPanel.Balancer;

/// <summary>
/// Selects the masters that serve the virtual IP. It writes its state in the same form as its fallback, the script
/// <c>apilb</c>, so that each can continue the work of the other.
/// </summary>
internal sealed class MasterSelection(IMasters masters, IKernel kernel, StateFolder folder, TimeProvider time, Action<string> log)
{
    // How long the connections of a master that left the list may stay open, in seconds.
    private const int Patience = 60;

    private readonly HashSet<string> _warned = [];
    private readonly Dictionary<string, (string State, long At)> _since = [];
    private List<string> _active = [];
    private List<string> _paused = [];
    private List<string> _leaving = [];
    private List<string> _busy = [];
    private bool _isSet;
    private bool _isMissing;
    private bool _isKept;
    private string _told = "";
    private long _toldAt;

    /// <summary>Continues with the masters that were ready last, or else with all.</summary>
    public void Begin(Settings settings)
    {
        foreach (var line in folder.Read("state").Split('\n'))
        {
            if (line.Split(' ') is ["master", var master, var state, ..] && state != "out")
            {
                (state == "in" ? _active : _leaving).Add(master);
            }
        }

        if (_active.Count == 0)
        {
            _active = [.. settings.Masters];
        }

        // A master can be on the list again before its time was over. When it leaves the next time, it has all of it.
        foreach (var master in settings.Masters)
        {
            folder.Delete($"until-{master}");
        }
    }

    /// <summary>Asks the masters once, and changes the rules if necessary.</summary>
    public void Round(Settings settings)
    {
        foreach (var master in _active.Concat(_busy).Where(m => !settings.Masters.Contains(m) && !_leaving.Contains(m)))
        {
            Leave(master);
        }

        masters.Ask([.. settings.Masters.Union(_leaving)]);

        // While etcd changes its leader, healthy masters respond with 500 for some milliseconds. Their connections can stay.
        var suspects = _active.Union(_busy).Where(m => !Lives(m) && masters.Code(m) != 0).ToList();
        if (suspects.Count > 0)
        {
            Pause(suspects);
            masters.AskAgain(suspects);
        }

        // Busy masters keep their connections and get no new ones. While no master lives, nothing changes.
        var ready = Ready(settings);
        var busy = settings.Masters.Where(m => !ready.Contains(m) && (_isKept ? _busy.Contains(m) : Lives(m))).ToList();
        var failed = _active.Union(_busy).Where(m => settings.Masters.Contains(m) && !ready.Contains(m) && !busy.Contains(m)).ToList();
        var staying = Staying(ready, failed);
        var paused = ToPause(ready, []);
        if (_isSet && !kernel.IsAsSet)
        {
            log($"the rules for {settings.Vip} were gone; setting them again");
            (_isSet, _isMissing) = (false, true);
        }

        var isSame = ready.SequenceEqual(_active) && staying.SequenceEqual(_leaving) && paused.SequenceEqual(_paused);
        if (!_isSet || failed.Count > 0 || !isSame)
        {
            _isSet = kernel.Set(ready.FindAll(m => !paused.Contains(m)), [.. staying, .. busy, .. paused], failed);
            if (_isSet)
            {
                if (_isMissing || !ready.SequenceEqual(_active))
                {
                    log($"{Endpoint(settings)} is served by: {string.Join(' ', ready)} ({settings.Mode})");
                }

                (_active, _leaving, _paused) = (ready, staying, paused);
            }

            // Before the first success, the rules are missing as well.
            _isMissing = !_isSet && (_isMissing || _told.Length == 0);
        }

        _busy = _isSet ? busy : _busy;
        Tell(settings);
    }

    // 401 and 403 come from a server that rejects anonymous requests. Older ones reject them with 429 while they have too many others
    // (kubernetes/kubernetes#100678).
    private bool Lives(string master) => masters.Code(master) is 200 or 401 or 403 or 429;

    // The masters that get no new connections for the moment. A pause costs clients nothing and is mostly over within a second, so
    // neither the journal nor the state shows it. If all are suspect, the fault may be this host's.
    private List<string> ToPause(List<string> serving, List<string> suspects)
    {
        var paused = serving.FindAll(m => suspects.Contains(m) || masters.IsOverdue(m));
        return serving.Exists(m => !paused.Contains(m) && Lives(m)) ? paused : [];
    }

    private void Pause(List<string> suspects)
    {
        var serving = _active.FindAll(m => !_leaving.Contains(m));
        var paused = ToPause(serving, suspects);

        // Setting the rules now would hide that somebody has changed them.
        if (_isSet && paused.Count > 0 && !paused.SequenceEqual(_paused) && kernel.IsAsSet)
        {
            _isSet = kernel.Set(serving.FindAll(m => !paused.Contains(m)), [.. _leaving.Union(_busy), .. paused], []);
            _paused = paused;
        }
    }

    private void Leave(string master)
    {
        _leaving.Add(master);
        if (folder.Read($"until-{master}").Length == 0)
        {
            folder.Write($"until-{master}", string.Create(CultureInfo.InvariantCulture, $"{Now() + Patience}\n"));
        }
    }

    private List<string> Ready(Settings settings)
    {
        // If all are busy, they share the work.
        var living = settings.Masters.Where(Lives).ToList();
        var ready = living.FindAll(m => !masters.IsBusy(m)) is { Count: > 0 } idle ? idle : living;
        foreach (var master in ready.Where(m => masters.Code(m) != 200 && _warned.Add(m)))
        {
            log($"{master} answers {Code(master)} to an anonymous /readyz: alive, but not known to be ready");
        }

        if (ready.Count > 0)
        {
            _isKept = false;
            return ready;
        }

        if (!_isKept)
        {
            log($"no master is ready; keeping the list: {string.Join(' ', _active)}");
            _isKept = true;
        }

        return _active;
    }

    // The masters that keep their connections a while longer. Adds the others to the failed ones.
    private List<string> Staying(List<string> ready, List<string> failed)
    {
        var staying = new List<string>();
        foreach (var master in _leaving)
        {
            if (ready.Contains(master))
            {
                folder.Delete($"until-{master}");
            }
            else if (Lives(master) && Now() < Until(master) && kernel.Connections(master) > 0)
            {
                staying.Add(master);
            }
            else
            {
                failed.Add(master);
                folder.Delete($"until-{master}");
            }
        }

        return staying;
    }

    private long Until(string master) => Number(folder.Read($"until-{master}").Trim());

    // For the panel, which reads the state, and sees by the age of the other files whether somebody still asks the masters.
    private void Tell(Settings settings)
    {
        var now = Now();
        var text = new StringBuilder("mode ").Append(settings.Mode).Append('\n');
        foreach (var master in settings.Masters.Union(_leaving))
        {
            var its =
                !_isMissing && _active.Contains(master) ? "in"
                : _leaving.Contains(master) ? "leaving"
                : "out";
            text.Append(CultureInfo.InvariantCulture, $"master {master} {its} {Code(master)} {Since(master, its, now)}\n");
            if (now != _toldAt)
            {
                folder.Write($"probe-{master}", $"{Code(master)}\n");
            }
        }

        _toldAt = now;
        var state = text.ToString();
        if (state != _told)
        {
            folder.Replace("state", state);
            _told = state;
        }
    }

    private long Since(string master, string state, long now)
    {
        if (!_since.TryGetValue(master, out var since) && folder.Read($"since-{master}").Trim().Split(' ') is [var was, var at])
        {
            since = (was, Number(at));
        }

        if (since.State != state)
        {
            since = (state, now);
            folder.Write($"since-{master}", string.Create(CultureInfo.InvariantCulture, $"{state} {now}\n"));
        }

        _since[master] = since;
        return since.At;
    }

    private string Code(string master) => masters.Code(master).ToString("000", CultureInfo.InvariantCulture);

    private long Now() => time.GetUtcNow().ToUnixTimeSeconds();

    private static long Number(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;

    private static string Endpoint(Settings settings) => string.Create(CultureInfo.InvariantCulture, $"{settings.Vip}:{settings.Port}");
}
