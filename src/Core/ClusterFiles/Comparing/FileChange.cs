using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>A change that leads from a cluster to its file.</summary>
/// <param name="Key">Identifies it among those of a file, also after earlier ones have run.</param>
/// <param name="Title">What it does.</param>
/// <param name="Difference">Lines that begin with <c>+</c>, <c>-</c> or a blank. An approval covers exactly these.</param>
public sealed record FileChange(string Key, Message Title, string Difference)
{
    /// <summary>Null for a creation, and for a schedule.</summary>
    internal ClusterChange? Change { get; init; }

    /// <summary>The hosts that need preflight. For a creation, this is the whole request.</summary>
    internal ClusterRequest? Joining { get; init; }

    /// <summary>What its plan is expected to change in the settings, or null.</summary>
    internal string? SettingsDifference { get; init; }

    /// <summary>The schedule of a new cluster. Without <see cref="Joining"/>, it is the only change that needs no deployment.</summary>
    internal BackupSchedule? Schedule { get; init; }

    internal static string Lines(IEnumerable<string> removed, IEnumerable<string> added) =>
        string.Concat(removed.Select(line => $"-{line}\n").Concat(added.Select(line => $"+{line}\n")));
}
