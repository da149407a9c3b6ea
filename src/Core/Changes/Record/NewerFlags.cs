using System.Globalization;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Changes;

/// <summary>
/// Takes over the hardening, the audit log and the encryption key of masters. A change writes kubeadm's ConfigMap last, so it is complete
/// if that agrees with all masters.
/// </summary>
internal sealed class NewerFlags(PlannerServices services, Guid clusterId, StoredRequests requests)
{
    public static string Script { get; } =
        ShellScript.Text("read-panel-files", ("FOLDER", SettingFiles.Folder), ("KUBECTL", KubeadmText.Kubectl));

    /// <summary>A copy of a spec with the hardening, the audit log and the encryption of <paramref name="from"/>.</summary>
    public static ClusterSpec With(ClusterSpec spec, ClusterSpec from) =>
        spec with
        {
            Hardening = from.Hardening,
            AuditLog = from.AuditLog,
            EncryptsSecrets = from.EncryptsSecrets,
            EncryptionKey = from.EncryptionKey,
        };

    /// <param name="storesSettings">True if the plan writes the ConfigMap, so that it need not be readable.</param>
    public async Task<CaughtUpRecord> AddAsync(CaughtUpRecord record, bool storesSettings, CancellationToken cancellationToken)
    {
        var spec = record.Spec;
        var masters = record.Nodes.Where(n => n.Server is not null).ToList();
        var differing = masters.FindAll(m => m.HasOtherFlags(spec));
        if (differing.Count == 0)
        {
            return record;
        }

        // In a change that has stopped, the first masters have got furthest.
        var newest = differing.MaxBy(m => Progress(PanelFlags.On(m.Server!, spec)))!;
        var flags = PanelFlags.On(newest.Server!, spec);
        var read = await services.Members.RunAsync([newest.Node], InstalledMessages.Read, _ => Script, Parse, cancellationToken);
        if (read[0].Answer is not { } files)
        {
            return record;
        }

        var found = await SettingsOfAsync(newest.Server!, spec, files, cancellationToken);
        if (found is null)
        {
            return record;
        }

        var isStored = files.Stored is null ? storesSettings : PanelFlags.On(files.Stored, spec) == flags;
        if (isStored && masters.TrueForAll(m => PanelFlags.On(m.Server!, spec) == flags))
        {
            return record.Taking(found, InstalledMessages.TakesFlags);
        }

        var stopped = await requests.FindStoppedAsync(DeploymentKind.ChangeSettings, cancellationToken);
        // A request that has reached no master does not explain the difference.
        var hasBegun = stopped is not null && differing.Exists(m => !m.HasOtherFlags(With(spec, stopped)));
        return record with { Unfinished = hasBegun ? With(spec, stopped!) : WithMore(spec, found) };
    }

    private static (HardeningLevel, bool, bool, bool) Progress(PanelFlags flags) =>
        (flags.Level, flags.KeysFile == EncryptionSettings.Encrypting, flags.AuditPolicy is not null, flags.KeysFile is not null);

    // Without a request, a flag that a master lacks can be damage, so nothing is switched off.
    private static ClusterSpec WithMore(ClusterSpec spec, ClusterSpec found) =>
        found with
        {
            Hardening = PanelFlags.Of(found).Level > PanelFlags.Of(spec).Level ? found.Hardening : spec.Hardening,
            AuditLog = found.AuditLog ?? spec.AuditLog,
            EncryptsSecrets = found.EncryptsSecrets || spec.EncryptsSecrets,
        };

    private static PanelFiles Parse(ClusterMember master, CommandResult result) =>
        HostAnswer.Read(master.HostName, InstalledMessages.Read, result.Output, output =>
        {
            var texts = EditCommands.Sections(output);
            var map = texts["kubeadm-config"].SelectMany(ConfigurationText.Read).FirstOrDefault();
            return new PanelFiles(texts, map is null ? null : new([.. map.Find("apiServer.extraArgs")?.Pairs ?? []], []));
        });

    private static AuditLog? AuditLogOf(PodPaths server, string? policy)
    {
        var usual = new AuditLog();
        return policy is null
            ? null
            : new()
            {
                Policy = policy == AuditSettings.Policy(usual) ? null : policy,
                MaxAgeDays = Number("audit-log-maxage") ?? usual.MaxAgeDays,
                MaxBackups = Number("audit-log-maxbackup") ?? usual.MaxBackups,
                MaxSizeMiB = Number("audit-log-maxsize") ?? usual.MaxSizeMiB,
            };

        int? Number(string flag) => int.TryParse(server.Flag(flag), CultureInfo.InvariantCulture, out var number) ? number : null;
    }

    // Null if no settings give these flags, as after an edit of the panel's files.
    private async Task<ClusterSpec?> SettingsOfAsync(
        PodPaths server,
        ClusterSpec spec,
        PanelFiles files,
        CancellationToken cancellationToken
    )
    {
        var flags = PanelFlags.On(server, spec);
        var recorded = PanelFlags.Of(spec);
        if (flags.Level != recorded.Level)
        {
            spec = spec with
            {
                Hardening = flags.Level == HardeningLevel.None ? null : HardenedSettings.For(new(flags.Level), spec.Version),
            };
        }

        if (flags.AuditPolicy != recorded.AuditPolicy)
        {
            spec = spec with { AuditLog = AuditLogOf(server, files.Text(flags.AuditPolicy)) };
        }

        if (spec.EncryptionKey is null && EncryptionSettings.KeyIn(files.Text(flags.KeysFile)) is { } key)
        {
            spec = spec with
            {
                EncryptionKey = await services.Secrets.IdentifyKeyAsync(clusterId, Encoding.UTF8.GetBytes(key), cancellationToken),
            };
        }

        // The panel never takes the key from an API server.
        if (flags.KeysFile is null)
        {
            flags = flags with { KeysFile = recorded.KeysFile };
        }

        spec = spec with { EncryptsSecrets = spec.EncryptionKey is not null && flags.KeysFile == EncryptionSettings.Encrypting };
        return PanelFlags.Of(spec) == flags ? spec : null;
    }

    /// <param name="Texts">The panel's files by their paths.</param>
    /// <param name="Stored">The API server's flags in kubeadm's ConfigMap, or null if the API does not respond.</param>
    private sealed record PanelFiles(ILookup<string, string> Texts, PodPaths? Stored)
    {
        public string? Text(string? path) => Texts[path ?? ""].FirstOrDefault();
    }
}
