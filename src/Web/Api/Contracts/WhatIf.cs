namespace ClusterPanel.Web.Api.Contracts;

/// <summary>What the pods of a node request, as kubectl describe node adds it up.</summary>
/// <param name="Node">Name of the Node.</param>
/// <param name="RequestedMilliCpu">Requested CPU, in thousandths of a core.</param>
/// <param name="AllocatableMilliCpu">The CPU that the node has for pods.</param>
/// <param name="RequestedMemoryBytes">Requested memory.</param>
/// <param name="AllocatableMemoryBytes">The memory that the node has for pods.</param>
internal sealed record NodeRequestsAnswer(
    string Node,
    long RequestedMilliCpu,
    long AllocatableMilliCpu,
    long RequestedMemoryBytes,
    long AllocatableMemoryBytes
);

/// <summary>What the absence of nodes would cost. It does not say whether their pods fit elsewhere.</summary>
/// <param name="Premise">Which nodes are absent.</param>
/// <param name="Quorum">Whether etcd keeps its quorum.</param>
/// <param name="Dns">Whether a pod of the cluster's DNS remains.</param>
/// <param name="Workloads">The workloads that have all their pods there.</param>
/// <param name="Volumes">The workloads that have a local volume there.</param>
internal sealed record WhatIfAnswer(string Premise, WhatIfPart Quorum, WhatIfPart Dns, WhatIfPart Workloads, WhatIfPart Volumes);

/// <summary>One thing that can depend on the absent nodes.</summary>
/// <param name="Outcome">Survives, AtRisk, or Unknown if it could not be read.</param>
/// <param name="Text">The same as a sentence, with the reason.</param>
/// <param name="Affected">At most 250 workloads. Empty for the quorum and DNS.</param>
/// <param name="Omitted">How many more there are.</param>
internal sealed record WhatIfPart(WhatIfOutcome Outcome, string Text, IReadOnlyList<AffectedWorkload> Affected, int Omitted);

/// <summary>A workload that depends on the absent nodes.</summary>
/// <param name="Kind">That of its controller. Pod if it has none, and PersistentVolumeClaim for a volume that no pod uses.</param>
/// <param name="Namespace">Its namespace.</param>
/// <param name="Name">Its name.</param>
/// <param name="Nodes">Where its pods are, or the volume.</param>
/// <param name="Volume">Name of the PersistentVolume, or the path of a hostPath volume. Null if this is about pods.</param>
internal sealed record AffectedWorkload(string Kind, string Namespace, string Name, IReadOnlyList<string> Nodes, string? Volume);

/// <summary>Whether something survives the absence of nodes.</summary>
internal enum WhatIfOutcome
{
    Unknown,
    Survives,
    AtRisk,
}
