using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks the settings that a running cluster can change, also before a creation.</summary>
internal static class SettingsRules
{
    /// <summary>The invalid fields.</summary>
    public static IReadOnlyList<FieldError> Check(ClusterSpec spec, ClusterSpec? stored = null)
    {
        List<FieldError> errors = [];
        errors.AddRange(PatchRules.Check(spec, stored));
        errors.AddRange([.. MasterFileRules.Check(spec), .. AuditSettings.Check(spec.AuditLog, stored?.AuditLog)]);
        errors.AddRange([.. RegistryRules.Check(spec), .. ImageProxyRules.Check(spec.ImageProxy)]);
        errors.AddRange(MetalLb.RangesDiffer(stored ?? new ClusterSettings(), spec) ? LoadBalancerRules.Check(spec) : []);
        // The remaining checks read files and patches, which must be within their limits.
        return errors.Count > 0 ? errors : [.. EncryptionSettings.Check(spec), .. AuditSettings.CheckNewValues(stored?.AuditLog, spec)];
    }

    /// <summary>The mistakes in the YAML of a new cluster. This needs neither hosts, nor a package, nor secrets.</summary>
    public static IReadOnlyList<FieldError> CheckTexts(ClusterSettings settings, KubernetesVersion version)
    {
        List<FieldError> errors = [];
        OwnConfiguration.Read(settings.KubeadmConfiguration, version, errors);
        return [.. errors, .. PatchRules.CheckTexts(settings, version), .. AuditSettings.Check(settings.AuditLog)];
    }
}
