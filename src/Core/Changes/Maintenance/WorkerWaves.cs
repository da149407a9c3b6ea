using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

/// <summary>Plans how many workers are changed together, so that enough nodes stay available.</summary>
internal static class WorkerWaves
{
    private const string Field = "maxUnavailable";

    // Far more than are ever unavailable on purpose.
    private const int Most = 1000;

    /// <summary>Checks the numbers that a user has chosen.</summary>
    /// <param name="workersAtOnce">The maximum number of workers at once.</param>
    /// <param name="maxAtOnce">The limit for it.</param>
    /// <param name="maxUnavailable">The maximum number of unavailable nodes, or null.</param>
    /// <param name="errors">Receives the errors.</param>
    public static void Check(int workersAtOnce, int maxAtOnce, int? maxUnavailable, List<FieldError> errors)
    {
        if (workersAtOnce < 1 || workersAtOnce > maxAtOnce)
        {
            errors.Add(new("workersAtOnce", ChangesMessages.WorkersAtOnceInvalid(maxAtOnce)));
        }

        if (maxUnavailable is < 1 or > Most)
        {
            errors.Add(new(Field, ChangesMessages.MaxUnavailableInvalid(Most)));
        }
    }

    /// <summary>Plans the wave.</summary>
    /// <param name="changed">The nodes that are changed.</param>
    /// <param name="nodes">All nodes of the cluster, as they are now.</param>
    /// <param name="workersAtOnce">The maximum number of workers at once.</param>
    /// <param name="maxUnavailable">
    /// The maximum number of unavailable nodes. Null for <paramref name="workersAtOnce"/>, and in addition those changed nodes that were
    /// cordoned before and stay so.
    /// </param>
    /// <param name="staysCordoned">True if all changed nodes stay cordoned. They do not count then.</param>
    /// <exception cref="InvalidInputException">So many nodes are unavailable already that no available worker could start.</exception>
    public static WorkerWave Plan(
        IReadOnlyList<ClusterMember> changed,
        IReadOnlyList<NodeState> nodes,
        int workersAtOnce,
        int? maxUnavailable,
        bool staysCordoned = false
    )
    {
        var cordoned = nodes.Where(n => !n.Schedulable && !staysCordoned && IsAmong(n, changed)).ToList();
        // Nodes that stay unavailable throughout the plan.
        var lasting = nodes.Where(n => !IsAvailable(n) && !IsAmong(n, changed)).Concat(cordoned).ToList();
        var max = maxUnavailable ?? workersAtOnce + cordoned.Count;
        var free = max - lasting.Count;
        if (free < 1 && changed.Any(m => m.Role == NodeRole.Worker && !IsUnavailable(m, nodes)))
        {
            throw new InvalidInputException(Field, ChangesMessages.NodesUnavailable(lasting));
        }

        var atOnce = Math.Clamp(free, 1, workersAtOnce);
        return new(atOnce, max, Math.Max(0, free - atOnce));
    }

    /// <summary>The members in the order of a wave: unavailable ones first, because the others wait for them.</summary>
    public static IReadOnlyList<ClusterMember> Order(IEnumerable<ClusterMember> members, IReadOnlyList<NodeState> nodes) =>
        [.. members.OrderBy(m => !IsUnavailable(m, nodes))];

    private static bool IsAvailable(NodeState node) => node is { Ready: true, Schedulable: true };

    private static bool IsAmong(NodeState node, IReadOnlyList<ClusterMember> members) => members.Any(m => m.NodeName == node.Name);

    private static bool IsUnavailable(ClusterMember member, IReadOnlyList<NodeState> nodes) =>
        nodes.Any(n => n.Name == member.NodeName && !IsAvailable(n));
}
