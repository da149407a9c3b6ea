namespace ClusterPanel.Core.Etcd;

/// <summary>A member of etcd, as a healthy member reports it.</summary>
/// <param name="Id">Member ID in hexadecimal, as etcdctl expects it.</param>
/// <param name="Name">Name of the member. Empty until its first start.</param>
/// <param name="PeerUrl">The URL that other members use.</param>
/// <param name="Healthy">
/// True only if the member's own endpoint has responded to a read that needs a quorum, even during an alarm. False if unknown.
/// </param>
public sealed record EtcdMember(string Id, string Name, string PeerUrl, bool Healthy)
{
    /// <summary>
    /// True if the member has no vote yet. Since 1.29, kubeadm adds members as learners: https://etcd.io/docs/v3.4/learning/design-learner/
    /// </summary>
    public bool Learner { get; init; }

    /// <summary>The cluster's active alarms that this member has reported.</summary>
    public IReadOnlyList<EtcdAlarm> Alarms { get; init; } = [];

    /// <summary>False for a member that was added but has not joined yet.</summary>
    public bool Started => Name.Length > 0;

    /// <summary>True if the other members use this address.</summary>
    public bool Serves(string address) => PeerUrl.Contains($"//{address}:", StringComparison.Ordinal);
}
