using System.Collections.Concurrent;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Collects which hosts have answered and which have not, so that one write stores hundreds of answers.</summary>
public sealed class HostContacts(IHostStore hosts, TimeProvider time)
{
    private readonly ConcurrentDictionary<Guid, DateTimeOffset> _answers = new();
    private readonly ConcurrentDictionary<Guid, (Message Error, DateTimeOffset At)> _failures = new();

    /// <summary>Notes that a host has just answered.</summary>
    public void Answered(Guid hostId)
    {
        _answers[hostId] = time.GetUtcNow();
        _failures.TryRemove(hostId, out _);
    }

    /// <summary>Notes that a host does not answer, or refuses the panel.</summary>
    public void Failed(Guid hostId, HostException error) => _failures[hostId] = (error.Reason, time.GetUtcNow());

    /// <summary>Stores what was noted since the last call. All answers get the time of the earliest.</summary>
    public async Task SaveAsync(CancellationToken cancellationToken)
    {
        if (_answers.Where(_answers.TryRemove).ToList() is { Count: > 0 } answers)
        {
            await hosts.NoteAnswersAsync([.. answers.Select(a => a.Key)], answers.Min(a => a.Value), cancellationToken);
        }

        foreach (var (id, (error, at)) in _failures.Where(_failures.TryRemove))
        {
            await hosts.NoteFailureAsync(id, error, at, cancellationToken);
        }
    }
}
