using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Changes;

/// <summary>What planners read clusters, hosts and packages with.</summary>
internal sealed record PlannerServices(
    SettingSecrets Secrets,
    RunningCluster Running,
    JoiningMembers Joining,
    LeavingMembers Leaving,
    UpgradePath Upgrades,
    HostsHealthService Health,
    MemberReader Members,
    IHostStore Hosts,
    IClusterStore Clusters,
    IDeploymentStore Deployments,
    EditWatch Edits,
    BackupVault Backups,
    IBackupStore BackupStore,
    PanelIdentity Panel,
    FoundClusterReader Found,
    IImageStore Images,
    TimeProvider Time
)
{
    public EncryptionGuard Encryption => new(Members, Secrets);

    public Task<FoundEdits> ReadEditsAsync(Guid clusterId, ClusterSpec spec, CancellationToken cancellationToken) =>
        FoundEdits.ReadAsync(clusterId, spec, Members, Secrets, cancellationToken);

    /// <summary>True if a remedy must repeat the test of the cluster.</summary>
    public async Task<bool> HasFailedTestAsync(Guid clusterId, CancellationToken cancellationToken) =>
        await FailedTest.FindAsync(clusterId, null, Deployments, cancellationToken) is not null;

    /// <summary>A master that the panel cannot read can still serve the cluster, so a witness tries it too.</summary>
    public async Task ThrowIfUnreadRespondAsync(HostsHealth health, ClusterMember witness, CancellationToken cancellationToken)
    {
        var responding = await Health.FindRespondingAsync([.. health.UnreadMasters.Select(u => u.Master)], witness, cancellationToken);
        if (responding.Count > 0)
        {
            throw new ConflictException(ChangesMessages.LostMastersRespond(responding, witness));
        }
    }
}
