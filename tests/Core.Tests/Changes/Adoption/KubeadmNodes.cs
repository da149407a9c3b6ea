using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>The real scripts read folders with the files that kubeadm writes: master h1 and worker h2. No API server responds.</summary>
internal sealed class KubeadmNodes : IDisposable
{
    public const string ApiServer = "etc/kubernetes/manifests/kube-apiserver.yaml";
    public const string Etcd = "etc/kubernetes/manifests/etcd.yaml";
    public const string KubeletFlags = "var/lib/kubelet/kubeadm-flags.env";

    private static readonly CertificateAndKey Authority = CertificateAuthority.Create("kubernetes", Samples.Now, 10, Samples.Keys);

    private readonly Dictionary<string, Sandbox> _nodes = new() { ["h1"] = new(), ["h2"] = new() };

    public KubeadmNodes()
    {
        WriteNode("h1", Authority);
        WriteNode("h2", Authority);
        WriteMaster(_nodes["h1"]);
    }

    public Sandbox this[string name] => _nodes[name];

    public void Serve(FakeSessions sessions) =>
        sessions.Respond = async (host, command, _) =>
            FakeSessions.Ok(_nodes[host.Name].Globalize((await _nodes[host.Name].RunAsync(command.Script)).Output));

    public void Dispose() => _nodes.Values.ToList().ForEach(n => n.Dispose());

    public void WriteNode(string name, CertificateAndKey authority)
    {
        var folder = _nodes[name].Folder;
        using var ca = CertificateAuthority.Open(authority);
        var client = ca.Issue(new($"system:node:node-{name}", "system:nodes", CertificateUsage.Client, []), Samples.Now, 1, Samples.Keys);
        folder.Write("etc/kubernetes/kubelet.conf", "");
        folder.Write("etc/kubernetes/pki/ca.crt", ca.Certificate);
        folder.Write("var/lib/kubelet/pki/kubelet-client-current.pem", client.Certificate);
        folder.Write("var/lib/kubelet/config.yaml", "clusterDomain: shop.local\n");
        folder.Write(KubeletFlags, "KUBELET_KUBEADM_ARGS=\"--v=2\"\n");
        folder.Program("systemctl", "[ $1 = cat ] && echo 'Environment=\"KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml\"'");
    }

    private static void WriteMaster(Sandbox master)
    {
        using var ca = CertificateAuthority.Open(Authority);
        var client = ca.Issue(new("kubernetes-admin", "system:masters", CertificateUsage.Client, []), Samples.Now, 1, Samples.Keys);
        master.Folder.Write(
            "etc/kubernetes/admin.conf",
            KubeconfigText.Of(new("admin.conf", "kubernetes-admin", null, "https://10.0.0.11:6443"), ca.Certificate, client)
        );
        master.Folder.Write(
            ApiServer,
            """
                - --advertise-address=10.0.0.11
                - --client-ca-file=/etc/kubernetes/pki/ca.crt
                - --secure-port=6443
                - --service-cluster-ip-range=10.96.0.0/12
                image: registry.example.org:5000/kube-apiserver:v1.33.4
            """
        );
        master.Folder.Write(Etcd, $"    - --data-dir=/var/lib/etcd\n      path: {master.Localize("/var/lib/etcd")}\n");
        foreach (var key in (string[])["ca", "sa", "front-proxy-ca", "etcd/ca"])
        {
            master.Folder.Write($"etc/kubernetes/pki/{key}.key", "key");
        }

        // As in protobuf, a byte with its length precedes each address. That of the second is a line feed.
        master.Folder.Write("var/lib/etcd/member/snap/db", "\0\nInternalIP\u0012\t10.0.0.12*\0\nInternalIP\u0012\n10.0.0.100*\0");
        master.Folder.Program("kubectl", "exit 1");
        master.Folder.Program("curl", "exit 1");
    }
}
