using System.Text.Json;

namespace ClusterPanel.Core.Clusters;

/// <summary>A setting with which nodes pull images. Nodes get it as a whole, and the panel cannot read it back from them.</summary>
public enum PullSetting
{
    /// <summary><see cref="ClusterSettings.Registries"/>.</summary>
    Registries,

    /// <summary><see cref="ClusterSettings.ImageProxy"/>.</summary>
    Proxy,
}

/// <summary>Reads and copies a <see cref="PullSetting"/>.</summary>
internal static class PullSettings
{
    public static IReadOnlyList<PullSetting> All { get; } = Enum.GetValues<PullSetting>();

    public static bool IsIn(this PullSetting setting, ClusterSettings settings) =>
        setting == PullSetting.Registries ? settings.Registries?.Count > 0 : settings.ImageProxy is not null;

    /// <summary>Compares passwords by their IDs.</summary>
    public static bool Differs(this PullSetting setting, ClusterSettings one, ClusterSettings other) =>
        setting.TextIn(one) != setting.TextIn(other);

    /// <summary>A copy of a spec with this setting of <paramref name="from"/>.</summary>
    public static ClusterSpec With(this PullSetting setting, ClusterSpec spec, ClusterSettings from) =>
        setting == PullSetting.Registries ? spec with { Registries = from.Registries } : spec with { ImageProxy = from.ImageProxy };

    private static string TextIn(this PullSetting setting, ClusterSettings settings) =>
        setting == PullSetting.Registries
            ? JsonSerializer.Serialize(settings.Registries ?? [])
            : JsonSerializer.Serialize(settings.ImageProxy);
}
