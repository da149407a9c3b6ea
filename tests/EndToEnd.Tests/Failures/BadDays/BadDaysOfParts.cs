using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>
/// Failures of the parts that the panel tests, on a cluster with the wizard's defaults and the gateway. Those of a round happen together,
/// and are healed in this order.
/// </summary>
internal static class BadDaysOfParts
{
    public const string Kubectl = Life.Kubectl;
    public const string Keys = "/etc/kubernetes/clusterpanel/encrypt-secrets.yaml";

    /// <summary>The path to a node's pods has a smaller MTU than they do.</summary>
    public static readonly string[] LargePackets =
    [
        "PREROUTING -t mangle -i eth0 -d 100.64.0.0/10 -m length --length 1401: -j DROP",
        "POSTROUTING -t mangle -o eth0 -s 100.64.0.0/10 -m length --length 1401: -j DROP",
    ];

    /// <summary>The lab's pod network enforces no policy, so this rule does what Calico makes of <see cref="DnsPolicy"/>.</summary>
    public const string DnsOnlyForPods =
        "FORWARD -t mangle ! -s 100.64.0.0/10 -d 100.64.0.0/10 -p tcp -m multiport --dports 53,8080 -j DROP";

    public const string DnsPolicy = """
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: dns-from-pods, namespace: kube-system}
        spec: {podSelector: {matchLabels: {k8s-app: kube-dns}}, ingress: [{from: [{namespaceSelector: {}}]}]}
        """;

    private const string WebPorts = "INPUT -i eth0 -p tcp -m multiport --dports 80,443 -j DROP";
    private const string ApiAtFloatingIp = "INPUT -i eth0 -d $(sed -n s/^ADDRESS=//p /etc/clusterpanel/floating-ip.conf) -p tcp -j DROP";
    private const string StopApiServer = "crictl stop $(crictl ps -q --name '^kube-apiserver$')";

    public static IReadOnlyList<BadDay[]> Rounds => [FromReports, OfPrograms, OfFilesAndRules];

    public static BadDay EtcdStalls { get; } =
        new(
            "kubernetes/kubernetes#88111",
            "h2",
            """
            systemd-run --unit stalls -p 'ExecStopPost=/usr/bin/pkill -CONT -x etcd' \
              sh -c 'while pkill -STOP -x etcd; do sleep 8; pkill -CONT -x etcd; sleep 17; done'
            """,
            "^etcd on master h2 is slow or unsteady",
            "Diagnose"
        )
        {
            ByHand = "systemctl stop stalls",
        };

    private static BadDay[] FromReports =>
        [
            new("kubernetes/kubernetes#68434", "h5", "pkill -STOP -x containerd", "h5.* containerd runs, but does not respond", "Repair"),
            new(
                "kontena/pharos-cluster#260",
                "h3",
                $"""
                {Kubectl} create secret generic canary --from-literal word=made-up
                sed -i "s|secret: \"[^\"]*\"|secret: \"$(head -c 32 /dev/urandom | base64)\"|" {Keys}; cp {Keys} /root/other; {StopApiServer}
                """,
                $"h3.* cannot decrypt Secrets with the keys in {Keys}",
                "Repair"
            )
            {
                Afterwards = $"{Kubectl} get secret canary; cmp /root/other /etc/kubernetes/encrypt-secrets.yaml.before-repair-*",
            },
            new(
                "containerd/containerd#9793",
                "h2",
                "ctr -n k8s.io images ls -q | grep -e /pause: -e /traefik: | xargs ctr -n k8s.io images rm",
                "^Master h2: Images .* are gone.*/pause:.*/traefik:",
                "Repair"
            )
            {
                Afterwards = "ctr -n k8s.io images ls -q | grep /traefik:",
            },
            new(
                "kubernetes/kubernetes#18802",
                "h4",
                $"iptables -w -I {WebPorts}",
                "^Worker h4: It holds the gateway IP .* ports: 80, 443",
                "Repair"
            )
            {
                RepairSays = "ports: 80, 443",
                ByHand = $"iptables -w -D {WebPorts}",
            },
            new(
                "traefik/traefik#5387",
                "h1",
                $"{Kubectl} delete clusterrolebinding clusterpanel-traefik",
                "^The gateway traefik cannot read its routes",
                "Repair"
            ),
        ];

    private static BadDay[] OfPrograms =>
        [
            new("a kubelet that hangs", "h4", "pkill -STOP -x kubelet", "h4.* kubelet runs, but fails", "Repair"),
            new(
                "a load balancer that hangs",
                "h5",
                "systemctl kill -s STOP clusterpanel-apilb",
                "load balancer.* h5|h5.* load balancer",
                "Repair"
            ),
            new("a scheduler that hangs", "h1", "pkill -STOP kube-scheduler", "^Master h1: kube-scheduler runs, but fails", "Repair"),
            new("a deleted key", "h2", "mv /etc/kubernetes/pki/sa.key /root", "^Master h2: .*/sa.key is missing", "Repair")
            {
                Afterwards = "cmp /root/sa.key /etc/kubernetes/pki/sa.key",
            },
            new(
                "a keepalived that hangs",
                "h3",
                "systemctl restart clusterpanel-floating-ip; sleep 5; systemctl kill -s STOP clusterpanel-floating-ip",
                "^Master h3: keepalived hangs",
                "Repair"
            ),
        ];

    private static BadDay[] OfFilesAndRules =>
        [
            new("a kube-proxy that hangs", "h4", "pkill -STOP kube-proxy", "^Worker h4: kube-proxy runs, but fails", "Repair"),
            new(
                "a read-only disk",
                "h5",
                "mount --rbind /var/lib/kubelet /var/lib/kubelet; mount -o remount,bind,ro /var/lib/kubelet",
                "^Worker h5: The disk of /var/lib/kubelet is read-only",
                "Diagnose"
            )
            {
                ByHand = "umount -l /var/lib/kubelet",
            },
            new(
                "a floating IP behind a firewall",
                "h1 h2 h3",
                $"iptables -w -I {ApiAtFloatingIp}",
                "It holds the floating IP .* ports: 6443",
                "Repair"
            )
            {
                ByHand = $"iptables -w -D {ApiAtFloatingIp}",
            },
            new(
                "a deleted IngressClass",
                "h1",
                $"{Kubectl} delete ingressclass traefik",
                "^The add-on traefik lacks its IngressClass traefik",
                "Repair"
            ),
        ];
}
