using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>What hosts need for the gateway, the add-on whose manifest is the builder's <c>traefik.yaml</c>.</summary>
internal static class Traefik
{
    /// <summary>The name of its process.</summary>
    public const string Program = "traefik";

    /// <summary>The port of <c>/ping</c>, which fails as soon as Traefik is told to end, while it still serves.</summary>
    public const int PingPort = 10254;

    /// <summary>The port of its metrics. It is only on loopback, unless the cluster has <see cref="ClusterSettings.Metrics"/>.</summary>
    public const int MetricsPort = 10253;

    public static IReadOnlyList<int> Ports { get; } = [80, 443, PingPort];

    public static bool IsIn(ClusterSpec spec) => spec.AddOns?.Any(a => a.IsGateway) == true;

    public static bool HasMetrics(ClusterSpec spec) => spec.AddOns?.Any(a => a.HasMetrics) == true;

    /// <summary>The arguments of a script that calls <c>publish_gateway_ip</c>.</summary>
    public static (string, object)[] Addresses(ClusterSpec spec) =>
        [
            ("ADDRESS", ShellText.Quote(spec.GatewayIp ?? "")),
            ("METRICS", spec.Metrics && HasMetrics(spec) ? $"{AddOn.MetricsVariable}=:{MetricsPort}" : $"{AddOn.MetricsVariable}-"),
        ];

    /// <summary>True if nodes of this role run workloads.</summary>
    public static bool Suits(ClusterSettings settings, NodeRole role) => role == NodeRole.Worker || settings.WorkloadsOnMasters;

    public static bool RunsOn(ClusterSpec spec, NodeRole role) => IsIn(spec) && Suits(spec, role);

    /// <summary>True if the gateway will run on a host that is to join.</summary>
    public static bool RunsOn(ClusterRequest request, OfflinePackage package, NodeRole role) =>
        request.Existing is { } spec
            ? RunsOn(spec, role)
            : package.Manifest.AddOns.Any(a => a.IsGateway && request.AddOns.Contains(a.Name)) && Suits(request.Settings, role);

    public static IReadOnlyList<ClusterMember> NodesIn(ClusterSpec spec) => [.. spec.Members.Where(m => RunsOn(spec, m.Role))];
}
