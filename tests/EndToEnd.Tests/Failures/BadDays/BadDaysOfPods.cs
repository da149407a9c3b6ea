using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The failures that only pods notice: all Nodes stay Ready.</summary>
internal static class BadDaysOfPods
{
    private const string Kubectl = Life.Kubectl;
    private const string Leases = "/var/lib/cni/networks/hostgw";
    private const string Reject =
        "INPUT -i eth0 -p tcp --dport 10250 -m conntrack --ctstate NEW -j REJECT --reject-with icmp-host-prohibited";
    private const string Drop = "POSTROUTING -t mangle -o eth0 -d 100.64.0.0/10 -j DROP";
    private const string RestartDns = "crictl pods -q --state Ready --label k8s-app=kube-dns | xargs -r crictl rmp -f";

    private const string NewPodRuns = $"{Kubectl} wait --for=condition=Ready pod/new --timeout=100s; {Kubectl} delete pod new --now";

    /// <summary>Pods whose owner has broken them. They raise no alarm. They end by themselves, because each attempt costs CPU.</summary>
    public const string BrokenPods = """
        apiVersion: v1
        kind: List
        items: [
          {apiVersion: v1, kind: Pod, metadata: {name: tiny}, spec: {nodeName: h1, activeDeadlineSeconds: 180,
            containers: [{name: main, image: "lab.local/hostgw:1.0", resources: {limits: {memory: 128m}}}]}},
          {apiVersion: v1, kind: Pod, metadata: {name: odd}, spec: {nodeName: h1, activeDeadlineSeconds: 180,
            securityContext: {sysctls: [{name: net.ipv4.ip_local_port_range, value: none}]},
            containers: [{name: main, image: "lab.local/hostgw:1.0"}]}},
          {apiVersion: v1, kind: Pod, metadata: {name: absent}, spec: {nodeName: h1, activeDeadlineSeconds: 180,
            containers: [{name: main, image: "lab.local/absent:1", imagePullPolicy: Never}]}}]
        """;

    public static IReadOnlyList<BadDay> All =>
        [
            new("flannel-io/flannel#1067", "h5", $"iptables -w -I {Drop}", "^Pod traffic of h5 is lost .* firewalls", "Repair")
            {
                RepairSays = "no answer from the cluster's DNS",
                ByHand = $"iptables -w -D {Drop}",
            },
            new("kubernetes/kubeadm#1520", "h4", $"iptables -w -I {Reject}", "pods on h4: .* port 10250.*no route to host", "Diagnose")
            {
                RepairSays = "port 10250",
                ByHand = $"iptables -w -D {Reject}",
            },
            new(
                "cloudnativelabs/kube-router#383",
                "h1",
                $"""
                {NewPod("old", "h1")}; {Kubectl} wait --for=condition=Ready pod/old --timeout=100s
                net=$(sed -n 's|.*"subnet": "\([0-9.]*\)\.0/24".*|\1|p' /etc/cni/net.d/10-hostgw.conflist)
                for n in $(seq 2 254); do [ -e {Leases}/$net.$n ] || printf 'dead%060x\r\neth0' $n > {Leases}/$net.$n; done
                {NewPod("new", "h1")}
                """,
                "^No new pod starts on h1.*no IP addresses available",
                "Repair"
            )
            {
                Afterwards = $"test -e {Leases}/$({Kubectl} get pod old -o jsonpath={{.status.podIP}}); {NewPodRuns}",
            },
            new(
                "a CNI plugin that is gone",
                "h2",
                $"mv /opt/cni/bin/host-local /root/; {NewPod("new", "h2")}",
                "^No new pod starts on h2.*host-local",
                "Repair"
            )
            {
                ByHand = "mv /root/host-local /opt/cni/bin/",
                Afterwards = NewPodRuns,
            },
            new(
                "kubernetes/kubernetes#117293",
                "h3",
                "containerd config default > /root/default; cat /root/default > /etc/containerd/config.toml; systemctl restart containerd",
                "^Master h3: .* sandbox image .*/pause:",
                "Repair"
            )
            {
                Afterwards = $"{NewPod("new", "h3")}; {NewPodRuns}",
            },
            new(
                "kubernetes-sigs/kubespray#3979",
                "h1 h2 h3 h4 h5",
                $"cp /etc/resolv.conf /root/; echo nameserver 127.0.0.1 > /etc/resolv.conf; {RestartDns}",
                "coredns.* exits with .*Loop.* /etc/resolv.conf on h. has the loopback address 127.0.0.1",
                "Diagnose"
            )
            {
                ByHand =
                    "cat /root/resolv.conf > /etc/resolv.conf; "
                    + $"[ $(hostname) != h1 ] || {Kubectl} -n kube-system delete pods -l {ClusterUse.Dns}",
            },
        ];

    private static string NewPod(string name, string node) =>
        $"{Kubectl} run {name} --image={ClusterUse.LabImage} "
        + $$$"""--overrides='{"spec":{"nodeName":"{{{node}}}"}}' --command -- sleep 9999""";
}
