using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Which nodes are absent, and which of them at the same time.</summary>
/// <param name="Groups">Names of nodes. Any <c>AtOnce</c> of a group can be absent together, but none with one of another group.</param>
/// <param name="IsDrain">False for a loss without notice.</param>
internal sealed record Absence(IReadOnlyList<(HashSet<string> Nodes, int AtOnce)> Groups, bool IsDrain)
{
    /// <summary>Masters whose etcd can stop, one at a time. They still count for the size of the quorum.</summary>
    public IReadOnlyList<ClusterMember> Stopped { get; init; } = [];

    /// <summary>Masters whose etcd member is removed.</summary>
    public IReadOnlyList<ClusterMember> Removed { get; init; } = [];

    /// <summary>How many members etcd gets before those are removed.</summary>
    public int Added { get; init; }

    public static Absence LossOf(ClusterMember node) =>
        new([([node.NodeName], 1)], IsDrain: false) { Stopped = node.Role == NodeRole.ControlPlane ? [node] : [] };

    /// <summary>Null if the plan drains no node.</summary>
    public static Absence? In(Plan plan)
    {
        // An upgrade drains and uncordons a node in one step.
        var drains = With(StageEffect.Drains)
            .Concat(With(StageEffect.Uncordons).Where(s => s.Hosts[0].Commands.Any(c => c.Key == DrainNode.Drain.Key)))
            .ToList();
        if (drains.Count == 0)
        {
            return null;
        }

        if (With(StageEffect.Uncordons).Any())
        {
            return new([.. drains.Select(s => (Names([s]), Math.Min(s.Hosts.Count, AtOnce(s))))], IsDrain: true)
            {
                Stopped = [.. Members(drains).Where(m => m.Role == NodeRole.ControlPlane)],
            };
        }

        // No node returns before the last one has left. Those that are powered off leave without a drain.
        var all = Names([.. drains, .. With(StageEffect.DeletesNode)]);
        return new([(all, all.Count)], IsDrain: true)
        {
            Removed = [.. Members(With(StageEffect.RemovesEtcdMember))],
            Added = plan.LeavingAfterJoin().Count(),
        };

        IEnumerable<Stage> With(StageEffect effect) => plan.Stages.Where(s => s.Effect == effect);

        int AtOnce(Stage drain) => plan.Stages.Where(s => s.Includes(drain.Hosts[0].Member)).Max(s => s.Wave) ?? drain.Width;
    }

    /// <summary>True if all of these nodes can be absent at the same time.</summary>
    public bool Covers(IReadOnlyList<string> nodes) => Groups.Any(g => nodes.Count <= g.AtOnce && nodes.All(g.Nodes.Contains));

    private static IEnumerable<ClusterMember> Members(IEnumerable<Stage> stages) => stages.SelectMany(s => s.Hosts, (_, h) => h.Member);

    private static HashSet<string> Names(IEnumerable<Stage> stages) => [.. Members(stages).Select(m => m.NodeName)];
}
