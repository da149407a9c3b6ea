namespace ClusterPanel.Core.Steps;

/// <summary>The arguments of <see cref="CheckSettings"/>, which say where the settings are.</summary>
/// <param name="ClusterExists">True if the cluster's settings are in its ConfigMaps. False if the panel generates them.</param>
/// <param name="NodeExists">True if the flags of kubelet are in the host's files. False if the panel generates them.</param>
public sealed record SettingsCheck(bool ClusterExists, bool NodeExists)
{
    internal static SettingsCheck Creation { get; } = new(ClusterExists: false, NodeExists: false);

    internal static SettingsCheck Join { get; } = new(ClusterExists: true, NodeExists: false);

    internal static SettingsCheck Upgrade { get; } = new(ClusterExists: true, NodeExists: true);
}
