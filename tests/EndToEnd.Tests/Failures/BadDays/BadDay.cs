using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A failure from a public report, and what the panel must make of it. h1 to h3 are masters, h4 and h5 workers.</summary>
/// <param name="Report">The issue on GitHub, or a name.</param>
/// <param name="Hosts">Where the script runs.</param>
/// <param name="Plant">The script.</param>
/// <param name="Finding">A pattern for the first finding.</param>
/// <param name="Remedy">Its button.</param>
internal sealed record BadDay(string Report, string Hosts, string Plant, string Finding, string Remedy)
{
    private const string Kubectl = Life.Kubectl;
    private const string Manifests = "/etc/kubernetes/manifests";

    /// <summary>What the owner does where no button can help.</summary>
    public string? ByHand { get; init; }

    /// <summary>A script that must succeed on the same hosts afterwards.</summary>
    public string Afterwards { get; init; } = ":";

    /// <summary>What a repair must fail with, if it cannot help.</summary>
    public string? RepairSays { get; init; }

    public static string Expire =>
        File.ReadAllText(Path.Combine(Repository.Root, "tests/EndToEnd.Tests/Failures/BadDays/expire-certificates.sh"));

    public static IReadOnlyList<BadDay> All =>
        [
            .. BadDaysOfPods.All,
            WithoutNames("rancher/rancher#16151", "h3"),
            WithoutNames("kubesphere/kubesphere#6118", "h1 h2 h3"),
            new(
                "kubernetes-sigs/kubespray#747",
                "h4",
                "echo 'net.ipv4.ip_forward = 0' >> /etc/sysctl.conf; sysctl -qw net.ipv4.ip_forward=0",
                "^Worker h4: net.ipv4.ip_forward is not 1.* /etc/sysctl.",
                "Repair"
            )
            {
                Afterwards = "sed -i '/ip_forward = 0/d' /etc/sysctl.conf",
            },
            new(
                "containerd/containerd#4581",
                "h5",
                """echo 'disabled_plugins = ["cri"]' > /etc/containerd/config.toml; systemctl restart containerd || :""",
                "h5.* disables containerd's CRI",
                "Repair"
            )
            {
                Afterwards = "grep -q cri /etc/containerd-before-repair-*.toml",
            },
            new(
                "kubernetes/kubernetes#88574",
                "h2",
                $"""
                {Kubectl} label node h2 rack=7; {Kubectl} taint node h2 own=yes:PreferNoSchedule; echo own > /etc/kubernetes/pki/notes.txt
                systemctl stop kubelet; crictl stop $(crictl ps -q --name '^etcd$')
                dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=4096 count=2 conv=notrunc; systemctl start kubelet
                """,
                "^etcd does not work on master h2. etcd exits with .*One more failure",
                "Rebuild"
            )
            {
                Afterwards = $"""
                    grep -q own /etc/kubernetes/pki/notes.txt; test -s /var/lib/etcd-before-rebuild-*/member/snap/db
                    {Kubectl} get node -l rack=7 -o yaml | grep PreferNoSchedule
                    """,
            },
            new(
                "kubernetes-sigs/kubespray#6402",
                "h1 h2 h3",
                $"""
                for c in kube-scheduler kube-controller-manager; do
                  sed "s/^\( *\)- $c$/&\n\1- --port=10251/" {Manifests}/$c.yaml > /root/new; mv /root/new {Manifests}/$c.yaml
                done
                """,
                "^Master h1: kube-controller-manager exits with .*unknown flag: --port.* by hand",
                "RevertEdits"
            ),
            // A node that an earlier version of the panel has joined lacks the flag.
            new(
                "labring/sealos#1621",
                "h4",
                """
                sed -i 's/--hostname-override=h4 *//' /var/lib/kubelet/kubeadm-flags.env; hostname h4.novalocal
                printf '127.0.1.1 h4.novalocal h4\n127.0.0.1 localhost\n' > /etc/hosts; systemctl restart kubelet
                """,
                "h4.* hostname has changed to h4.novalocal",
                "Repair"
            ),
            new(
                "kubernetes/kubeadm#2054",
                "h3",
                $"bash -s kubelet <<'SCRIPT'\n{Expire}SCRIPT\nsleep 2; systemctl restart kubelet",
                "^h3: the certificate in /var/lib/kubelet/pki/kubelet-client-current.pem expired",
                "RenewCertificates"
            ),
            new("kubernetes/kubernetes#40182", "h5", "iptables -w -P FORWARD DROP", "^Worker h5: The FORWARD chain", "Repair"),
            new(
                "a firewall that is turned on later",
                "h4",
                "ufw allow 22/tcp; ufw --force enable",
                "^Worker h4: The firewall ufw",
                "Repair"
            )
            {
                Afterwards = "iptables -w -S | grep 10250; ufw disable",
            },
            new(
                "kubernetes/kubernetes#94314",
                "h4",
                "echo '{' > /var/lib/kubelet/config.yaml; systemctl restart kubelet",
                "h4.* kubelet exits with .*config",
                "Rebuild"
            )
            {
                RepairSays = "rebuild the node",
            },
            new(
                "openshift/openshift-ansible#7967",
                "h5",
                // Unlike Flannel's and Calico's, the lab's pod would write the file again.
                "pkill -STOP -f '[h]ostgw'; rm -f /etc/cni/net.d/*; systemctl restart containerd",
                "^Worker h5 is not Ready. The pod network has no configuration",
                "Repair"
            ),
            new(
                "kubernetes/kubernetes#75788",
                "h1",
                $$$"""
                echo '{"apiVersion":"apiregistration.k8s.io/v1","kind":"APIService","metadata":{"name":"v1beta1.metrics.k8s.io"},"spec":{
                  "group":"metrics.k8s.io","version":"v1beta1","groupPriorityMinimum":100,"versionPriority":100,
                  "service":{"name":"gone","namespace":"default"} }}' | {{{Kubectl}}} create -f -
                """,
                "^The registered API v1beta1.metrics.k8s.io does not answer.*gone",
                "Diagnose"
            )
            {
                ByHand = $"{Kubectl} delete apiservice v1beta1.metrics.k8s.io",
            },
            new(
                "kubernetes/kubernetes#118357",
                "h1",
                $$$"""
                echo '{"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingWebhookConfiguration","metadata":{"name":"gone"},
                  "webhooks":[{"name":"gone.example.com","admissionReviewVersions":["v1"],"sideEffects":"None",
                  "clientConfig":{"service":{"name":"gone","namespace":"default"} },
                  "rules":[{"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["pods"]}]}]}' | {{{Kubectl}}} create -f -
                """,
                "^The API server cannot admit a new pod.*gone.example.com",
                "Diagnose"
            )
            {
                ByHand = $"{Kubectl} delete validatingwebhookconfiguration gone",
            },
            new(
                "kelseyhightower/kubernetes-the-hard-way#254",
                "h1",
                $"{Kubectl} -n kube-system set selector service kube-dns k8s-app=other",
                "no name resolves through its Service",
                "Repair"
            )
            {
                ByHand = $"{Kubectl} -n kube-system set selector service kube-dns k8s-app=kube-dns",
            },
        ];

    /// <summary>Lets all certificates on the first hosts expire.</summary>
    public static async Task ExpireAllAsync(LabHosts lab, int nodes)
    {
        var key = await lab.RunAsync("h1", "cat /etc/kubernetes/pki/ca.key");
        foreach (var host in Enumerable.Range(1, nodes).Select(n => $"h{n}"))
        {
            await lab.RunAsync(host, "cat > /root/ca.key", key);
            await lab.RunAsync(host, "bash -s", Expire);
        }
    }

    // To add a name, somebody makes the certificate anew with bare kubeadm.
    private static BadDay WithoutNames(string report, string masters) =>
        new(
            report,
            masters,
            $"""
            rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key
            kubeadm init phase certs apiserver --kubernetes-version $(kubeadm version -o short) \
              --apiserver-cert-extra-sans public.lab.test \
              --apiserver-advertise-address $(sed -n 's/.*--advertise-address=//p' {Manifests}/kube-apiserver.yaml)
            crictl stop $(crictl ps -q --name '^kube-apiserver$')
            """,
            $"^{masters[..2]}: the certificate in .*/apiserver.crt is not valid for apiserver.cluster.local",
            "RenewCertificates"
        )
        {
            Afterwards = $"{Kubectl} get nodes; openssl x509 -in /etc/kubernetes/pki/apiserver.crt -text | grep public.lab.test",
        };
}
