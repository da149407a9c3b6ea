namespace ClusterPanel.Core.Engine;

/// <summary>How a stage affects the membership of its hosts. Engine and pages depend on it.</summary>
public enum StageEffect
{
    /// <summary>The membership does not change.</summary>
    None,

    /// <summary>The host becomes a node of the cluster.</summary>
    MakesNode,

    /// <summary>The node is drained. Pods can return when it is uncordoned.</summary>
    Drains,

    /// <summary>The master's etcd member is removed.</summary>
    RemovesEtcdMember,

    /// <summary>The Node is deleted.</summary>
    DeletesNode,

    /// <summary>The panel's and the cluster's files are removed from the host.</summary>
    CleansHost,

    /// <summary>The node accepts pods again after its drain.</summary>
    Uncordons,

    /// <summary>The node gets no new pods until a later stage uncordons it.</summary>
    Cordons,

    /// <summary>The node gets what all nodes must share, such as an endpoint or a runtime, so none can be skipped.</summary>
    Converts,
}
