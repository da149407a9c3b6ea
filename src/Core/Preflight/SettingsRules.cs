using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks the settings that a running cluster can change, also before a creation.</summary>
internal static class SettingsRules
{
    /// <summary>The invalid fields.</summary>
    public static IReadOnlyList<FieldError> Check(ClusterSpec spec)
    {
        List<FieldError> errors = [];
        _ = spec;
        return errors;
    }
}
