namespace ClusterPanel.Core.Monitoring;

/// <summary>
/// Writes the health that this process sees to the history. Panels read at different moments and over different networks, so only one
/// of them writes a cluster's history: the writer of its latest period, until it stops or cannot see the cluster.
/// </summary>
public sealed class HealthRecorder(IHealthHistoryStore store, ClusterViews views, TimeProvider time)
{
    // While nothing changes, a round is one query and one update for all clusters.
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(10);

    // Longer than a round, so that a panel that sees the cluster takes over before another one records that it does not.
    private static readonly TimeSpan Handover = TimeSpan.FromSeconds(15);

    private readonly Guid _writer = Guid.NewGuid();

    // Each cluster's present period, as this process alone would write it.
    private Dictionary<Guid, HealthPeriod> _seen = [];
    private DateTimeOffset _writtenAt;

    /// <summary>Stores changes at once, and confirms the rest from time to time. Call it every second, one call at a time.</summary>
    public async Task RecordAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (!Observe(now) && (_seen.Count == 0 || (now - _writtenAt).Duration() < Round))
        {
            return;
        }

        _writtenAt = now;
        var latest = (await store.ListLatestAsync(cancellationToken)).ToDictionary(p => p.ClusterId);
        var lost = latest.Values.Where(p => IsOwn(p, now)).Select(p => p.Id).ToHashSet();
        var lasting = new List<long>();
        foreach (var seen in _seen.Values)
        {
            var last = latest.GetValueOrDefault(seen.ClusterId);
            if (!MayWrite(seen, last, now))
            {
                continue;
            }

            if (last is null)
            {
                await store.AddAsync(seen, null, cancellationToken);
                continue;
            }

            lost.Remove(last.Id);
            var end = last.Lasts(now) ? Later(last.ConfirmedAt, seen.From) : last.ConfirmedAt;
            if (seen.From <= end && last.Describes(seen.Level, seen.Findings))
            {
                lasting.Add(last.Id);
            }
            else
            {
                var next = seen with { From = Later(seen.From, end), ConfirmedAt = Later(now, end) };
                await store.AddAsync(next, last with { ConfirmedAt = end }, cancellationToken);
            }
        }

        await store.ConfirmAsync(lasting, _writer, now, cancellationToken);
        await store.ConfirmAsync([.. lost], null, now, cancellationToken);
    }

    /// <summary>Ends this process's periods, so that another panel can continue them at once.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        if (_seen.Count > 0)
        {
            var now = time.GetUtcNow();
            var own = (await store.ListLatestAsync(cancellationToken)).Where(p => IsOwn(p, now));
            await store.ConfirmAsync([.. own.Select(p => p.Id)], null, now, cancellationToken);
        }
    }

    // Returns true if anything has changed. A process that was suspended does not know what happened meanwhile.
    private bool Observe(DateTimeOffset now)
    {
        var before = _seen;
        _seen = [];
        foreach (var (id, report) in views.Reports.Where(r => IsCurrent(r.Report, now)))
        {
            // An upgrade would otherwise add periods for each node. The time line shows the deployment itself.
            var findings = report.Findings.Where(f => f.IsProblem).ToList();
            _seen[id] =
                before.TryGetValue(id, out var seen) && seen.Lasts(now) && seen.Describes(report.Level, findings)
                    ? seen with
                    {
                        ConfirmedAt = now,
                    }
                    : new(id, report.Level, findings, now, now) { Writer = _writer };
        }

        return _seen.Count != before.Count || _seen.Values.Any(p => p.From == now);
    }

    private bool MayWrite(HealthPeriod seen, HealthPeriod? last, DateTimeOffset now)
    {
        if (seen.Level != HealthLevel.Unknown)
        {
            return last is null || last.Writer == _writer || last.Level == HealthLevel.Unknown || !last.Lasts(now);
        }

        var free = last is null ? seen.From : last.ConfirmedAt + (last.Writer is null ? TimeSpan.Zero : HealthPeriod.Lapse);
        return (last is { Level: HealthLevel.Unknown } && last.Writer == _writer) || now - Later(free, seen.From) >= Handover;
    }

    private bool IsOwn(HealthPeriod period, DateTimeOffset now) => period.Writer == _writer && period.Lasts(now);

    // If the watch hangs, its last report must not stay green forever.
    private static bool IsCurrent(HealthReport report, DateTimeOffset now) =>
        report.ReadAt is { } read && (report.Level == HealthLevel.Unknown || now - read <= HealthJudge.MaxAge + HealthPeriod.Lapse);

    private static DateTimeOffset Later(DateTimeOffset one, DateTimeOffset other) => one > other ? one : other;
}
