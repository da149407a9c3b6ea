using System.Text.Json.Serialization;

namespace ClusterPanel.Core.Packages;

/// <summary>A manifest of a package. Clusters get it on request, or as one of the <see cref="Defaults"/>.</summary>
/// <param name="Name">The name in <c>addons/NAME.yaml</c>. It has only letters, digits and <c>. _ + -</c>.</param>
/// <param name="Images">Full names of the package's images that the manifest names.</param>
public sealed record AddOn(string Name, IReadOnlyList<string> Images)
{
    public const string LocalPath = "local-path";
    public const string MetricsServer = "metrics-server";
    public const string MetalLb = "metallb";

    /// <summary>The label that marks the manifest of the gateway, also in a copy that the owner has edited.</summary>
    public const string GatewayLabel = "clusterpanel.io/gateway";

    /// <summary>The label of a gateway whose Ingresses serve only HTTPS by default.</summary>
    public const string RedirectLabel = "clusterpanel.io/redirects-http";

    /// <summary>The variable through which the panel tells the gateway where to serve metrics.</summary>
    public const string MetricsVariable = "METRICS_ADDRESS";

    /// <summary>The add-ons of a new package, and of a new cluster whose package has them.</summary>
    public static IReadOnlyList<string> Defaults { get; } = [LocalPath, MetricsServer];

    /// <summary>True if the manifest has the <see cref="GatewayLabel"/>. The owner's add-on can have the gateway's name.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsGateway { get; init; }

    /// <summary>True if the manifest has the <see cref="RedirectLabel"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool RedirectsHttp { get; init; }

    /// <summary>True if the manifest takes the address of its metrics from the <see cref="MetricsVariable"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasMetrics { get; init; }

    /// <summary>The mistakes in the names of add-ons that a user leaves out of a package or a cluster.</summary>
    public static IEnumerable<FieldError> CheckLeftOut(IReadOnlyList<string> without, IEnumerable<string> chosen, string field) =>
        [
            .. without.Except(Defaults).Select(name => new FieldError(field, PackageMessages.NoDefaultAddOn(InputText.Shown(name)))),
            .. without
                .Intersect(Defaults)
                .Intersect(chosen)
                .Select(name => new FieldError(field, PackageMessages.AddOnChosenAndLeftOut(name))),
        ];
}
