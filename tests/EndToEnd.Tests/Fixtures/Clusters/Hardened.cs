namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>The checks of the CIS benchmark 1.12 that kubeadm's defaults fail and the hardening Standard passes, on what runs.</summary>
internal static class Hardened
{
    private const string OfNode = """
        mode() { [ "$(stat -Lc %a "$2")" = "$3" ] || echo "$1"; }
        mode 4.1.1 /etc/systemd/system/kubelet.service.d/10-kubeadm.conf 600
        mode 4.1.9 /var/lib/kubelet/config.yaml 600
        grep -A 1 ^kubeReserved: /var/lib/kubelet/config.yaml | grep -q 'memory: [0-9]*Mi' || echo reservation
        [ -e /etc/kubernetes/manifests/etcd.yaml ] || exit 0
        mode 1.1.11 /var/lib/etcd 700
        flag() { pgrep -ax "$(printf %.15s "$2")" | grep -q -e " --$3" || echo "$1"; }
        flag 1.2.5 kube-apiserver kubelet-certificate-authority=
        flag 1.2.15 kube-apiserver profiling=false
        for name in path maxage maxbackup maxsize; do flag "audit-log-$name" kube-apiserver "audit-log-$name="; done
        flag 1.3.2 kube-controller-manager profiling=false
        flag 1.4.1 kube-scheduler profiling=false
        flag encryption kube-apiserver encryption-provider-config=
        """;

    /// <summary>The first node is a master. Its API server must also trust every kubelet.</summary>
    public static async Task AssertAsync(LabHosts lab, params string[] nodes)
    {
        foreach (var node in nodes)
        {
            Assert.Equal($"{node}: ", $"{node}: {await lab.RunAsync(node, OfNode)}");
            Assert.Equal("ok", await lab.RunAsync(nodes[0], $"{Life.Kubectl} get --raw /api/v1/nodes/{node}/proxy/healthz"));
        }
    }
}
