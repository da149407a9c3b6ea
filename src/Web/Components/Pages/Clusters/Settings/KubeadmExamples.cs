namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>Examples of a kubeadm configuration, in the form in which the panel stores one for every version.</summary>
internal static class KubeadmExamples
{
    private const string ControlPlane = """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: ClusterConfiguration
        apiServer:
          extraArgs:
            - name: event-ttl
              value: 12h
        controllerManager:
          extraArgs:
            - name: terminated-pod-gc-threshold
              value: "1000"
        """;

    private const string Etcd = """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: ClusterConfiguration
        etcd:
          local:
            extraArgs:
              - name: election-timeout
                value: "2500"
        """;

    private const string Kubelet = """
        apiVersion: kubelet.config.k8s.io/v1beta1
        kind: KubeletConfiguration
        maxPods: 200
        systemReserved:
          memory: 512Mi
        """;

    private const string KubeProxy = """
        apiVersion: kubeproxy.config.k8s.io/v1alpha1
        kind: KubeProxyConfiguration
        metricsBindAddress: 0.0.0.0:10249
        """;

    public static IReadOnlyList<(string Title, string Text)> All =>
        [(T("Control plane"), ControlPlane), ("etcd", Etcd), (T("kubelet on all nodes"), Kubelet), ("kube-proxy", KubeProxy)];
}
