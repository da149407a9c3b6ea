using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>A plan that the user has not started yet.</summary>
/// <param name="Hash">Hash of the plan. The request that starts the plan contains it, so that exactly the previewed plan runs.</param>
public sealed record PlanPreview(Plan Plan, string Hash)
{
    /// <summary>Warnings for the user.</summary>
    public IReadOnlyList<Message> Warnings { get; init; } = [];

    /// <summary>The data that it loses, and what would stop its drains. Users must accept each, API clients only the losses.</summary>
    public IReadOnlyList<Risk> Risks { get; init; } = [];

    /// <summary>What the absence of the drained nodes costs, or null without a drain. It needs no acceptance.</summary>
    public WhatIfReport? WhatIf { get; init; }

    /// <summary>A sentence for each address that only the host itself claims. Users must confirm them, API clients get a warning.</summary>
    public IReadOnlyList<Message> ClaimedAddresses { get; init; } = [];

    /// <summary>The panel's changes to the package's CNI manifest in the unified diff format. Empty if there are none.</summary>
    public string ManifestDiff { get; init; } = "";

    /// <summary>
    /// What the user's own kubeadm configuration changes in the generated ones. <c>+</c> and <c>-</c> precede lines that differ. Empty if
    /// there is none.
    /// </summary>
    public string KubeadmDiff { get; init; } = "";

    /// <summary>Computes the hash of the plan.</summary>
    public PlanPreview(Plan plan)
        : this(plan, plan.Hash()) { }
}
