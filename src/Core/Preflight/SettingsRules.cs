using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks the settings that a running cluster can change, also before a creation.</summary>
internal static class SettingsRules
{
    /// <summary>The invalid fields.</summary>
    public static IReadOnlyList<FieldError> Check(ClusterSpec spec, ClusterSpec? stored = null)
    {
        List<FieldError> errors = [];
        errors.AddRange(PatchRules.Check(spec, stored));
        errors.AddRange([.. MasterFileRules.Check(spec), .. AuditSettings.Check(spec.AuditLog)]);
        errors.AddRange(RegistryRules.Check(spec));
        // These read files and patches, which must be within their limits.
        return errors.Count > 0 ? errors : [.. EncryptionSettings.Check(spec), .. AuditSettings.CheckNewValues(stored?.AuditLog, spec)];
    }
}
