using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>What a plan means for a panel that runs on one of its hosts.</summary>
internal static class PanelOnNode
{
    /// <summary>The warnings are no part of the plan, because a panel process on another server can run that plan.</summary>
    public static IEnumerable<Message> Warnings(Plan plan, PanelServer server)
    {
        var restart = new RestartHost().Key;
        var restarted = server.Among(plan.Stages.Where(s => s.Step == restart).SelectMany(s => s.Hosts).Select(h => h.Member));
        var node = restarted ?? server.Among(plan.Joining());
        if (node is not null)
        {
            yield return ChangesMessages.PanelRunsOnNode(node);
        }

        if (restarted is not null)
        {
            yield return ChangesMessages.PanelRestartsWithNode(restarted);
        }
    }
}
