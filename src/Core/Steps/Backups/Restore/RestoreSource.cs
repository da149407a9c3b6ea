namespace ClusterPanel.Core.Steps;

/// <summary>The backup that a deployment restores.</summary>
/// <param name="BackupId">ID of the backup.</param>
/// <param name="Peers">The members that etcd starts with, as its flag <c>--initial-cluster</c> takes them.</param>
public sealed record RestoreSource(Guid BackupId, string Peers)
{
    /// <summary>The names in the backup's certificate of the API server that the settings lack.</summary>
    public IReadOnlyList<string> ServerNames { get; init; } = [];
}
