namespace ClusterPanel.Balancer;

/// <summary>Asks masters over TLS connections that stay open, all from one thread.</summary>
/// <param name="tls">What all connections share, from <see cref="MbedTls.CreateContext"/>.</param>
/// <param name="port">The port of the API servers.</param>
/// <param name="limits">How long they may take.</param>
internal sealed unsafe class Masters(nint tls, int port, TimeLimits limits) : IMasters
{
    private const int Moment = 200;

    private readonly Dictionary<string, MasterConnection> _all = [];

    public void Ask(List<string> masters)
    {
        foreach (var (address, connection) in _all.Where(m => !masters.Contains(m.Key)).ToList())
        {
            connection.Close();
            _all.Remove(address);
        }

        foreach (var master in masters.Where(m => !_all.ContainsKey(m)))
        {
            _all[master] = new(tls, master, port, limits);
        }

        // What the last round has found is enough for a decision, so that a slow master does not delay what happens to the others.
        AskNow(masters, masters.Exists(m => _all[m].Code < 0) ? long.MaxValue : Environment.TickCount64 + limits.Round);
    }

    public void AskAgain(List<string> masters)
    {
        var until = Environment.TickCount64 + Moment;
        while (Environment.TickCount64 < until)
        {
            Wait(until);
        }

        AskNow(masters, long.MaxValue);
    }

    public int Code(string master) => Math.Max(0, _all[master].Code);

    public bool IsBusy(string master) => _all[master].IsBusy;

    public bool IsOverdue(string master) => _all[master].IsOverdue;

    /// <summary>Waits until this time, or until something has happened to a master that can change the selection.</summary>
    public void Rest(long until)
    {
        foreach (var master in _all.Values)
        {
            master.Remember();
        }

        while (Environment.TickCount64 < until && !_all.Values.Any(m => m.HasNews))
        {
            Wait(until);
        }
    }

    private void AskNow(List<string> masters, long until)
    {
        // All masters get the same deadline. If this host's own network fails, they all miss it together, and none is removed.
        var now = Environment.TickCount64;
        foreach (var master in masters)
        {
            _all[master].Ask(now);
        }

        while (Environment.TickCount64 < until && masters.Exists(m => _all[m].IsExpected))
        {
            Wait(until);
        }
    }

    // Waits for an event, but not longer than until this time.
    private void Wait(long until)
    {
        var sockets = stackalloc Libc.SocketEvents[_all.Count];
        var count = 0;
        foreach (var master in _all.Values)
        {
            sockets[count++] = new()
            {
                Socket = master.Socket,
                Wanted = master.Wanted,
                Seen = 0,
            };
            until = Math.Min(until, master.Deadline);
        }

        _ = Libc.Wait(sockets, (nuint)count, (int)Math.Clamp(until - Environment.TickCount64, 0, int.MaxValue));
        var now = Environment.TickCount64;
        count = 0;
        foreach (var master in _all.Values)
        {
            if (sockets[count++].Seen != 0)
            {
                master.Continue();
            }

            master.Expire(now);
        }
    }
}
