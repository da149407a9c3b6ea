namespace ClusterPanel.Core.Etcd;

/// <summary>
/// How many failed masters a cluster tolerates. etcd needs more than half of its members (etcd's FAQ, "What is failure tolerance?").
/// </summary>
public static class MasterCount
{
    /// <summary>A recommendation for the number of masters, or null if it needs none.</summary>
    public static Message? Advice(int masters) =>
        masters switch
        {
            1 => EtcdMessages.SingleMaster,
            2 => EtcdMessages.TwoMasters,
            > 0 when masters % 2 == 0 => EtcdMessages.EvenMasters(masters),
            _ => null,
        };
}
