using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Upgrades;

/// <summary>Two versions of a small pod network, and the first as a cluster has it.</summary>
internal static class NetworkSamples
{
    public const string Old = """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: net, namespace: kube-system}
        data: {calico_backend: bird, mtu: "0"}
        ---
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: net, namespace: kube-system}
        spec:
          selector: {matchLabels: {app: net}}
          template:
            metadata: {labels: {app: net}}
            spec:
              initContainers: [{name: migrate, image: example.org/net:1.0}]
              containers:
                - {name: net, image: example.org/net:1.0, env: [{name: LEVEL, value: info}]}
              volumes: [{name: cni, hostPath: {path: /etc/cni/net.d}}]
        """;

    public static string New { get; } =
        Old.Replace("net:1.0", "net:2.0", StringComparison.Ordinal).Replace("name: migrate", "name: install", StringComparison.Ordinal)
        + "\n---\napiVersion: v1\nkind: ServiceAccount\nmetadata: {name: plugin, namespace: kube-system}\n";

    /// <summary>With defaults and a status.</summary>
    public static string Live { get; } =
        Old.Replace("net:1.0", "net:1.0, imagePullPolicy: IfNotPresent", StringComparison.Ordinal)
        + "\n  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 2}}\nstatus: {numberReady: 3}\n";

    public static NetworkUpdate Update(string? live = null, string? wanted = null, string? old = Old) =>
        new(old is null ? null : NetworkObject.Read(old), NetworkObject.Read(live ?? Live), NetworkObject.Read(wanted ?? New));
}
