namespace ClusterPanel.Core.Monitoring;

/// <summary>What a <see cref="SystemWorkload"/> provides.</summary>
public enum SystemWorkloadKind
{
    /// <summary>The cluster's DNS.</summary>
    Dns,

    /// <summary>The pod network.</summary>
    PodNetwork,

    /// <summary>The addresses of Services.</summary>
    KubeProxy,
}
