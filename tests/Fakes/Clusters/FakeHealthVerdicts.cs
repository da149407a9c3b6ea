using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Gives one reading after the other, and then always the last. Without any, it finds nothing.</summary>
public sealed class FakeHealthVerdicts : IHealthVerdicts
{
    /// <summary>The keys of the findings of each reading, separated by blanks.</summary>
    public Queue<string> Readings { get; } = new();

    public Task<IReadOnlyList<RemainingFinding>> ReadAsync(
        Guid clusterId,
        ClusterSpec spec,
        IReadOnlyList<ClusterMember> nodes,
        CancellationToken cancellationToken
    )
    {
        var reading = Readings.Count > 1 ? Readings.Dequeue() : Readings.FirstOrDefault("");
        var keys = reading.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return Task.FromResult<IReadOnlyList<RemainingFinding>>([.. keys.Select(key => new RemainingFinding(key, $"{key} remains."))]);
    }
}
