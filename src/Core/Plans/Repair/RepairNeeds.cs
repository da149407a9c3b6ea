using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>What the readings of nodes add to their repair, so that its plan names only the files that it replaces.</summary>
/// <param name="ExpiredKubelets">The nodes with an expired certificate of kubelet.</param>
public sealed record RepairNeeds(IReadOnlyList<ClusterMember> ExpiredKubelets)
{
    /// <summary>The nodes on which pods that are gone still hold addresses.</summary>
    public IReadOnlyList<ClusterMember> LeakingAddresses { get; init; } = [];

    /// <summary>The nodes that get the package's images again.</summary>
    public IReadOnlyList<ClusterMember> WithoutImages { get; init; } = [];

    /// <summary>The nodes with an image that the record lacks.</summary>
    public IReadOnlyList<ClusterMember> WithOtherImages { get; init; } = [];

    /// <summary>The nodes that a change of settings has not reached.</summary>
    public IReadOnlyList<ClusterMember> WithoutSettings { get; init; } = [];

    /// <summary>The masters that a revocation of the administrator's kubeconfig has not reached.</summary>
    public IReadOnlyList<ClusterMember> WithRevokedAdmin { get; init; } = [];

    /// <summary>The nodes whose firewall has lost the rules for members.</summary>
    public IReadOnlyList<ClusterMember> WithoutFirewallRules { get; init; } = [];

    /// <summary>The nodes whose firewall a change of members has not reached.</summary>
    public IReadOnlyList<ClusterMember> WithOtherMembers { get; init; } = [];

    /// <summary>The settings that no node gets, because nodes have newer ones than the record.</summary>
    public IReadOnlyList<PullSetting> LeftAlone { get; init; } = [];

    /// <summary>True if the nodes keep their images, because they can be newer than the record.</summary>
    public bool LeavesImages { get; init; }

    /// <summary>A change of settings that has stopped halfway, which the repair completes on all nodes. Null if there is none.</summary>
    public SettingsChange? Settings { get; init; }

    /// <summary>A master that responds, if the cluster's last test has failed and the repair repeats it. Otherwise null.</summary>
    public ClusterMember? Tester { get; init; }

    /// <summary>The addresses that nodes share, although the record has another or none.</summary>
    internal IReadOnlyList<(ClusterMember Node, SharedIp Ip)> StrayAddresses { get; init; } = [];

    /// <summary>The objects of add-ons that the repair may bring back.</summary>
    internal IReadOnlyList<LackingObject> LackingObjects { get; init; } = [];

    /// <summary>The addresses whose units stay as they are, because they can be newer than the record.</summary>
    internal IReadOnlyList<SharedIp> LeftAddresses { get; init; } = [];

    /// <summary>The settings that fail their tests.</summary>
    internal IReadOnlyList<FailedPart> FailedSettings { get; init; } = [];

    internal IReadOnlyList<ClusterMember> Failing<T>()
        where T : SettingPart => [.. FailedSettings.Where(f => f.Part is T).Select(f => f.Node).Distinct()];
}
