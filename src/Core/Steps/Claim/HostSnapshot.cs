using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.LoadBalancing;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// The record of a host's state before the panel's first change, so that everything can be undone exactly. It is in
/// <c>/var/lib/clusterpanel/before</c> on the host: copies of files (<c>files</c>, listed in <c>kept</c>, and in <c>copied</c> if they
/// existed), checksums of what the panel wrote (<c>sums</c>),
/// folders that did not exist (<c>made</c>), a listing of the folders that Kubernetes fills (<c>trees</c>), and settings
/// (<c>state</c>, <c>sysctl</c>, <c>modules</c>, <c>units</c>).
/// </summary>
internal static class HostSnapshot
{
    /// <summary>Path of the record on the host.</summary>
    public const string Directory = HostDirectories.Root + "/before";

    public static readonly ReadCommand<RecordState> State = new("record", HostAnswer.Word<RecordState>);
    public static readonly ChangeCommand Restore = new("restore-record");
    private static readonly ReadCommand Pack = new("read-record");
    private static readonly ReadCommand<string> MachineId = new("machine", id =>
        id.Length <= 64 && id.All(c => char.IsAsciiLetterOrDigit(c) || c == '-') ? id : ""
    );

    /// <summary>
    /// Folders that kubeadm, kubelet, etcd, pod networks and the panel fill. Cleaning deletes only the paths in them that it knows.
    /// Sources: the list of kubeadm reset, kubelet's --root-dir, the defaults of the CNI specification, and the manifests of calico and
    /// flannel.
    /// </summary>
    public static IReadOnlyList<string> Trees { get; } =
    [
        "/etc/kubernetes",
        "/etc/cni",
        "/opt/cni",
        "/var/lib/etcd",
        "/var/lib/kubelet",
        "/var/lib/cni",
        "/var/lib/calico",
        "/var/lib/cilium",
        "/var/log/pods",
        "/var/log/containers",
        "/var/log/calico",
        "/run/kubernetes",
        "/run/dockershim.sock",
        "/var/lib/dockershim",
        "/run/calico",
        "/run/flannel",
        "/run/cilium",
        "/usr/libexec/kubernetes",
        "/etc/clusterpanel",
        "/usr/local/lib/clusterpanel",
        "/run/clusterpanel-apilb",
        "/root/.kube/cache",
        "/root/.kube/http-cache",
    ];

    /// <summary>
    /// Folders in <see cref="Trees"/> that owners often link to those of their distribution, such as <c>/usr/lib/cni</c>. A listing does
    /// not follow links, so the record lists them separately if they are links.
    /// </summary>
    public static IReadOnlyList<string> LinkedTrees { get; } = ["/etc/cni/net.d", "/opt/cni/bin"];

    /// <summary>Folders of the container runtimes. They are the panel's only if it has installed the runtime.</summary>
    private static readonly string[] RuntimeTrees = [.. ContainerRuntimes.All.SelectMany(r => r.Trees).Distinct()];

    // Units that the panel replaces or disables.
    private static readonly string[] Units = ["kubelet", .. ContainerRuntimes.All.Select(r => r.Unit)];

    /// <summary>Folders that kubelet creates for static pods to mount, and kubectl for its cache. Removed only while empty.</summary>
    private static readonly string[] EmptyFolders =
    [
        "/etc/ca-certificates",
        "/etc/pki",
        "/root/.kube",
        "/usr/share/ca-certificates",
        "/usr/local/share/ca-certificates",
    ];

    /// <summary>Settings that the panel, kubelet (pkg/kubelet/cm), kube-proxy (conntrack and IPVS) or containers change.</summary>
    private static readonly string[] Sysctls =
    [
        "net.ipv4.ip_forward",
        "net.ipv4.conf.all.accept_redirects",
        "net.ipv4.conf.all.rp_filter",
        "net.bridge.bridge-nf-call-iptables",
        "net.bridge.bridge-nf-call-ip6tables",
        "fs.may_detach_mounts",
        "vm.overcommit_memory",
        "vm.panic_on_oom",
        "kernel.panic",
        "kernel.panic_on_oops",
        "kernel.keys.root_maxkeys",
        "kernel.keys.root_maxbytes",
        "net.netfilter.nf_conntrack_max",
        "net.netfilter.nf_conntrack_tcp_timeout_established",
        "net.netfilter.nf_conntrack_tcp_timeout_close_wait",
        "net.netfilter.nf_conntrack_tcp_timeout_syn_sent",
        "net.ipv4.conf.all.route_localnet",
        "net.ipv4.conf.all.arp_ignore",
        "net.ipv4.conf.all.arp_announce",
        "net.ipv6.conf.all.forwarding",
        "net.ipv4.vs.conntrack",
        "net.ipv4.vs.conn_reuse_mode",
        "net.ipv4.vs.expire_nodest_conn",
        "net.ipv4.vs.expire_quiescent_template",
        "net.ipv4.vs.sloppy_tcp",
    ];

    // Other files and folders that steps write.
    private static readonly string[] Written =
    [
        "/etc/systemd/system/kubelet.service",
        "/etc/systemd/system/kubelet.service.d",
        "/etc/systemd/system/containerd.service",
        "/etc/systemd/system/docker.service",
        .. ContainerRuntimes.All.Select(r => $"/etc/systemd/system/{r.Unit}.service.d/clusterpanel-proxy.conf"),
        .. ContainerRuntimes.All.Select(r => $"/etc/systemd/system/{r.Unit}.service.d/clusterpanel-proxy.env"),
        "/etc/systemd/system/clusterpanel-data.service",
        "/etc/ld.so.conf.d/clusterpanel.conf",
        $"/etc/systemd/system/{ApiLoadBalancer.Unit}",
        .. SharedIp.All.Select(ip => $"/etc/systemd/system/{ip.Unit}"),
        $"/etc/systemd/system/{HostsFile.Unit}",
        $"/etc/systemd/system/{HostsFile.PathUnit}",
        "/etc/crictl.yaml",
        "/etc/bash_completion.d/kubectl",
        "/root/.kube/config",
        "/etc/cloud/cloud.cfg.d/99-clusterpanel.cfg",
        "/etc/modules-load.d/clusterpanel.conf",
        "/etc/sysctl.d/zz-clusterpanel.conf",
        "/etc/sysctl.d/99-clusterpanel.conf",
        "/etc/sysctl.d/99-clusterpanel-firewall.conf",
        "/etc/NetworkManager/conf.d/zz-clusterpanel.conf",
        "/etc/firewalld/services/clusterpanel.xml",
        "/etc/firewalld/services/clusterpanel-members.xml",
        "/etc/firewalld/ipsets/clusterpanel.xml",
        "/etc/firewalld/zones/clusterpanel.xml",
        "/etc/firewalld/policies/clusterpanel-deny.xml",
        "/etc/firewalld/policies/clusterpanel-in.xml",
        "/etc/firewalld/policies/clusterpanel-pods.xml",
    ];

    // Folders for programs. Their names differ between packages.
    private static readonly string[] Programs = ["/usr/bin", "/usr/local/bin", "/usr/local/sbin"];

    private static readonly string[] UnitFolders = ["/lib/systemd/system", "/usr/lib/systemd/system"];

    /// <summary>The lists in a record that control the restoration, each with a check of its lines.</summary>
    public static IReadOnlyList<(string List, Func<string, bool> IsOurs)> Lists { get; } =
    [
        ("kept", IsKept),
        ("copied", IsKept),
        ("made", d => EmptyFolders.Contains(d) || IsKept(d) || HoldsKept(d)),
        ("modes", l => l.Split(' ', 3) is [_, _, var tree] && Trees.Concat(LinkedTrees).Concat(RuntimeTrees).Contains(tree)),
        ("sysctl", l => Sysctls.Contains(l.Split(" = ")[0])),
        ("units", Units.Contains),
        ("guards", HostGuards.IsOne),
        ("masked-swap", u => u.EndsWith(".swap", StringComparison.Ordinal)),
    ];

    /// <summary>True for a file that the panel or a cluster can have changed, and that is therefore restored.</summary>
    public static bool IsKept(string path) =>
        !path.Split('/').Contains("..")
        && (
            Trees.Concat(RuntimeTrees).Concat(Written).Any(k => IsIn(path, k))
            || Programs.Contains(path[..Math.Max(0, path.LastIndexOf('/'))])
        );

    /// <summary>True for a folder that contains such files or folders.</summary>
    public static bool HoldsKept(string path) => Trees.Concat(RuntimeTrees).Concat(Written).Concat(Programs).Any(k => IsIn(k, path));

    /// <summary>True for a valid target of a restored link.</summary>
    public static bool MayLeadTo(string path) => path == "/dev/null" || IsKept(path) || UnitFolders.Any(u => IsIn(path, u));

    private static bool IsIn(string path, string folder) => path == folder || path.StartsWith(folder + "/", StringComparison.Ordinal);

    /// <summary>A script that creates the record once.</summary>
    public static string Make { get; } =
        ShellScript.Text(
            "record-host",
            ("SYSCTLS", string.Join(' ', Sysctls)),
            ("UNITS", string.Join(' ', Units)),
            ("TREES", string.Join(' ', Trees)),
            (
                "RUNTIME_TREES",
                string.Join(
                    '\n',
                    ContainerRuntimes.All.Select(r =>
                        ShellScript.Text("runtime-trees", ("PROGRAM", r.Program), ("TREES", string.Join(' ', r.Trees)))
                    )
                )
            ),
            ("LINKED_TREES", string.Join(' ', LinkedTrees)),
            ("EMPTY_FOLDERS", string.Join(' ', EmptyFolders))
        );

    /// <summary>Makes the record of a host that another tool has made a node.</summary>
    public static string MakeOfNode { get; } = ShellScript.Text("record-node", ("SYSCTLS", string.Join(' ', Sysctls)));

    /// <summary>
    /// Prints the record as an archive for the panel's database. Contains the copies of files except programs, and the marks
    /// of what the panel has installed.
    /// </summary>
    public static PlannedCommand PlanSave(Message sentence) => Pack.Plan(sentence, ShellScript.Text("pack-record"));

    /// <summary>The commands that replace a lost record by the panel's copy, unless a new machine ID shows a reinstallation.</summary>
    public static PlannedCommand[] PlanRestore =>
        [
            MachineId.Plan(HostStepMessages.ReadMachineId, ShellScript.Text("machine-id")),
            State.Plan(HostStepMessages.CheckRecord, ShellScript.Text("record-state")),
            Restore.Plan(HostStepMessages.RestoreRecord, ShellScript.Text("restore-record"), input: HostStepMessages.RecordInput),
        ];

    /// <summary>
    /// The panel's copy. Null if it has none for this machine ID, because the host was reinstalled or does not report its ID.
    /// </summary>
    public static async Task<byte[]?> OpenAsync(StepContext context)
    {
        var machine = await context.ReadAsync(MachineId);
        if (machine.Length == 0 || await context.Snapshot.OpenAsync(machine) is not { } stored)
        {
            return null;
        }

        try
        {
            // Earlier versions stored the host's archive without checking it.
            return SnapshotArchive.Read(stored).Pack();
        }
        catch (InvalidDataException e)
        {
            await context.SayAsync(HostStepMessages.PanelRecordUnusable(e.Reason));
            return null;
        }
    }

    /// <summary>Stores the output of <see cref="Pack"/>. If the machine ID already has a record, only adds what is new.</summary>
    /// <exception cref="CommandFailedException">The record is invalid or too large.</exception>
    public static async Task SaveAsync(StepContext context)
    {
        var machine = await context.ReadAsync(MachineId);
        var archive = await context.FetchAsync(Pack);
        var stored = await context.Snapshot.OpenAsync(machine);
        if (stored is not null && machine.Length == 0)
        {
            return;
        }

        try
        {
            var record = SnapshotArchive.Read(archive.RawOutput);
            if (stored is not null)
            {
                var first = SnapshotArchive.Read(stored);
                first.Add(record);
                record = first;
            }

            await context.Snapshot.SaveAsync(machine, record.Pack());
        }
        catch (InvalidDataException e)
        {
            throw context.Failure(HostStepMessages.StoreRecord, HostStepMessages.RecordRejected(e.Reason), FailureKind.Configuration);
        }
    }
}
