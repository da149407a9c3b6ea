using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Changes;

/// <summary>Ends a change of the hardening, the audit log or the encryption that only a part of the cluster has.</summary>
internal static class UnfinishedSettings
{
    /// <summary>What a request asks for if its user has seen an older record. What it leaves alone stays as the nodes have it.</summary>
    public static ClusterSpec Rebase(this CaughtUpRecord record, ClusterSpec wanted)
    {
        var keepsLevel = wanted.Hardening?.Level == record.Recorded.Hardening?.Level;
        return wanted with
        {
            Hardening = keepsLevel ? HardenedSettings.For(record.Spec.Hardening, wanted.Version) : wanted.Hardening,
            AuditLog = Choose(spec => spec.AuditLog),
            EncryptsSecrets = Choose(spec => spec.EncryptsSecrets),
            WorkloadsOnMasters = Choose(spec => spec.WorkloadsOnMasters),
            EncryptionKey = wanted.EncryptionKey ?? record.Unfinished?.EncryptionKey,
        };

        T Choose<T>(Func<ClusterSpec, T> setting) =>
            Equals(setting(wanted), setting(record.Recorded)) ? setting(record.Spec) : setting(wanted);
    }

    /// <summary>The change that also writes all that an earlier one has left in another state.</summary>
    public static SettingsChange Complete(this CaughtUpRecord record, SettingsChange change)
    {
        var servers = record.Nodes.Where(n => n.HasOtherFlags(change.Before) && n.HasOtherFlags(change.After)).Select(n => n.Node.NodeName);
        var kubelets = record.Nodes.Where(n => n.HasMissedSettings(change.Before)).Select(n => n.Node.NodeName);

        // Only the first workers were asked. The step restarts no kubelet that already has its settings.
        if (record.Unfinished is { } other && other.Hardening != change.After.Hardening)
        {
            kubelets = change.After.Members.Select(m => m.NodeName);
        }

        return change with
        {
            Rewritten =
            [
                .. change.Rewritten,
                .. servers.SelectMany(_ => ChangedComponents.All, (node, component) => (node, component.Name)),
                .. kubelets.Select(node => (node, "kubelet")),
            ],
        };
    }

    /// <summary>What a repair does about the unfinished settings.</summary>
    public static Message AboutUnfinished(this CaughtUpRecord record)
    {
        var spec = record.Spec;
        var after = record.Unfinished!;
        return (spec.Hardening, spec.AuditLog, spec.EncryptsSecrets) == (after.Hardening, after.AuditLog, after.EncryptsSecrets)
            ? InstalledMessages.RestoresFlags(record.Nodes.Where(n => n.HasOtherFlags(spec)).Select(n => n.Node.NodeName))
            : InstalledMessages.CompletesSettings;
    }

    /// <summary>The change with which a repair completes the unfinished settings. Null if the masters cannot safely restart now.</summary>
    /// <param name="edits">The cluster's edits by hand. The change would lose those that are not kept.</param>
    /// <param name="repaired">The nodes that work again before the change begins.</param>
    public static async Task<SettingsChange?> ForRepairAsync(
        PlannerServices services,
        Cluster cluster,
        CaughtUpRecord record,
        EditHandling edits,
        IReadOnlyList<ClusterMember> repaired,
        CancellationToken cancellationToken
    )
    {
        var state = await services.Running.FindStateAsync(cluster, cancellationToken);
        var ready = state?.Nodes.Where(n => n.Ready == true).Select(n => n.Name);
        var absent = cluster.Spec.Members.ExceptBy(ready ?? [], m => m.NodeName).Except(repaired).ToList();
        var losesEdits =
            edits.Known?.Any(d =>
                d.IsCopy || KubeadmPatches.StaticPods.Contains(d.Target) || d is { Target: KubeadmPatches.Kubelet, Actual: not null }
            ) == true;
        if (ready is null || losesEdits || absent.Exists(m => m.Role == NodeRole.ControlPlane))
        {
            return null;
        }

        // Workers that are off get the settings from a repair of their own.
        var after = NewerFlags
            .With(edits.Spec, record.Unfinished!)
            .Missing([.. absent, .. cluster.Spec.Workers.Where(cluster.Spec.HasMissedSettings)]);
        var change = record.Complete(new(edits.Spec, after));
        return await services.Encryption.CompleteAsync(cluster.Id, change, cancellationToken);
    }
}
