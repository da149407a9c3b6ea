using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Changes;

/// <summary>The pods that no other node can take while theirs is drained.</summary>
internal static class WaitingPods
{
    /// <summary>The warning that names them. Empty for nodes that leave, whose volumes are among the <see cref="DataLosses"/>.</summary>
    public static async Task<IReadOnlyList<Message>> WarnAsync(
        ClusterChange change,
        Absence? absence,
        Func<Task<PodPlacement>> readPlacement
    )
    {
        if (absence is null || change is RemoveNodes or ReplaceMaster)
        {
            return [];
        }

        try
        {
            var waiting = (await readPlacement()).TiedPods.Where(p => absence.Covers([p.Node])).Select(p => $"{p.Pod} ({p.Node})").ToList();
            return waiting.Count > 0 ? [VolumeMessages.PodsWait(DrainText.Some(waiting))] : [];
        }
        catch (HostException)
        {
            // The plan's what-if report says that the volumes are unknown.
            return [];
        }
    }
}
