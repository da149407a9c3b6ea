using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>
/// Keeps stored data readable. It compares a plan with the files that the masters use, because after a stopped change or an edit by hand,
/// no spec has their keys.
/// </summary>
internal sealed class EncryptionGuard(MemberReader reader, SettingSecrets secrets)
{
    /// <summary>The risk that users accept to restore data whose older encryption key is gone.</summary>
    public const string OlderKey = "older-encryption-key";

    /// <summary>Adds what leads from the masters' present encryption to the wanted one, wherever an earlier change has stopped.</summary>
    public async Task<SettingsChange> CompleteAsync(Guid clusterId, SettingsChange change, CancellationToken cancellationToken)
    {
        var (running, _) = await ReadPathsAsync(change.After.ControlPlane, cancellationToken);
        var after = running.Values.Any(IsPanels) ? await secrets.WithKeyAsync(clusterId, change.After, cancellationToken) : change.After;
        var differing = running.Keys.Where(m => running[m] != EncryptionSettings.PathOn(m, after)).ToList();
        return change with
        {
            After = after,
            Rewritten = [.. change.Rewritten, .. differing.Select(m => (m.NodeName, ChangedComponents.ApiServer))],
            WithoutKey = [.. after.ControlPlane.Where(m => after.EncryptsSecrets && running.GetValueOrDefault(m) is null)],
            RewritesSecrets =
                differing.Count > 0
                || (after.EncryptsSecrets && !after.ControlPlane.All(running.ContainsKey))
                || after.EncryptsSecrets != change.Before.EncryptsSecrets
                || SettingFiles.Changed(change).Any(running.ContainsValue),
        };
    }

    /// <exception cref="ConflictException">An API server would lose a key, or write what another cannot read.</exception>
    public async Task CheckAsync(Cluster cluster, DeploymentKind kind, Plan plan, CancellationToken cancellationToken)
    {
        // A repair can complete a change of settings.
        var changesSettings =
            kind == DeploymentKind.ChangeSettings
            || (kind == DeploymentKind.RepairNodes && plan.Stages.Any(s => s.Step == new ConfigureControlPlane().Key));
        var masters = kind switch
        {
            _ when changesSettings || kind == DeploymentKind.UpgradeCluster => plan.Spec.ControlPlane,
            // No present master stays, and the new ones get the keys of the backup.
            DeploymentKind.Restore when !plan.Spec.ControlPlane.Except(plan.Joining()).Any() => [],
            _ => plan.Joining().Masters(),
        };
        var wanted = masters.Distinct().ToDictionary(m => m, m => EncryptionSettings.PathOn(m, plan.Spec));
        if (wanted.Count == 0)
        {
            return;
        }

        var (running, error) = await ReadPathsAsync(cluster.Spec.ControlPlane, cancellationToken);
        if (running.Concat(wanted).All(p => p.Value is null))
        {
            return;
        }

        // A lost master must not prevent its own replacement.
        if (error is not null && (running.Count == 0 || !plan.Joining().Any()))
        {
            throw new ConflictException(FileMessages.EncryptionUnknown(error), error);
        }

        if (plan.Spec.EncryptionKey is null && running.Values.Any(IsPanels))
        {
            throw new ConflictException(FileMessages.EncryptionUnfinished);
        }

        var introducesKey = changesSettings && plan.Spec.EncryptsSecrets;
        // While others encrypt, a member without the flag is one whose join has failed.
        var skipsPlain = plan.Joining().Any() && running.Values.Any(p => p is not null);
        List<EncryptionKeys> present = [];
        foreach (var (master, used) in running.Where(r => r.Value is not null || !skipsPlain))
        {
            var path = used ?? (introducesKey ? EncryptionSettings.Decrypting : null);
            // A server keeps running if somebody deletes its file.
            var content = await ReadFileAsync(master, path, cancellationToken) ?? await OpenAsync(cluster.Spec, path);
            present.Add(Keys(master, path, content ?? await OpenAsync(plan.Spec, path)));
        }

        foreach (var (master, path) in wanted)
        {
            var content = await OpenAsync(plan.Spec, path) ?? await ReadFileAsync(master, path, cancellationToken);
            if (Keys(master, path, content).WhyNotAfter(master.HostName, present) is { } reason)
            {
                throw new ConflictException(reason);
            }
        }

        async Task<byte[]?> OpenAsync(ClusterSpec spec, string? path) =>
            (await SettingFiles.OpenAsync(spec, s => secrets.OpenAsync(cluster.Id, s, cancellationToken))).GetValueOrDefault(path ?? "");
    }

    /// <summary>Checks that masters can read what was written with an earlier encryption configuration.</summary>
    /// <param name="earlier">The earlier configuration, or null if there was none.</param>
    /// <param name="change">The request, which can accept the loss of older keys.</param>
    /// <exception cref="ConflictException">A master lacks a key.</exception>
    public async Task ThrowUnlessReadableAsync(
        IReadOnlyList<ClusterMember> masters,
        string? earlier,
        ClusterChange change,
        CancellationToken cancellationToken
    )
    {
        var needed = EncryptionKeys.Read(earlier ?? "") ?? EncryptionKeys.None;
        foreach (var (master, path) in (await ReadPathsAsync(masters, cancellationToken)).Paths)
        {
            var keys = Keys(master, path, await ReadFileAsync(master, path, cancellationToken));
            if (keys.FirstMissing(needed) is { } key)
            {
                throw new ConflictException(BackupChangeMessages.KeyOfBackupMissing(master.HostName, InputText.Shown(key)));
            }

            if (!change.Accepted.Contains(OlderKey) && keys.FirstMissing(needed, withOlder: true) is { } older)
            {
                var risk = new Risk(OlderKey, BackupChangeMessages.OlderKeyMissing(master.HostName, InputText.Shown(older)));
                throw new ConflictException(risk.What + " " + BackupChangeMessages.AcceptMissingKey(OlderKey)) { Risks = [risk] };
            }
        }
    }

    private static bool IsPanels(string? path) => path is EncryptionSettings.Encrypting or EncryptionSettings.Decrypting;

    private static EncryptionKeys Keys(ClusterMember master, string? path, byte[]? content)
    {
        if (path is null)
        {
            return EncryptionKeys.None;
        }

        return EncryptionKeys.Read(Encoding.UTF8.GetString(content ?? []))
            ?? throw new ConflictException(FileMessages.EncryptionFileUnreadable(master.HostName, path));
    }

    // The file of each master that has an API server, and why one does not respond.
    private async Task<(Dictionary<ClusterMember, string?> Paths, HostException? Error)> ReadPathsAsync(
        IEnumerable<ClusterMember> masters,
        CancellationToken cancellationToken
    )
    {
        var read = await reader.RunAsync(
            masters,
            FileMessages.ReadEncryption,
            _ => EncryptionManifest.Script,
            (master, result) => result.Output.Trim() == "absent" ? [] : new[] { EncryptionManifest.Parse(master.HostName, result.Output) },
            cancellationToken
        );
        var paths = read.Where(r => r.Answer is [_]).ToDictionary(r => r.Member, r => EncryptionSettings.PathIn(r.Answer![0]));
        return (paths, read.Select(r => r.Error).FirstOrDefault(e => e is not null));
    }

    private async Task<byte[]?> ReadFileAsync(ClusterMember master, string? path, CancellationToken cancellationToken)
    {
        if (path is null)
        {
            return null;
        }

        var read = await reader.RunAsync(
            [master],
            FileMessages.ReadEncryption,
            _ => $"cat -- {ShellText.Quote(path)}",
            (_, result) => result,
            cancellationToken
        );
        var file = read[0].Answer ?? throw new ConflictException(FileMessages.EncryptionUnknown(read[0].Error!));
        return file.Succeeded ? Encoding.UTF8.GetBytes(file.Output) : null;
    }
}
