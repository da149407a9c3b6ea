using System.Text.Json.Serialization;

namespace ClusterPanel.Core.Steps;

/// <summary>The arguments of <see cref="StoreSettings"/> and <see cref="ConfigureKubelet"/>.</summary>
/// <param name="Configuration">The settings that leave the ConfigMaps unless the cluster still has them, or null.</param>
public sealed record EarlierSettings(string? Configuration)
{
    /// <summary>True if the node's file can have edits by hand that the panel cannot tell from older settings.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool KeepsCopy { get; init; }
}
