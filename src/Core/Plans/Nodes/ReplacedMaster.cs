namespace ClusterPanel.Core.Plans;

/// <summary>When a master leaves that another one replaces.</summary>
public enum ReplacedMaster
{
    /// <summary>The old master is healthy, and still serves the cluster if the join fails.</summary>
    LeavesAfterJoin,

    /// <summary>The old master would prevent the join, by its name or its unhealthy etcd member.</summary>
    LeavesAfterPreparation,

    /// <summary>The old master is off or has wrong data.</summary>
    LeavesAtOnce,
}
