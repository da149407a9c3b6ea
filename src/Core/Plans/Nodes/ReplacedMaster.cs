namespace ClusterPanel.Core.Plans;

/// <summary>When a master leaves that another one replaces.</summary>
public enum ReplacedMaster
{
    /// <summary>It is healthy, and still serves the cluster if the join fails.</summary>
    LeavesAfterJoin,

    /// <summary>It would prevent the join, by its name or its unhealthy etcd member.</summary>
    LeavesAfterPreparation,

    /// <summary>It is off or has wrong data.</summary>
    LeavesAtOnce,
}
