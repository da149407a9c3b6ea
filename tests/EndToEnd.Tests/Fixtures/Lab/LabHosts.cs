namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>The lab's hosts, from lab/hosts: new and empty for every scenario.</summary>
internal sealed class LabHosts : IAsyncDisposable
{
    /// <summary>etcdctl for the etcd of the master on which it runs: the package's, or the one in etcd's container.</summary>
    public const string Etcdctl =
        "ETCDCTL_API=3 $(command -v etcdctl || echo crictl exec $(crictl ps -q --name etcd) etcdctl) "
        + "--endpoints https://127.0.0.1:2379 --cacert /etc/kubernetes/pki/etcd/ca.crt "
        + "--cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key";

    // The lab's hosts have Docker's folder on a real disk. They have no udev, without which systemd does not mount it from /etc/fstab.
    private const string AddDisk = """
        mkdir /data /var/lib/docker/disk; echo own > /var/lib/docker/disk/notes
        echo '/var/lib/docker/disk /data none bind,noauto' >> /etc/fstab
        printf '%s\n' '[Unit]' DefaultDependencies=no Before=sysinit.target '[Service]' Type=oneshot 'ExecStart=/bin/mount /data' \
          '[Install]' WantedBy=sysinit.target > /etc/systemd/system/disk.service
        systemctl enable --now disk
        """;

    private readonly string _tool;

    private LabHosts(string tool, IReadOnlyList<(string Name, string Address)> hosts)
    {
        _tool = tool;
        Hosts = hosts;
    }

    /// <summary>Why there is no lab, or null.</summary>
    public static string? Missing =>
        Environment.GetEnvironmentVariable("CLUSTERPANEL_TEST_NO_LAB") is { Length: > 0 } reason ? reason
        : Environment.GetEnvironmentVariable("CLUSTERPANEL_LAB_DIR") is { Length: > 0 } ? null
        : "needs lab hosts: run it by ./test, which sets CLUSTERPANEL_LAB_DIR";

    public IReadOnlyList<(string Name, string Address)> Hosts { get; }

    /// <summary>The folder with a script for each fault that hosts can have.</summary>
    public static string FaultFolder { get; } = Path.Combine(Repository.Root, "lab", "faults");

    /// <summary>Starts new hosts.</summary>
    /// <param name="count">Their number.</param>
    /// <param name="release">Their release of Debian, whose image is built if there is none. Null for the lab's own.</param>
    public static async Task<LabHosts> UpAsync(int count, string? release = null)
    {
        var tool = Path.Combine(Repository.Root, "lab", "hosts");
        await Shell.RunAsync(tool, ["purge"], TimeSpan.FromMinutes(2));
        if (release is not null)
        {
            var image = await Shell.TryAsync("env", [.. Of(release), tool, "image"], TimeSpan.FromMinutes(10));
            Assert.SkipWhen(
                image.Error.Contains("Failed getting release file", StringComparison.Ordinal),
                $"the Debian mirror does not have {release}"
            );
        }

        await Shell.RunAsync("env", [.. Of(release), tool, "up", $"{count}"], TimeSpan.FromMinutes(5));
        var status = await Shell.RunAsync(tool, ["status"], TimeSpan.FromMinutes(1));
        return new(
            tool,
            [.. status.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(l => l.Split(' ')).Select(w => (w[0], w[1]))]
        );
    }

    /// <summary>
    /// Runs a shell script inside a host, without SSH, and fails with its first failing command. The shell ignores a failure of
    /// <c>! a</c>, and of <c>a</c> in <c>a &amp;&amp; b</c>, so such a check must come last.
    /// </summary>
    public Task<string> RunAsync(string host, string script, string input = "") =>
        Shell.RunAsync(_tool, ["exec", host, "sh", "-ec", script], TimeSpan.FromMinutes(2), input);

    /// <summary>Applies a manifest to the cluster of a master.</summary>
    public Task<string> ApplyAsync(string master, string manifest) =>
        RunAsync(master, $"cat <<'YAML' | {Life.Kubectl} apply -f -\n{manifest}\nYAML");

    /// <summary>Plants faults on a host, and returns those that it can have. The scripts of the others exit with 3.</summary>
    public async Task<IReadOnlyList<string>> PlantAsync(string host, params string[] faults)
    {
        var scripts = faults.Select(f =>
            $"if (\n{File.ReadAllText(Path.Combine(FaultFolder, f))}\n) >&2; then echo {f}; else [ $? = 3 ] || exit; fi\n"
        );
        return (await RunAsync(host, string.Concat(scripts))).Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Installs a Debian package on a host, with what it needs.</summary>
    /// <param name="host">The host.</param>
    /// <param name="release">The release of the package. Null for the host's own.</param>
    /// <param name="package">The package.</param>
    public Task<string> InstallAsync(string host, string? release, string package) =>
        Shell.RunAsync(
            _tool,
            ["install", host, .. release is null ? Array.Empty<string>() : ["--from", release], package],
            TimeSpan.FromMinutes(5)
        );

    /// <summary>Switches the real firewalld on for one host, and ufw for another. Both admit only SSH.</summary>
    public async Task SwitchFirewallsOnAsync(string withFirewalld, string withUfw)
    {
        await Task.WhenAll(InstallAsync(withFirewalld, null, "firewalld"), InstallAsync(withUfw, null, "ufw"));
        await RunAsync(withFirewalld, "systemctl enable --now firewalld");
        await RunAsync(withUfw, "ufw allow 22/tcp; ufw --force enable; systemctl daemon-reload; systemctl start ufw");
    }

    /// <summary>Mounts a disk at /data, also at every boot. It has the owner's file "notes".</summary>
    public Task AddDataDiskAsync(string host) => RunAsync(host, AddDisk);

    /// <summary>Makes a host resemble a stock server: bare, rhel or ubuntu.</summary>
    public Task FlavorAsync(string host, string flavor) => Shell.RunAsync(_tool, ["flavor", host, flavor], TimeSpan.FromMinutes(10));

    /// <summary>A host's rules of nftables and iptables, read with this machine's programs, because a bare host has none.</summary>
    public async Task<string> PacketRulesAsync(string host)
    {
        var status = await Shell.RunAsync(_tool, ["status"], TimeSpan.FromMinutes(1));
        var pid = status.Split('\n').Select(l => l.Split(' ', '=')).Single(words => words[0] == host)[4];
        const string Read = "nft -s list ruleset; iptables-legacy-save | sed -n '/^-A/p'";
        return await Shell.RunAsync("nsenter", ["-t", pid, "-n", "sh", "-ec", Read], TimeSpan.FromMinutes(1));
    }

    /// <summary>True if a shell script inside a host succeeds.</summary>
    public async Task<bool> TryAsync(string host, string script) =>
        (await Shell.TryAsync(_tool, ["exec", host, "sh", "-c", script], TimeSpan.FromMinutes(2))).Code == 0;

    /// <summary>Sets a fault of the simulator on a host; lab/simulator/README.md lists them.</summary>
    public Task SetFaultAsync(string host, string fault) =>
        RunAsync(host, $"mkdir -p /etc/simulator; echo '{fault}' > /etc/simulator/faults");

    /// <summary>Runs a command on another computer in the hosts' network.</summary>
    public Task<string> OutsideAsync(params string[] command) => Shell.RunAsync(_tool, ["outside", .. command], TimeSpan.FromMinutes(2));

    /// <summary>start, stop, kill, reboot, cut or reconnect.</summary>
    public Task DoAsync(string action, string host) => Shell.RunAsync(_tool, [action, host], TimeSpan.FromMinutes(3));

    /// <summary>The CPU weight of hosts relative to the others, in percent (100: the same).</summary>
    public async Task WeighAsync(int percent, params string[] hosts)
    {
        foreach (var host in hosts)
        {
            await Shell.RunAsync(_tool, ["cpu", host, $"{percent}"], TimeSpan.FromMinutes(1));
        }
    }

    /// <summary>Limits what a host receives.</summary>
    public Task SlowAsync(string host, int megabits) => Shell.RunAsync(_tool, ["slow", host, $"{megabits}"], TimeSpan.FromMinutes(1));

    public async ValueTask DisposeAsync() => await Shell.RunAsync(_tool, ["purge"], TimeSpan.FromMinutes(2));

    // Variables for lab/hosts. An image that was chosen for all hosts can have another release.
    private static string[] Of(string? release) => release is null ? [] : ["CLUSTERPANEL_LAB_IMAGE=", $"CLUSTERPANEL_LAB_SUITE={release}"];
}
