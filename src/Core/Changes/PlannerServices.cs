using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Changes;

/// <summary>What planners read clusters, hosts and packages with.</summary>
internal sealed record PlannerServices(
    SettingSecrets Secrets,
    RunningCluster Running,
    JoiningMembers Joining,
    LeavingMembers Leaving,
    UpgradePath Upgrades,
    ClusterHealthService Health
)
{
    public EncryptionGuard Encryption => new(Health, Secrets);
}
