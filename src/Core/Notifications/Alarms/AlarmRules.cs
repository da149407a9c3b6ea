using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Notifications;

/// <summary>Decides which changes of health are worth a message. A lasting state is always reported; these rules only delay it.</summary>
public static class AlarmRules
{
    // Being down counts as a cause of its own, so that it is news even if the findings stay the same.
    private const string DownKey = "(down)";

    // So does the loss of a host, whose finding may have begun with something as mild as a full disk.
    private const string LostSuffix = " (lost)";
    private const int MaxPerHour = 15;
    private const int MaxLines = 20;

    private static readonly TimeSpan AlarmAfter = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan EndAfter = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Recovery = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan FlappingPause = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan ForgetAfter = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan RemindAfter = TimeSpan.FromDays(7);

    /// <summary>The state after a look at the cluster's latest health, and the message to send now, if any.</summary>
    public static (AlarmState State, Notification? News) Next(
        AlarmState state,
        string cluster,
        HealthPeriod health,
        bool isMuted,
        DateTimeOffset now
    )
    {
        if (!health.Lasts(now))
        {
            return (state, null);
        }

        state = JoinDeadWorkers(Observe(state, health, now), health);
        if (isMuted)
        {
            return (state, null);
        }

        var (next, news) =
            HasNews(state, now) && !IsFlooding(state, now) ? Report(state, cluster, health, now) : Remind(state, cluster, health, now);
        return (next, news is null ? null : news with { ClusterId = health.ClusterId, Cluster = cluster, Health = health.Level });
    }

    /// <summary>True if <see cref="Next"/> changes nothing for as long as this period is the latest.</summary>
    public static bool IsSettled(AlarmState state, HealthPeriod health) =>
        state is { Level: HealthLevel.Healthy, Reported: HealthLevel.Healthy, Causes: [] }
        && health.Level == HealthLevel.Healthy
        && health.Findings.All(f => f.Key != HealthFinding.CertificatesKey);

    private static AlarmState Observe(AlarmState state, HealthPeriod health, DateTimeOffset now)
    {
        var present = Troubles(health)
            .Select(f => f.Key)
            .Concat(Troubles(health).Where(f => f.IsHostLost).Select(f => f.Key + LostSuffix))
            .Concat(health.Level == HealthLevel.Down ? [DownKey] : [])
            .ToHashSet();
        var added = present.Except(state.Causes.Select(c => c.Key)).Select(key => new AlarmCause(key, health.From));
        return state with
        {
            Level = health.Level,
            LevelSince = health.Level == state.Level ? state.LevelSince : health.From,
            OutageEndedAt = IsOutage(state.Level) && !IsOutage(health.Level) ? health.From : state.OutageEndedAt,
            Causes = [.. state.Causes.Where(c => c.EndedAt is null || now - c.EndedAt < ForgetAfter).Select(Follow), .. added],
        };

        AlarmCause Follow(AlarmCause cause)
        {
            if (present.Contains(cause.Key))
            {
                // Short breaks do not count, or a node that fails every few seconds would never be reported.
                return cause with { Since = health.From - cause.EndedAt >= EndAfter ? health.From : cause.Since, EndedAt = null };
            }

            // A cluster that cannot be read hides its other troubles.
            if (cause is { IsReported: true, EndedAt: null } && IsOutage(health.Level))
            {
                return cause;
            }

            var ended = cause.EndedAt ?? health.From;
            // A panel that has just started needs a while to find the slower causes again.
            var isUntold = health.Level != HealthLevel.Healthy && state.Messages.All(at => at < ended);
            var pause =
                cause.Flaps ? FlappingPause
                : isUntold ? HealthJudge.MaxAge
                : EndAfter;
            // Until the end of an outage was reported, a relapse is no news.
            var isBelieved = IsOutage(state.Reported) || now - ended < pause;
            return cause with { EndedAt = ended, IsReported = cause.IsReported && isBelieved };
        }
    }

    // A worker's Node can fail some time before the panel finds its host dead. That is one failure.
    private static AlarmState JoinDeadWorkers(AlarmState state, HealthPeriod health)
    {
        var told = state
            .Causes.Where(c => c.IsReported && health.From - c.Since < Recovery)
            .IntersectBy(health.Findings.Where(f => f is { IsHostLost: true, Remedy: Remedy.Remove }).Select(f => f.Key), c => c.Key)
            .Select(c => c.Key + LostSuffix)
            .ToHashSet();
        return state with { Causes = [.. state.Causes.Select(c => told.Contains(c.Key) ? c with { IsReported = true } : c)] };
    }

    private static bool HasNews(AlarmState state, DateTimeOffset now)
    {
        // After a cause has ended, the parts of a cluster return one by one. Those that are late are no new incident.
        var recovers =
            state is { Level: HealthLevel.Degraded, Reported: not HealthLevel.Healthy }
            && state.Causes.Any(c => c is { Reports: > 0, Flaps: false } && c.EndedAt > state.IncidentSince && now - c.EndedAt < Recovery);
        if (state.Causes.Any(c => IsUnreported(c) && now - c.Since >= (recovers ? Recovery : AlarmAfter)))
        {
            return true;
        }

        var deciding = state.Causes.Where(c => state.Reported != HealthLevel.Down || c.Key == DownKey);
        var settling =
            deciding.Any(c => c is { IsReported: true, Flaps: true }) ? FlappingPause
            : state.Level == HealthLevel.Healthy ? EndAfter
            : Recovery;
        // A node that flaps after an outage must not hide its end.
        var since = IsOutage(state.Reported) && state.Level == HealthLevel.Degraded ? state.OutageEndedAt : state.LevelSince;
        return state.Level != state.Reported && now - since >= settling;
    }

    // Many nodes that flap in turn. An outage never waits for them.
    private static bool IsFlooding(AlarmState state, DateTimeOffset now) =>
        state.Messages.Count(at => now - at < TimeSpan.FromHours(1)) >= MaxPerHour
        && now - state.Messages[^1] < FlappingPause
        && !state.Causes.Any(c => c.Key == DownKey && IsUnreported(c));

    private static (AlarmState, Notification?) Report(AlarmState state, string cluster, HealthPeriod health, DateTimeOffset now)
    {
        var next = state with
        {
            Reported = state.Level,
            IncidentSince = state.Reported == HealthLevel.Healthy ? state.LevelSince : state.IncidentSince,
            Causes = [.. state.Causes.Select(c => AfterReport(c, state.Level))],
            Messages = [.. state.Messages.Append(now).TakeLast(MaxPerHour)],
        };
        var title = NotificationMessages.HealthTitle(state.Level, cluster);
        if (state.Level == HealthLevel.Healthy)
        {
            return (next, new(EventTypes.HealthRecovered, state.LevelSince, title, [NotificationMessages.Began(state.IncidentSince)]));
        }

        var troubles = Troubles(health).ToList();
        var lines = troubles.Take(MaxLines).Select(f => f.Text).ToList();
        if (troubles.Count > MaxLines)
        {
            lines.Add(NotificationMessages.MoreFindings(troubles.Count - MaxLines));
        }

        if (next.Causes.Any(c => c is { Flaps: true, EndedAt: null }))
        {
            lines.Add(NotificationMessages.Flapping(FlappingPause.TotalMinutes));
        }

        return (next, new(EventTypes.HealthChanged, health.From, title, lines));
    }

    private static (AlarmState, Notification?) Remind(AlarmState state, string cluster, HealthPeriod health, DateTimeOffset now)
    {
        var finding = health.Findings.FirstOrDefault(f => f.Key == HealthFinding.CertificatesKey);
        if (finding is null || now - state.CertificatesReportedAt < RemindAfter)
        {
            return (state, null);
        }

        var title = NotificationMessages.CertificatesTitle(cluster);
        return (state with { CertificatesReportedAt = now }, new(EventTypes.CertificatesExpiring, now, title, [finding.Text]));
    }

    private static AlarmCause AfterReport(AlarmCause cause, HealthLevel level) =>
        IsUnreported(cause) ? cause with { IsReported = true, Reports = cause.Reports + 1 }
        : level == HealthLevel.Healthy || (level == HealthLevel.Degraded && cause.Key == DownKey) ? cause with { IsReported = false }
        : cause;

    private static bool IsOutage(HealthLevel level) => level is HealthLevel.Down or HealthLevel.Unknown;

    private static bool IsUnreported(AlarmCause cause) => cause is { IsReported: false, EndedAt: null };

    private static IEnumerable<HealthFinding> Troubles(HealthPeriod health) => health.Findings.Where(f => f.Level != HealthLevel.Healthy);
}
