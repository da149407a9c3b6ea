using System.Collections.Concurrent;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>
/// Stores when hosts last answered, and visits those that <see cref="ClusterWatch"/> does not read. A visit is a whole login, because
/// fail2ban and sshd can take connections without one for an attack.
/// </summary>
internal sealed class HostWatch(
    IHostStore hosts,
    IClusterStore clusters,
    IHostSessions sessions,
    HostContacts contacts,
    TimeProvider time,
    ILogger<HostWatch> logger
) : PeriodicService(Tick, time)
{
    internal static readonly TimeSpan Tick = TimeSpan.FromSeconds(10);

    private const int VisitsPerTick = 3;
    private static readonly TimeSpan Round = TimeSpan.FromMinutes(1);
    private readonly ConcurrentDictionary<Guid, bool> _refusing = new();
    private Dictionary<Guid, PeriodicReading> _visits = [];
    private DateTimeOffset _listedAt = time.GetUtcNow();

    protected override bool BeginsAtOnce => false;

    protected override Task RunOnceAsync(CancellationToken cancellationToken) => CheckAsync(cancellationToken);

    protected override void LogFailure(Exception e) => Log.WatchFailed(logger, e);

    internal async Task CheckAsync(CancellationToken cancellationToken)
    {
        await contacts.SaveAsync(cancellationToken);
        var now = Time.GetUtcNow();
        if (now - _listedAt >= Round)
        {
            _listedAt = now;
            var watched = (await clusters.ListAsync(cancellationToken)).Where(ClusterCatalog.IsWatched);

            // Only hosts with facts: the first login is up to a user.
            _visits = (await hosts.ListAsync(cancellationToken))
                .Where(h => h is { Facts: not null, Condition: HostCondition.Usable or HostCondition.Failing })
                .Select(h => h.Id)
                .Except(watched.SelectMany(c => c.Spec.Members.Concat(c.Spec.NotCleaned)).Select(m => m.HostId))
                .ToDictionary(id => id, id => _visits.GetValueOrDefault(id) ?? new(logger));
        }

        foreach (var (id, visit) in _visits.Where(v => v.Value.IsDue(now, Round)).OrderBy(v => v.Value.Began).Take(VisitsPerTick))
        {
            visit.Begin(now, token => VisitAsync(id, token), cancellationToken);
        }
    }

    private async Task VisitAsync(Guid id, CancellationToken cancellationToken)
    {
        // Refused logins could lock the account, so the next one is up to a user as well.
        if (await hosts.FindAsync(id, cancellationToken) is not { } host || (host.LastError is not null && _refusing.ContainsKey(id)))
        {
            return;
        }

        _refusing.TryRemove(id, out _);
        try
        {
            await using var session = await sessions.OpenAsync(host, cancellationToken);
            if (host.LastError is not null)
            {
                // An answer ends the error, which may have been about the facts and not about the login.
                HostFactsScript.Parse(host.Name, await session.RunAsync(HostFactsScript.Command, cancellationToken), Time.GetUtcNow());
            }

            contacts.Answered(id);
        }
        catch (HostException e)
        {
            contacts.Failed(id, e);
            if (e.Kind == FailureKind.Authentication)
            {
                _refusing[id] = true;
            }
        }
    }
}
