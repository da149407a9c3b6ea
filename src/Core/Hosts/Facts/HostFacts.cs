namespace ClusterPanel.Core.Hosts;

/// <summary>Facts of a host, read by <see cref="HostFactsScript"/> without changing the host.</summary>
public sealed record HostFacts
{
    /// <summary>The hostname, as <c>hostname</c> prints it.</summary>
    public required string HostName { get; init; }

    /// <summary>The name from the host's address that <see cref="HostName"/> has replaced in the inventory, or null.</summary>
    public string? GeneratedName { get; init; }

    /// <summary>PRETTY_NAME of <c>/etc/os-release</c>.</summary>
    public required string OperatingSystem { get; init; }

    /// <summary>Kernel release, <c>uname -r</c>.</summary>
    public required string Kernel { get; init; }

    /// <summary>Architecture as Go and the packages name it: <c>amd64</c>, <c>arm64</c>.</summary>
    public required string Architecture { get; init; }

    /// <summary>Number of processors that the host may use.</summary>
    public int Cpus { get; init; }

    /// <summary>
    /// The flags of <see cref="HostFactsScript.CpuFlags"/> that an x86 processor lacks. Empty in facts from earlier panels.
    /// </summary>
    public IReadOnlyList<string> MissingCpuFlags { get; init; } = [];

    /// <summary>Memory in MiB (MemTotal).</summary>
    public long MemoryMiB { get; init; }

    /// <summary>Free space in MiB of the file systems that contain these directories, or their nearest existing parents.</summary>
    public IReadOnlyDictionary<string, long> FreeMiB { get; init; } = new Dictionary<string, long>();

    /// <summary>The size in MiB of these file systems. Empty in facts from earlier versions of the panel.</summary>
    public IReadOnlyDictionary<string, long> SizeMiB { get; init; } = new Dictionary<string, long>();

    /// <summary>Free inodes of these file systems in percent, if their number is fixed.</summary>
    public IReadOnlyDictionary<string, long> FreeInodes { get; init; } = new Dictionary<string, long>();

    /// <summary><c>/etc/machine-id</c>. Hosts with equal IDs are clones.</summary>
    public string MachineId { get; init; } = "";

    /// <summary>The kernel's boot ID, which changes with every boot.</summary>
    public string BootId { get; init; } = "";

    /// <summary>Version of the cgroup hierarchy that the host's systemd uses: 1 or 2.</summary>
    public int CgroupVersion { get; init; }

    /// <summary>systemd's version number, or 0 without systemd.</summary>
    public int SystemdVersion { get; init; }

    /// <summary>Global addresses with their interface, in the kernel's order: <c>eth0 10.0.0.1/24</c>.</summary>
    public IReadOnlyList<string> Addresses { get; init; } = [];

    /// <summary>MTU of each interface. Empty in facts from earlier versions of the panel.</summary>
    public IReadOnlyDictionary<string, int> Mtu { get; init; } = new Dictionary<string, int>();

    /// <summary>Interface of the default route, or empty.</summary>
    public string DefaultInterface { get; init; } = "";

    /// <summary>
    /// The host's time minus the panel's, in seconds. A line takes a few milliseconds from the host to the panel, which are included.
    /// </summary>
    public double ClockOffsetSeconds { get; init; }

    /// <summary>Swap areas in use, as paths.</summary>
    public IReadOnlyList<string> Swap { get; init; } = [];

    /// <summary>The commands of <see cref="HostFactsScript.SearchedCommands"/> that the host has.</summary>
    public IReadOnlyList<string> Commands { get; init; } = [];

    /// <summary>Container runtimes that the host has. Empty in facts from earlier versions of the panel.</summary>
    public IReadOnlyList<InstalledRuntime> Runtimes { get; init; } = [];

    /// <summary>Ports that Kubernetes needs and on which a program listens.</summary>
    public IReadOnlyList<int> ListeningPorts { get; init; } = [];

    /// <summary>Existing files of an earlier Kubernetes installation.</summary>
    public IReadOnlyList<string> Leftovers { get; init; } = [];

    /// <summary>
    /// Immutable files and folders (<c>chattr +i</c>) among <see cref="HostFactsScript.WrittenPaths"/> and the parents of missing ones.
    /// </summary>
    public IReadOnlyList<string> ImmutablePaths { get; init; } = [];

    /// <summary>Mount points of read-only file systems that contain some of those.</summary>
    public IReadOnlyList<string> ReadOnlyMounts { get; init; } = [];

    /// <summary>Links without an existing target among those.</summary>
    public IReadOnlyList<string> DanglingLinks { get; init; } = [];

    /// <summary>The modules of <see cref="HostFactsScript.KernelModules"/> that the running kernel neither has nor can load.</summary>
    public IReadOnlyList<string> MissingModules { get; init; } = [];

    /// <summary>True if the kernel has IPVS with round robin, built in or as loadable modules.</summary>
    public bool HasIpvs { get; init; }

    /// <summary>True if the kernel accepts NAT with nftables. The script checks a table without committing it.</summary>
    public bool HasNftables { get; init; }

    /// <summary>True if cloud-init rewrites <c>/etc/hosts</c> at boot (<c>manage_etc_hosts</c>).</summary>
    public bool CloudInitManagesHosts { get; init; }

    /// <summary>
    /// Active firewall managers (<c>firewalld</c>, <c>ufw</c>), and <c>SELinux</c> if it enforces its policy. Those that are off only until
    /// the next boot are <c>firewalld at boot</c> and <c>SELinux at boot</c>. <c>AppArmor</c> if the kernel uses it.
    /// </summary>
    public IReadOnlyList<string> Guards { get; init; } = [];

    /// <summary>Algorithms with SHA-1 that the host's SSH server needs (<see cref="IHostSession.OldAlgorithms"/>).</summary>
    public IReadOnlyList<string> OldSshAlgorithms { get; init; } = [];

    /// <summary>True if the host's SSH server forbids forwarding (<see cref="IHostSession.AllowsForwardingAsync"/>).</summary>
    public bool ForbidsForwarding { get; init; }

    /// <summary>Names of the preflight checks for which the panel has fixed the host, in the form of file names.</summary>
    public IReadOnlyList<string> Fixes { get; init; } = [];

    /// <summary>The panel and cluster that own the host according to its lease file, or null.</summary>
    public string? Owner { get; init; }

    /// <summary>True if the kernel is older than a version. False if its own cannot be read.</summary>
    /// <param name="version">The version, without a patch number.</param>
    public bool HasKernelBefore(Version version) => Version.TryParse(Kernel.Split('-', '+')[0], out var own) && own < version;

    /// <summary>These facts without secrets. The host controls all texts in them.</summary>
    public HostFacts Clean(Redactor redactor) =>
        this with
        {
            HostName = redactor.Clean(HostName),
            OperatingSystem = redactor.Clean(OperatingSystem),
            Kernel = redactor.Clean(Kernel),
            Architecture = redactor.Clean(Architecture),
            MissingCpuFlags = [.. MissingCpuFlags.Intersect(HostFactsScript.CpuFlags)],
            FreeMiB = KeepMeasuredPaths(FreeMiB),
            SizeMiB = KeepMeasuredPaths(SizeMiB),
            FreeInodes = KeepMeasuredPaths(FreeInodes),
            MachineId = redactor.Clean(MachineId),
            BootId = redactor.Clean(BootId),
            Addresses = [.. Addresses.Select(redactor.Clean)],
            Mtu = Mtu.DistinctBy(m => redactor.Clean(m.Key)).ToDictionary(m => redactor.Clean(m.Key), m => m.Value),
            DefaultInterface = redactor.Clean(DefaultInterface),
            Swap = [.. Swap.Select(redactor.Clean)],
            Commands = [.. Commands.Intersect(HostFactsScript.SearchedCommands)],
            Runtimes = [.. Runtimes.Select(r => new InstalledRuntime(r.Program, redactor.Clean(r.Version), redactor.Clean(r.State)))],
            Leftovers = [.. Leftovers.Select(redactor.Clean)],
            ImmutablePaths = [.. ImmutablePaths.Select(redactor.Clean)],
            ReadOnlyMounts = [.. ReadOnlyMounts.Select(redactor.Clean)],
            DanglingLinks = [.. DanglingLinks.Select(redactor.Clean)],
            MissingModules = [.. MissingModules.Intersect(HostFactsScript.KernelModules)],
            Fixes = [.. Fixes.Select(redactor.Clean)],
            Owner = Owner is null ? null : redactor.Clean(Owner),
        };

    private static Dictionary<string, long> KeepMeasuredPaths(IReadOnlyDictionary<string, long> values) =>
        values.Where(v => HostFactsScript.MeasuredPaths.Contains(v.Key)).ToDictionary();
}
