using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>Where components listen with <see cref="ClusterSettings.Metrics"/>: on the ports that kube-prometheus-stack expects.</summary>
internal static class MetricsEndpoints
{
    public const string OfKubeProxy = "0.0.0.0:10249";

    // kube-prometheus-stack brings it along, on the host's network.
    private const string NodeExporter = "9100/tcp";

    /// <summary>The flags of the static pods, each with the path of its component in the ClusterConfiguration.</summary>
    public static IEnumerable<(string Component, string Name, string Value)> Flags(ClusterSettings settings) =>
        settings.Metrics
            ?
            [
                ("etcd.local", "listen-metrics-urls", "http://0.0.0.0:2381"),
                ("controllerManager", "bind-address", "0.0.0.0"),
                ("scheduler", "bind-address", "0.0.0.0"),
            ]
            : [];

    /// <summary>The ports of a node, without that of the gateway.</summary>
    public static IEnumerable<string> Ports(NodeRole role) =>
        role == NodeRole.ControlPlane ? ["2381/tcp", NodeExporter, "10249/tcp", "10257/tcp", "10259/tcp"] : [NodeExporter, "10249/tcp"];
}
