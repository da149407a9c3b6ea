namespace ClusterPanel.Core.Clusters;

/// <summary>What the absence of nodes would cost, as the cluster is now. It does not say whether their pods fit elsewhere.</summary>
/// <param name="Premise">Which nodes are absent.</param>
/// <param name="Quorum">Whether etcd keeps its quorum.</param>
/// <param name="Dns">Whether a pod of the cluster's DNS remains.</param>
/// <param name="Workloads">The workloads that have all their pods there.</param>
/// <param name="Volumes">The workloads that have a local volume there.</param>
public sealed record WhatIfReport(Message Premise, WhatIfFinding Quorum, WhatIfFinding Dns, WhatIfFinding Workloads, WhatIfFinding Volumes);
