using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Changes;

/// <summary>The owner's data that a plan would lose. Unlike what only stops a drain, it keeps the plan from starting.</summary>
internal static class DataLosses
{
    /// <summary>The name by which users accept the loss of the local volumes on all nodes that leave.</summary>
    public const string LocalVolumes = "local-volumes";

    /// <summary>At most one risk for each kind of data. What cannot be read counts as a loss.</summary>
    /// <param name="readPlacement">Called only if the plan drains or removes a node.</param>
    public static async Task<IReadOnlyList<Risk>> FindAsync(ClusterChange change, Plan plan, Func<Task<PodPlacement>> readPlacement)
    {
        var drained = NodesOf(plan.Stages.SelectMany(s => s.Hosts).Where(h => h.Commands.Any(c => c.Key == DrainNode.ListPods.Key)));
        // A rebuild also deletes its Node, but the host returns with its name, labels and volumes.
        var deletions = plan.Stages.Where(s => s.Effect == StageEffect.DeletesNode && change is RemoveNodes or ReplaceMaster);
        var leaving = NodesOf(deletions.SelectMany(s => s.Hosts));
        if (drained.Count + leaving.Count == 0)
        {
            return [];
        }

        try
        {
            return [.. Of(await readPlacement(), drained, leaving)];
        }
        catch (HostException e)
        {
            return [.. Unknown(e.Reason, drained, leaving)];
        }
    }

    /// <exception cref="ConflictException">The user has not accepted all losses.</exception>
    public static async Task RequireAcceptedAsync(ClusterChange change, Plan plan, Func<Task<PodPlacement>> readPlacement)
    {
        var open = (await FindAsync(change, plan, readPlacement)).ExceptBy(change.Accepted, r => r.Name).ToList();
        if (open.Count > 0)
        {
            var refusal = DrainMessages.AcceptLosses(
                Message.Join(" ", open.Select(r => r.What)),
                string.Join(", ", open.Select(r => $"\"{r.Name}\"")),
                string.Join(' ', open.Select(r => $"--accept {r.Name}"))
            );
            throw new ConflictException(refusal) { Risks = open };
        }
    }

    private static IEnumerable<Risk> Of(PodPlacement placement, HashSet<string> drained, HashSet<string> leaving)
    {
        List<string> claims =
        [
            .. placement.LocalClaims.SelectMany(c => c.Nodes.Where(leaving.Contains), (c, node) => $"{c.Namespace}/{c.Name} ({node})"),
        ];
        if (claims.Count > 0)
        {
            yield return new(LocalVolumes, DrainMessages.ClaimsAreLost(DrainText.Some(claims)));
        }

        List<string> workloads =
        [
            .. placement.WithEmptyDir.Where(w => drained.Overlaps(w.Nodes)).Select(w => $"{w.Kind} {w.Namespace}/{w.Name}"),
        ];
        if (workloads.Count > 0)
        {
            yield return EmptyDirs.RiskOf(workloads);
        }
    }

    private static IEnumerable<Risk> Unknown(Message why, HashSet<string> drained, HashSet<string> leaving)
    {
        if (leaving.Count > 0)
        {
            yield return new(LocalVolumes, DrainMessages.ClaimsUnknown(why));
        }

        if (drained.Count > 0)
        {
            yield return new(EmptyDirs.RiskName, DrainMessages.EmptyDirsUnknown(why));
        }
    }

    private static HashSet<string> NodesOf(IEnumerable<StageHost> hosts) => [.. hosts.Select(h => h.Member.NodeName)];
}
