using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The result of a light, frequent look at a master. A second look or a second host has confirmed a bad one.</summary>
/// <param name="Api">Its API server, as the master itself sees it. With an <see cref="Error"/>, as another node sees it.</param>
/// <param name="BeganAt">When the probe began.</param>
public sealed record MasterProbe(ClusterMember Master, ApiServerState Api, DateTimeOffset BeganAt)
{
    /// <summary>Why the panel cannot run commands on the master, or null.</summary>
    public HostException? Error { get; init; }

    /// <summary>True if the API server names etcd as a reason why it is not ready.</summary>
    public bool LacksEtcd { get; init; }

    /// <summary>False if its etcd has no quorum or has an alarm. Null if it does not say.</summary>
    public bool? IsEtcdHealthy { get; init; }

    /// <summary>True if its etcd has needed seconds for its answer, or has given none in time.</summary>
    public bool IsEtcdSlow { get; init; }

    /// <summary>What this probe and the earlier ones have seen of that.</summary>
    public EtcdStalls Stalls { get; init; } = EtcdStalls.None;

    /// <summary>Changes with the serving certificates of its API server and etcd. Null if it does not say.</summary>
    public string? CertificatesHash { get; init; }

    /// <summary>True if it says that it has the cluster's floating IP.</summary>
    public bool HoldsFloatingIp { get; init; }

    /// <summary>When the panel first had this result. A reading that began earlier may describe the time before.</summary>
    public DateTimeOffset Since { get; init; } = BeganAt;

    /// <summary>True if it found nothing wrong.</summary>
    public bool IsGood => Api == ApiServerState.Ready && Error is null && IsEtcdHealthy != false;

    /// <summary>True if neither the panel nor another node gets a response.</summary>
    public bool IsDead => this is { Error.MayBeOff: true, Api: ApiServerState.Silent };

    /// <summary>True if another probe had the same result.</summary>
    public bool Agrees(MasterProbe? other) =>
        other is not null && (Api, Error is null, IsEtcdHealthy) == (other.Api, other.Error is null, other.IsEtcdHealthy);
}
