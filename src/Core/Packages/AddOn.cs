using System.Text.Json.Serialization;

namespace ClusterPanel.Core.Packages;

/// <summary>A manifest of a package that clusters get only on request.</summary>
/// <param name="Name">The name in <c>addons/NAME.yaml</c>. It has only letters, digits and <c>. _ + -</c>.</param>
/// <param name="Images">Full names of the package's images that the manifest names.</param>
public sealed record AddOn(string Name, IReadOnlyList<string> Images)
{
    /// <summary>The label that marks the manifest of the gateway, also in a copy that the owner has edited.</summary>
    public const string GatewayLabel = "clusterpanel.io/gateway";

    /// <summary>The label of a gateway whose Ingresses serve only HTTPS by default.</summary>
    public const string RedirectLabel = "clusterpanel.io/redirects-http";

    /// <summary>True if the manifest has the <see cref="GatewayLabel"/>. The owner's add-on can have the gateway's name.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsGateway { get; init; }

    /// <summary>True if the manifest has the <see cref="RedirectLabel"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool RedirectsHttp { get; init; }
}
