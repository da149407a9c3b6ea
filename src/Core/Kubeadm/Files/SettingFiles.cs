using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>The files that every master has: the owner's, and those that the panel makes from other settings.</summary>
internal static class SettingFiles
{
    /// <summary>The panel's files never change. Other content has another name, so a manifest that goes back finds its own.</summary>
    public const string Folder = "/etc/kubernetes/clusterpanel";

    public static IReadOnlyList<string> Paths(ClusterSpec spec) =>
        [.. PanelFiles(spec, "").Keys, .. (spec.Files ?? []).Select(f => f.Path)];

    /// <summary>The paths of the owner's files that are new, or get other content.</summary>
    public static IEnumerable<string> Changed(SettingsChange change) =>
        (change.After.Files ?? [])
            .Where(f => change.Before.Files?.Any(o => o.Path == f.Path && o.Content.Id == f.Content.Id) != true)
            .Select(f => f.Path);

    /// <summary>The content of each path.</summary>
    public static async Task<Dictionary<string, byte[]>> OpenAsync(ClusterSpec spec, Func<ClusterSecret, Task<byte[]>> open)
    {
        var key = spec.EncryptionKey is null ? [] : await open(spec.EncryptionKey);
        var files = PanelFiles(spec, Encoding.UTF8.GetString(key)).ToDictionary(f => f.Key, f => Encoding.UTF8.GetBytes(f.Value));
        foreach (var file in spec.Files ?? [])
        {
            files[file.Path] = await open(file.Content);
        }

        return files;
    }

    /// <summary>A short name for a text that is no secret.</summary>
    public static string NameOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 5);

    private static Dictionary<string, string> PanelFiles(ClusterSpec spec, string key)
    {
        Dictionary<string, string> files = [];
        if (spec.AuditLog is { } audit)
        {
            files[AuditSettings.PolicyPath(audit)] = AuditSettings.Policy(audit);
        }

        if (HardenedSettings.AdmissionFile(spec) is var (path, text))
        {
            files[path] = text;
        }

        if (spec.EncryptionKey is not null)
        {
            files[EncryptionSettings.Decrypting] = EncryptionSettings.Text(key, encrypts: false);
            files[EncryptionSettings.Encrypting] = EncryptionSettings.Text(key, encrypts: true);
        }

        return files;
    }
}
