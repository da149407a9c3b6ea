using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The state of a worker's load balancer.</summary>
/// <param name="Mode">"ipvs" or "nftables". Empty if the load balancer does not run.</param>
/// <param name="Masters">The masters in its configuration, and those that are leaving.</param>
public sealed record BalancerState(ClusterMember Worker, string Mode, IReadOnlyList<BalancedMaster> Masters)
{
    // The load balancer probes the masters about once a second. A round with two probes of a master that does not respond takes up to five.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(15);

    /// <summary>How long ago it last probed the masters. Null if unknown.</summary>
    public TimeSpan? Age { get; init; }

    /// <summary>True if it probes the master. One that has stopped only has old results.</summary>
    public bool Probes(ClusterMember master) => !HasStopped && Masters.Any(m => m.Address == master.Address);

    /// <summary>Addresses of the masters in its configuration.</summary>
    public IEnumerable<string> Listed => Masters.Where(m => m.State != BalancedState.Leaving).Select(m => m.Address);

    /// <summary>True if the master's API server responds to the worker, whatever its status is.</summary>
    public bool Reaches(ClusterMember master) => !HasStopped && Masters.Any(m => m.Address == master.Address && m.Answer != "000");

    internal bool HasStopped => Age > MaxAge;

    /// <summary>True if the configuration contains every master that exists, and no address that is not the cluster's.</summary>
    /// <param name="spec">The cluster. After an incomplete change, it has masters that may be listed or not.</param>
    /// <param name="masters">The masters that exist.</param>
    public bool IsRight(ClusterSpec spec, IEnumerable<ClusterMember> masters) =>
        masters.All(m => Listed.Contains(m.Address)) && Listed.All(a => spec.ControlPlane.Any(m => m.Address == a));
}
