using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Backups;

/// <summary>
/// The files of the master in a backup. This is the one place that says which of them a control plane needs: a backup fetches these, its
/// verification demands them, and a restore writes them.
/// </summary>
/// <param name="files">The files by their names in the archive.</param>
internal sealed class MasterInBackup(IReadOnlyDictionary<string, byte[]> files)
{
    private const string Manifests = "/etc/kubernetes/manifests";

    /// <summary>The files that kubeadm does not write on a new master, by their paths. Static pods belong to their own host.</summary>
    public IReadOnlyList<(string Path, byte[] Content)> OwnerFiles =>
        [
            .. files
                .Where(f => f.Key.StartsWith(BackupArchive.NameOnMaster(""), StringComparison.Ordinal))
                .Select(f => (Path: f.Key[f.Key.IndexOf('/', StringComparison.Ordinal)..], Content: f.Value))
                .Where(f => IsPath(f.Path) && !MasterFileRules.IsKubeadms(f.Path) && !PodPaths.IsIn(f.Path, Manifests))
                .OrderBy(f => f.Path, StringComparer.Ordinal),
        ];

    /// <summary>The folders without which a pod of the control plane does not start.</summary>
    public IEnumerable<string> Folders => Volumes().Where(v => v.Type == "Directory").Select(v => v.Path).Distinct();

    /// <summary>The paths that a backup asks the master for, as far as the files that it already has name them.</summary>
    public IEnumerable<string> Wanted(ClusterSpec spec, ClusterMember master) =>
        Pods()
            .SelectMany(pod => ComponentPaths.NamedInFilesOf(pod, Text))
            .Concat(Volumes().Where(v => v.Type is "" or "File").Select(v => v.Path))
            .Concat(ComponentPaths.NeededWithVolumes(spec, spec.Version, master))
            .Concat(SettingFiles.Paths(spec))
            .Where(p => IsPath(p) && !MasterFileRules.IsKubeadms(p) && Text(p) is null)
            .Distinct();

    /// <summary>The API server's names that these settings give none of their masters. Only kubeadm's ConfigMap has them too.</summary>
    public IReadOnlyList<string> OtherServerNames(ClusterSpec spec)
    {
        try
        {
            var names = CertificateProfile.Of(Text("/etc/kubernetes/pki/apiserver.crt") ?? "").Names;
            var usual = spec.ControlPlane.SelectMany(m => MasterCertificates.Leaves(spec, m, [])[0].Profile.Names);
            return [.. names.Except(usual).Where(MasterCertificates.IsSan)];
        }
        catch (CryptographicException)
        {
            // A restore needs only the CAs.
            return [];
        }
    }

    /// <summary>True if a restore gives a new master this file or folder.</summary>
    public bool Brings(string path) => Folders.Contains(path) || OwnerFiles.Any(f => PodPaths.IsIn(f.Path, path));

    /// <summary>The settings of new masters: with the master's encryption, even if the panel could not keep that edit by hand.</summary>
    /// <returns>Null if a patch prevents that.</returns>
    public static ClusterSpec? Settings(ClusterSpec spec, string? encryptionFile)
    {
        if (encryptionFile is not { } path || Reads(spec))
        {
            return spec;
        }

        spec = EncryptionSettings.Using(spec, path);
        return Reads(spec) ? spec : null;

        bool Reads(ClusterSpec settings) => settings.ControlPlane.Any(m => EncryptionSettings.PathOn(m, settings) == path);
    }

    /// <summary>Why these files are not enough to build a master on an empty host, or null.</summary>
    public Message? WhyNotEnough(BackupManifest manifest, ClusterMember master)
    {
        if (Settings(manifest.Spec, manifest.EncryptionFile) is not { } spec)
        {
            return BackupMessages.EncryptionOverridden(master.HostName);
        }

        var needed = Pods().SelectMany(ComponentPaths.ReadBy).Where(p => !MasterFileRules.IsKubeadms(p));
        var missing = needed.Union(ComponentPaths.Needed(spec, master)).Where(p => !Brings(p) && IsPath(p)).ToList();
        return missing.Count > 0 ? BackupMessages.FilesMissing(master.HostName, string.Join(", ", missing))
            : manifest.EncryptionFile is { } path && EncryptionKeys.Read(Text(path) ?? "") is null
                ? FileMessages.EncryptionFileUnreadable(master.HostName, path)
            : null;
    }

    // Hosts read these from lines.
    private static bool IsPath(string path) =>
        path is ['/', ..] and { Length: < 1024 } && InputText.IsPlain(path) && !path.Split('/').Contains("..");

    private string? Text(string path) =>
        files.TryGetValue(BackupArchive.NameOnMaster(path), out var bytes) ? Encoding.UTF8.GetString(bytes) : null;

    private IEnumerable<ConfigurationNode> Documents() =>
        ComponentPaths.Components.Select(c => FileDocument.Read(Text($"{Manifests}/{c}.yaml") ?? "")).OfType<ConfigurationNode>();

    private IEnumerable<PodPaths> Pods() => Documents().Select(PodPaths.None.With);

    private IEnumerable<(string Path, string Type)> Volumes() =>
        Documents()
            .SelectMany(d => d.Find("spec.volumes")?.Items ?? [])
            .Select(v => (Path: v.Find("hostPath.path")?.Value ?? "", Type: v.Find("hostPath.type")?.Value ?? ""))
            .Where(v => IsPath(v.Path));
}
