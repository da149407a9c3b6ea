using System.Text.Json;
using System.Text.Json.Serialization;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>The file <c>kube/Metadata</c>. Many packages lack it, and in some it is wrong.</summary>
internal sealed record PackageMetadata
{
    [JsonPropertyName("k8sVersion")]
    public string? KubernetesVersion { get; init; }

    [JsonPropertyName("cniName")]
    public string? CniName { get; init; }

    [JsonPropertyName("arch")]
    public string? Architecture { get; init; }

    [JsonPropertyName("standIn")]
    public bool IsSimulator { get; init; }

    /// <summary>The metadata, or null if the text is not valid JSON.</summary>
    public static PackageMetadata? Read(string text)
    {
        try
        {
            return JsonSerializer.Deserialize<PackageMetadata>(text);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
