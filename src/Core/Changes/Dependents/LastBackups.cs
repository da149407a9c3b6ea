using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Changes;

/// <summary>Says whose backups a deletion would take.</summary>
internal static class LastBackups
{
    /// <summary>The names of the clusters that these backups are of, each once.</summary>
    public static IEnumerable<string> Owners(this IEnumerable<Backup> backups) =>
        backups.Select(b => b.Name).Distinct().Order(StringComparer.Ordinal);

    /// <summary>The running clusters that would lose all their verified backups, or all others if they have no verified one.</summary>
    public static List<string> LeftWithout(IEnumerable<Cluster> clusters, IEnumerable<Backup> backups, Func<Backup, bool> isDeleted)
    {
        var present = backups.Where(b => b.Missing is null).ToLookup(b => b.ClusterId);
        return [.. clusters.Where(c => c.Status == ClusterStatus.Ready && LosesAll([.. present[c.Id]])).Select(c => c.Name)];

        bool LosesAll(List<Backup> own)
        {
            var verified = own.FindAll(b => b.VerifiedAt is not null);
            return own.Count > 0 && (verified.Count > 0 ? verified : own).All(isDeleted);
        }
    }
}
