using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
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
internal sealed partial class NewerFlags(PlannerServices services, Guid clusterId, StoredRequests requests)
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
        var masters = record.Masters.Hearing(m => m.Server is not null);
        var differing = masters.Responding.Where(m => m.HasOtherFlags(spec)).ToList();
        if (differing.Count == 0)
        {
            return record;
        }

        var found = await ReadAsync(spec, differing, cancellationToken);
        if (found.Count == 0)
        {
            // A master that uses a key which the panel cannot read must keep its flags, or Secrets could be lost.
            var keepsKeys = differing.TrueForAll(m =>
                PanelFlags.On(m.Server!, spec).KeysFile is var file && (file is null || spec.EncryptionKey is not null)
            );
            return keepsKeys && masters.Refute(differing.Contains) ? record with { Unfinished = spec } : record;
        }

        // In a change that has stopped, the first masters have got furthest.
        var newest = found.Values.MaxBy(f => Progress(PanelFlags.Of(f.Settings)))!;
        masters = masters.Hearing(m => found.ContainsKey(m.Node) || !differing.Contains(m));
        ClusterSpec SettingsOn(InstalledOnNode master) => found.GetValueOrDefault(master.Node)?.Settings ?? spec;

        if ((newest.IsStored ?? storesSettings) && masters.Confirm(m => AreAlike(SettingsOn(m), newest.Settings)))
        {
            return record.Taking(newest.Settings, InstalledMessages.TakesFlags);
        }

        // A request that has reached no master does not explain the difference.
        var stopped = await requests.FindStoppedAsync(DeploymentKind.ChangeSettings, cancellationToken);
        if (stopped is not null && differing.Exists(m => !m.HasOtherFlags(With(spec, stopped))))
        {
            return record with { Unfinished = With(spec, stopped) };
        }

        var more = WithMore(spec, newest.Settings);
        bool HasMore(InstalledOnNode master) => AreAlike(WithMore(spec, SettingsOn(master)), more);

        if (AreAlike(more, spec) || masters.Confirm(HasMore))
        {
            return record with { Unfinished = more };
        }

        // The record's settings stay. Only the key comes from a single master, because that master can have encrypted Secrets with it.
        record = record with { Unfinished = spec with { EncryptionKey = more.EncryptionKey } };
        return masters.Refute(HasMore) ? record : record.Noting(InstalledMessages.FlagsDisputed) with { HasDisputedFlags = true };
    }

    private static bool AreAlike(ClusterSpec one, ClusterSpec other) =>
        PanelFlags.Of(one) == PanelFlags.Of(other)
        && one.AuditLog == other.AuditLog
        && (one.EncryptionKey?.Content ?? []).SequenceEqual(other.EncryptionKey?.Content ?? []);

    // The masters whose flags and files are those of valid settings.
    private async Task<Dictionary<ClusterMember, FoundSettings>> ReadAsync(
        ClusterSpec spec,
        List<InstalledOnNode> masters,
        CancellationToken cancellationToken
    )
    {
        var read = await services.Members.RunAsync(
            masters.Select(m => m.Node),
            InstalledMessages.Read,
            _ => Script,
            Parse,
            cancellationToken
        );
        Dictionary<ClusterMember, FoundSettings> found = [];
        foreach (var (master, files) in masters.Zip(read.Select(r => r.Answer)))
        {
            if (files is not null && await SettingsOfAsync(master.Server!, spec, files, cancellationToken) is { } settings)
            {
                found[master.Node] = new(
                    settings,
                    files.Stored is null ? null : PanelFlags.On(files.Stored, spec) == PanelFlags.On(master.Server!, spec)
                );
            }
        }

        return found;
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

    // Null if no valid settings give these flags, as after an edit of the panel's files.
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

        if (spec.EncryptionKey is null && EncryptionSettings.KeyIn(files.Text(flags.KeysFile)) is { } key && KeyPattern().IsMatch(key))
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
        return PanelFlags.Of(spec) == flags && !AuditSettings.Check(spec.AuditLog, spec.AuditLog).Any() ? spec : null;
    }

    // The panel makes keys of 32 bytes. With an invalid one, no API server would start.
    [GeneratedRegex(@"^[A-Za-z0-9+/]{43}=\z", RegexOptions.CultureInvariant)]
    private static partial Regex KeyPattern();

    /// <param name="Settings">The record with a master's hardening, audit log and encryption.</param>
    /// <param name="IsStored">True if kubeadm's ConfigMap has the same. Null if the API does not respond.</param>
    private sealed record FoundSettings(ClusterSpec Settings, bool? IsStored);

    /// <param name="Texts">The panel's files by their paths.</param>
    /// <param name="Stored">The API server's flags in kubeadm's ConfigMap, or null if the API does not respond.</param>
    private sealed record PanelFiles(ILookup<string, string> Texts, PodPaths? Stored)
    {
        public string? Text(string? path) => Texts[path ?? ""].FirstOrDefault();
    }
}
