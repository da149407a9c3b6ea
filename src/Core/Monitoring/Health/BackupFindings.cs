using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Findings about a cluster's backups. Alarms end with the next verified one.</summary>
internal static class BackupFindings
{
    private const string Key = "backup";

    public static HealthFinding? Of(BackupState? state, DateTimeOffset now) =>
        state switch
        {
            { Failure: var (id, reason) } => new(Key, HealthLevel.Degraded, HealthMessages.BackupFailed(reason ?? ""))
            {
                Remedy = Remedy.Backups,
                DeploymentId = id,
            },
            { Schedule: { DueAt: { } due } schedule } when state.IsOverdue(now) => new(
                Key,
                HealthLevel.Degraded,
                HealthMessages.BackupOverdue(due.ToUniversalTime(), schedule.Problem ?? "")
            )
            {
                Remedy = Remedy.Backups,
            },
            _ => null,
        };

    /// <summary>A note, because hardening encrypts Secrets for owners who may not know what that means for copies of etcd.</summary>
    public static HealthFinding? JudgeEncryptionKey(ClusterSpec spec, BackupState? state) =>
        spec is { Hardening: not null, EncryptsSecrets: true } && (state?.VerifiedAt is null || state.VerifiedAt < state.SecretsRewrittenAt)
            ? new($"{Key}/encryption-key", HealthLevel.Healthy, HardeningMessages.KeyWithoutBackup) { Remedy = Remedy.Backups }
            : null;

    /// <summary>A note while the loss of one node would take the cluster's backups with it.</summary>
    public static HealthFinding? JudgePanelNode(ClusterView view) =>
        view.PanelNode is { } node && (view.Backups is null || view.Backups.Schedule.TargetId == BackupTarget.Disk.Id)
            ? new($"{Key}/panel-node", HealthLevel.Healthy, HealthMessages.BackupsOnPanelNode(node)) { Remedy = Remedy.Backups }
            : null;
}
