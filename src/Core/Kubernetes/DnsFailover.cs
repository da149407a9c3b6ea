namespace ClusterPanel.Core.Kubernetes;

/// <summary>What the panel adds to the pods of CoreDNS, so that the cluster's DNS survives the loss of a node.</summary>
public static class DnsFailover
{
    /// <summary>
    /// How long a pod stays on a node with one of <see cref="Taints"/>; by default five minutes. The taint comes up to 75 s after the
    /// failure. The pod has left its Service by then, so nothing is gained by waiting.
    /// </summary>
    internal const int Seconds = 15;

    /// <summary>Prefers a node without such a pod. Since 1.25, kubeadm writes the same rule in another form.</summary>
    internal const string Affinity = """
        {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "podAffinityTerm": {
          "topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"k8s-app": "kube-dns"}}}}]}}
        """;

    /// <summary>The taints of a node that has failed.</summary>
    public static IReadOnlyList<string> Taints { get; } = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"];
}
