using System.Globalization;

namespace ClusterPanel.Core.Hosts;

/// <summary>Reads a host's facts with one script that changes nothing, as lines <c>key value</c>.</summary>
public static class HostFactsScript
{
    /// <summary>
    /// Commands that the panel's scripts, kubeadm's preflight or the load balancer use, and those that set kernel parameters or install
    /// packages.
    /// </summary>
    public static readonly IReadOnlyList<string> SearchedCommands =
    [
        "apparmor_parser",
        "apt-get",
        "awk",
        "bash",
        "conntrack",
        "cp",
        "crictl",
        "curl",
        "containerd",
        "dnf",
        "docker",
        "dockerd",
        "dpkg",
        "ebtables",
        "ethtool",
        "flock",
        "grubby",
        "ip",
        "iptables",
        "ipvsadm",
        "kubeadm",
        "kubelet",
        "losetup",
        "modprobe",
        "mount",
        "nft",
        "nsenter",
        "openssl",
        "sha256sum",
        "socat",
        "ss",
        "stdbuf",
        "swapoff",
        "systemctl",
        "systemd-run",
        "tar",
        "tc",
        "update-grub",
        "yum",
        "zypper",
    ];

    /// <summary>The processor's features that make up x86-64-v2, as Linux names them.</summary>
    public static readonly IReadOnlyList<string> CpuFlags = ["cx16", "lahf_lm", "pni", "popcnt", "sse4_1", "sse4_2", "ssse3"];

    /// <summary>Kernel modules that every node needs. The panel loads them, now and at every boot.</summary>
    public static readonly IReadOnlyList<string> KernelModules = ["overlay", "br_netfilter", "nf_conntrack"];

    /// <summary>
    /// TCP ports that kubeadm's preflight needs (kubeadm 1.20: 6443, 2379, 2380, 10250, 10257, 10259), and the health endpoints' ports.
    /// Calico listens on 179 and 9099.
    /// </summary>
    public static readonly IReadOnlyList<int> Ports =
    [
        80,
        179,
        443,
        2379,
        2380,
        2381,
        6443,
        9099,
        10248,
        10249,
        10250,
        10254,
        10256,
        10257,
        10259,
    ];

    /// <summary>The leftover that stands for a panel with data in the folder of nodes. Stored facts and plans contain it.</summary>
    public const string InstalledPanel = "/etc/clusterpanel/settings.json";

    /// <summary>Directories whose free space the panel reads.</summary>
    public static readonly IReadOnlyList<string> MeasuredPaths =
    [
        "/var/lib/containerd",
        "/var/lib/docker",
        "/var/lib/kubelet",
        "/var/lib/etcd",
        "/var/lib/clusterpanel",
        "/usr/bin",
        "/etc/kubernetes",
    ];

    /// <summary>Files that an earlier Kubernetes installation leaves behind.</summary>
    public static readonly IReadOnlyList<string> LeftoverPaths =
    [
        "/etc/kubernetes/manifests/kube-apiserver.yaml",
        "/etc/kubernetes/kubelet.conf",
        "/etc/kubernetes/admin.conf",
        "/etc/kubernetes/pki/ca.crt",
        "/var/lib/etcd/member",
        "/var/lib/kubelet/config.yaml",
    ];

    /// <summary>
    /// Files and folders that the panel's steps, kubeadm and kubelet write to or create. <c>/etc/fstab</c> is one more if it turns swap on.
    /// </summary>
    public static readonly IReadOnlyList<string> WrittenPaths =
    [
        "/etc",
        "/etc/cni/net.d",
        "/etc/containerd",
        "/etc/hosts",
        "/etc/kubernetes",
        "/etc/systemd/system",
        "/opt/cni",
        "/opt/cni/bin",
        "/root/.kube",
        "/usr/bin",
        "/usr/bin/crictl",
        "/usr/bin/kubeadm",
        "/usr/bin/kubectl",
        "/usr/bin/kubelet",
        "/usr/libexec/kubernetes",
        "/usr/local/bin",
        "/usr/local/lib/clusterpanel",
        "/usr/local/sbin",
        "/var/lib",
        "/var/lib/clusterpanel",
        "/var/lib/containerd",
        "/var/lib/docker",
        "/var/lib/etcd",
        "/var/lib/kubelet",
        "/var/log",
    ];

    // Far more than any host has. There can be many addresses: on a node that balances Services with IPVS, each Service adds one.
    private const int MaxCpus = 65_536;
    private const long MaxKiB = 1L << 50;
    private const int MaxItems = 1000;
    private const int MaxMtu = int.MaxValue;
    private const int MaxTextLength = 256;
    private const long LastSecond = 253_402_300_799;

    /// <summary>The command that prints the facts.</summary>
    public static HostCommand Command { get; } =
        new(
            HostsMessages.ReadFacts,
            ShellScript.Text(
                "host-facts",
                ("COMMANDS", string.Join(' ', SearchedCommands)),
                ("CPU_FLAGS", string.Join(' ', CpuFlags)),
                ("PORTS", string.Join(' ', Ports)),
                ("LEFTOVERS", string.Join(' ', LeftoverPaths)),
                ("PANEL", InstalledPanel),
                ("MEASURED", string.Join(' ', MeasuredPaths)),
                ("WRITTEN", string.Join(' ', WrittenPaths)),
                ("MODULES", string.Join(' ', KernelModules))
            ),
            TimeSpan.FromSeconds(30)
        );

    /// <summary>Parses the output of <see cref="Command"/>.</summary>
    /// <param name="hostName">Name of the host in the inventory, for errors.</param>
    /// <param name="result">The result of the command.</param>
    /// <param name="startedAt">The panel's time when the script started.</param>
    /// <exception cref="CommandFailedException">The script failed.</exception>
    /// <exception cref="HostAnswerException">A value is impossible.</exception>
    public static HostFacts Parse(string hostName, CommandResult result, DateTimeOffset startedAt)
    {
        var facts = result.Succeeded
            ? HostAnswer.Read(hostName, HostsMessages.Facts, result.Output, output => Parse(HostAnswer.Lines(output), startedAt))
            : null;
        return facts ?? throw new CommandFailedException(hostName, Command.Summary, result.ExitCode, result.LastLines(5));
    }

    // Null if the script stopped early.
    private static HostFacts? Parse(ILookup<string, string> lines, DateTimeOffset startedAt)
    {
        if (!lines.Contains("end"))
        {
            return null;
        }

        string First(string key) => HostAnswer.Text(key, lines[key].FirstOrDefault() ?? "", MaxTextLength);
        IReadOnlyList<string> All(string key) => [.. lines[key].Take(MaxItems).Select(v => HostAnswer.Text(key, v, MaxTextLength))];
        long Number(string key, long max) => HostAnswer.NumberOrZero(key, First(key), max);
        Dictionary<string, long> ByPath(string key, long max, long unit) =>
            All(key)
                .Select(v => v.Split(' '))
                .Where(p => p.Length == 2)
                .DistinctBy(p => p[0])
                .ToDictionary(p => p[0], p => HostAnswer.NumberOrZero(key, p[1], max) / unit);
        return new HostFacts
        {
            HostName = First("hostname"),
            OperatingSystem = First("os").Trim('"'),
            Kernel = First("kernel"),
            Architecture = First("machine") switch
            {
                "x86_64" => "amd64",
                "aarch64" => "arm64",
                var other => other,
            },
            Cpus = (int)Number("cpus", MaxCpus),
            MissingCpuFlags = All("missing-cpu-flag"),
            MemoryMiB = Number("memory", MaxKiB) / 1024,
            FreeMiB = ByPath("free", MaxKiB, 1024),
            SizeMiB = ByPath("size", MaxKiB, 1024),
            FreeInodes = ByPath("inodes", 100, 1),
            MachineId = First("machine-id"),
            BootId = First("boot-id"),
            CgroupVersion = First("cgroup") == "cgroup2fs" ? 2 : 1,
            SystemdVersion = (int)Number("systemd", short.MaxValue),
            Addresses = All("address"),
            Mtu = All("mtu")
                .Select(v => v.Split(' '))
                .Where(p => p.Length == 2)
                .DistinctBy(p => p[0])
                .ToDictionary(p => p[0], p => (int)HostAnswer.NumberOrZero("mtu", p[1], MaxMtu)),
            DefaultInterface = First("default-interface"),
            // Parsed as decimal, because it has neither infinity nor NaN.
            ClockOffsetSeconds = decimal.TryParse(
                First("time"),
                NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out var clock
            )
                ? clock <= LastSecond
                    ? (double)clock - startedAt.ToUnixTimeMilliseconds() / 1000.0
                    : throw new MalformedException(HostsMessages.TimeTooLate)
                : 0,
            Swap = All("swap"),
            Commands = All("command"),
            Runtimes =
            [
                .. All("runtime")
                    .Select(v => v.Split(' ', 3))
                    .Where(p => p.Length == 3 && SearchedCommands.Contains(p[0]))
                    .Select(p => new InstalledRuntime(p[0], p[1], p[2])),
            ],
            ListeningPorts = [.. All("port").Select(p => (int)HostAnswer.Number("port", p, 1, ushort.MaxValue)).Distinct().Order()],
            Leftovers = All("leftover"),
            ImmutablePaths = [.. All("immutable").Distinct()],
            ReadOnlyMounts = [.. All("read-only").Distinct()],
            DanglingLinks = [.. All("dangling").Distinct()],
            MissingModules = All("missing-module"),
            HasIpvs = First("ipvs") == "yes",
            HasNftables = First("nftables") == "yes",
            CloudInitManagesHosts = First("manage-etc-hosts") == "yes",
            Guards = [.. All("guard").Where(HostGuards.IsOne)],
            Fixes = All("fix"),
            Owner = First("owner") is { Length: > 0 } owner ? owner : null,
        };
    }
}
