using System.Text.Json;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class HostFactsScriptTests
{
    internal const string Sample = """
        hostname H1.example
        os "Debian GNU/Linux 12 (bookworm)"
        kernel 6.1.0-18-amd64
        machine x86_64
        cpus 4
        memory 8145312
        free /var/lib/containerd 52428800
        free /usr/bin 1048576
        size /usr/bin 4194304
        inodes /usr/bin 97
        machine-id 4c4c4544003
        boot-id 9f1c
        cgroup cgroup2fs
        systemd 252
        address eth0 10.0.0.11/24
        address eth1 fd00::11/64
        default-interface eth0
        swap /dev/sda5
        command awk
        command curl
        runtime containerd 1.7.24 without CRI
        port 10250
        port 2379
        port 10250
        leftover /etc/kubernetes/admin.conf
        immutable /etc/hosts
        read-only /usr
        read-only /usr
        dangling /opt
        missing-module br_netfilter
        ipvs yes
        nftables yes
        manage-etc-hosts yes
        owner aaaa bbbb
        fix files
        time 1767323047.500000000
        end ok
        """;

    // A VRF interface has the largest MTU.
    [Fact]
    public void Parse_InterfaceWithAHugeMtu_IsAccepted()
    {
        var facts = HostFactsScript.Parse(
            "h1",
            FakeSessions.Ok(Sample.Replace("swap /dev/sda5", "mtu vrf-blue 65575", StringComparison.Ordinal)),
            Samples.Now
        );

        Assert.Equal(65575, facts.Mtu["vrf-blue"]);
    }

    [Fact]
    public void Clean_HostPrintsItsPasswordAsAnyName_OmitsIt()
    {
        const string Password = "hunter2hunter2";
        var lies = string.Concat(
            new[] { "free", "size", "inodes", "mtu", "command", "missing-module", "fix", "swap" }.Select(key => $"{key} {Password} 1\n")
        );
        var facts = HostFactsScript.Parse("h1", FakeSessions.Ok(lies + Sample), Samples.Now);
        Assert.Contains(Password, facts.FreeMiB.Keys);

        var clean = facts.Clean(new Redactor([Password]));

        Assert.DoesNotContain(Password, JsonSerializer.Serialize(clean), StringComparison.Ordinal);
        Assert.Equal(["/usr/bin", "/var/lib/containerd"], clean.FreeMiB.Keys.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Parse_Sample_HasEveryFact()
    {
        // The script started at 03:04:06 by the panel's clock, and at 03:04:07.5 by the host's.
        var facts = HostFactsScript.Parse("h1", FakeSessions.Ok(Sample), Samples.Now.AddSeconds(1));

        Assert.Equal("H1.example", facts.HostName);
        Assert.Equal("Debian GNU/Linux 12 (bookworm)", facts.OperatingSystem);
        Assert.Equal(("6.1.0-18-amd64", "amd64", 4, 7954L), (facts.Kernel, facts.Architecture, facts.Cpus, facts.MemoryMiB));
        Assert.Equal(new Dictionary<string, long> { ["/var/lib/containerd"] = 51200, ["/usr/bin"] = 1024 }, facts.FreeMiB);
        Assert.Equal((4096L, 97L), (facts.SizeMiB["/usr/bin"], facts.FreeInodes["/usr/bin"]));
        Assert.Equal(("4c4c4544003", "9f1c", 2, 252), (facts.MachineId, facts.BootId, facts.CgroupVersion, facts.SystemdVersion));
        Assert.Equal(["eth0 10.0.0.11/24", "eth1 fd00::11/64"], facts.Addresses);
        Assert.Equal("eth0", facts.DefaultInterface);
        Assert.Equal(["/dev/sda5"], facts.Swap);
        Assert.Equal(["awk", "curl"], facts.Commands.Order());
        Assert.Equal([new InstalledRuntime("containerd", "1.7.24", "without CRI")], facts.Runtimes);
        Assert.Equal([2379, 10250], facts.ListeningPorts);
        Assert.Equal(["/etc/kubernetes/admin.conf"], facts.Leftovers);
        Assert.Equal(["/etc/hosts"], facts.ImmutablePaths);
        Assert.Equal(["/usr"], facts.ReadOnlyMounts);
        Assert.Equal(["/opt"], facts.DanglingLinks);
        Assert.Equal(["br_netfilter"], facts.MissingModules);
        Assert.True(facts is { HasIpvs: true, HasNftables: true, CloudInitManagesHosts: true });
        Assert.Equal(["files"], facts.Fixes);
        Assert.Equal("aaaa bbbb", facts.Owner);
        Assert.Equal(1.5, facts.ClockOffsetSeconds, 0.001);
    }

    [Fact]
    public void Parse_FewFacts_HasSafeValues()
    {
        var facts = HostFactsScript.Parse(
            "h1",
            FakeSessions.Ok("hostname h1\nmachine riscv64\ncgroup tmpfs\ntime %s.%N\nend ok\n"),
            Samples.Now
        );

        Assert.Equal("riscv64", facts.Architecture);
        Assert.Equal((1, 0, 0, 0.0), (facts.CgroupVersion, facts.SystemdVersion, facts.Cpus, facts.ClockOffsetSeconds));
        Assert.True(facts is { HasIpvs: false, HasNftables: false, CloudInitManagesHosts: false, Owner: null });
        Assert.Empty(facts.Commands);
    }

    [Theory]
    [InlineData("port 10250", "port x", "port is not a number from 1 to 65535.")]
    [InlineData("cpus 4", "cpus 4294967300", "cpus is not a number from 0 to 65536.")]
    [InlineData("memory 8145312", "memory 99999999999999999999", "memory is not a number from 0 to 1125899906842624.")]
    [InlineData("time 1767323047.500000000", "time 99999999999999999999", "time is after the year 9999.")]
    [InlineData("hostname H1.example", "hostname a\u001b[2J", "hostname has control characters.")]
    public void Parse_ImpossibleValue_NamesHostAndField(string was, string @is, string why)
    {
        var e = Assert.Throws<HostAnswerException>(() =>
            HostFactsScript.Parse("h1", FakeSessions.Ok(Sample.Replace(was, @is, StringComparison.Ordinal)), Samples.Now)
        );

        Assert.Equal($"The facts of h1 cannot be read: {why}", e.Message);
    }

    // NaN cannot be stored, and a dictionary has no duplicate keys.
    [Fact]
    public void Parse_InvalidNumberOrDuplicateKey_IsUnknownOrTheFirst()
    {
        var facts = HostFactsScript.Parse("h1", FakeSessions.Ok("time NaN\nfree /usr/bin 2048\nfree /usr/bin 4096\nend ok\n"), Samples.Now);

        Assert.Equal((0.0, 2L), (facts.ClockOffsetSeconds, facts.FreeMiB["/usr/bin"]));
    }

    [Theory]
    [InlineData(0, "hostname h1\n")]
    [InlineData(1, "hostname h1\nend ok\n")]
    [InlineData(0, "")]
    public void Parse_ScriptFailed_Fails(int exitCode, string output)
    {
        var e = Assert.Throws<CommandFailedException>(() =>
            HostFactsScript.Parse("h1", FakeSessions.Result(exitCode, output, "sh: broken\n"), Samples.Now)
        );

        Assert.Contains("sh: broken", e.Message);
    }

    [Theory]
    [InlineData("dash")]
    [InlineData("busybox")]
    public async Task Text_RunOnThisMachine_PrintsItsFacts(string shell)
    {
        Tool.Require(shell);
        var before = DateTimeOffset.UtcNow;

        var result = await Tool.RunAsync(
            shell,
            shell == "busybox" ? ["sh"] : [],
            System.Text.Encoding.UTF8.GetBytes(HostFactsScript.Command.Script)
        );

        var facts = HostFactsScript.Parse("here", FakeSessions.Result(result.ExitCode, result.Output, result.Error), before);
        Assert.Equal(
            (await File.ReadAllTextAsync("/proc/sys/kernel/hostname", TestContext.Current.CancellationToken)).Trim(),
            facts.HostName
        );
        Assert.InRange(facts.Cpus, 1, 4096);
        Assert.InRange(facts.MemoryMiB, 100, 100_000_000);
        Assert.Equal(
            (await File.ReadAllTextAsync("/proc/sys/kernel/random/boot_id", TestContext.Current.CancellationToken)).Trim(),
            facts.BootId
        );
        Assert.Contains(facts.CgroupVersion, (int[])[1, 2]);
        Assert.Equal(HostFactsScript.MeasuredPaths.Order(StringComparer.Ordinal), facts.FreeMiB.Keys.Order(StringComparer.Ordinal));
        Assert.All(facts.FreeMiB.Values, free => Assert.True(free > 0));
        Assert.Contains("awk", facts.Commands);
        Assert.All(facts.Commands, c => Assert.Contains(c, HostFactsScript.SearchedCommands));
        Assert.InRange(facts.ClockOffsetSeconds, -30, 30);
    }

    [Fact]
    public async Task Text_ProgramListens_ListsThePort()
    {
        using var listener = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Any, 0);
        listener.Start();
        var port = ((System.Net.IPEndPoint)listener.LocalEndpoint).Port;
        // The same script, with the port of the test.
        var script = HostFactsScript.Command.Script.Replace(string.Join(' ', HostFactsScript.Ports), $"{port}", StringComparison.Ordinal);

        var result = await Tool.RunAsync("/bin/sh", [], System.Text.Encoding.UTF8.GetBytes(script));

        Assert.Contains($"port {port}\n", result.Output);
    }

    // The script reads it from a file name, except where systemd is old.
    [Fact]
    public async Task Text_HostWithSystemd_HasTheVersionThatSystemctlPrints()
    {
        Tool.Require("systemctl");
        var printed = (await Tool.RunAsync("systemctl", "--version")).Output.Split(' ')[1];

        var result = await Tool.RunAsync("/bin/sh", [], System.Text.Encoding.UTF8.GetBytes(HostFactsScript.Command.Script));

        Assert.Contains($"systemd {printed}\n", result.Output, StringComparison.Ordinal);
    }

    // The two sizes of ZFS, in the order of GNU's stat and in that of Ubuntu's new one.
    [Theory]
    [InlineData("131072 512")]
    [InlineData("512 131072")]
    public async Task Text_EachStat_FindsCgroupV2AndTheFreeSpace(string sizes)
    {
        using var box = new Sandbox();
        box.Folder.Program(
            "stat",
            $"""
            for file; do
              case $file in
                /sys/*) echo '0 0 4096 4096 0 0 63677270' ;;
                /*) echo '2048 4096 {sizes} 10 20 2fc12fc1' ;;
              esac
            done

            """
        );

        var result = await box.RunAsync(HostFactsScript.Command.Script);

        Assert.Contains("cgroup cgroup2fs\n", result.Output, StringComparison.Ordinal);
        Assert.Contains("free /var/lib/etcd 1024\n", box.Globalize(result.Output), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Text_ModulesOfTheRunningKernelAreGone_ListsThoseThatAreNotLoaded()
    {
        using var box = new Sandbox();
        box.Folder.Write("proc/modules", "");
        box.Folder.Program("modprobe", "exit 1\n");

        // This machine may have loaded the real one.
        var result = await box.RunAsync(HostFactsScript.Command.Script.Replace("br_netfilter", "not_loaded", StringComparison.Ordinal));

        Assert.Contains("missing-module not_loaded\n", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Text_FolderIsALinkWithoutATarget_ListsTheLink()
    {
        using var box = new Sandbox();
        Directory.CreateDirectory(box.Folder["opt"]);
        File.CreateSymbolicLink(box.Folder["opt/cni"], "/data/cni-of-a-missing-disk");

        var result = await box.RunAsync(HostFactsScript.Command.Script);

        Assert.Contains("dangling /opt/cni\n", box.Globalize(result.Output), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("processor\t: 0\nflags\t\t: fpu pni cx16 lahf_lm\nflags\t\t: fpu\n", "popcnt sse4_1 sse4_2 ssse3")]
    [InlineData("flags\t\t: pni ssse3 cx16 sse4_1 sse4_2 popcnt lahf_lm\n", "")]
    [InlineData("processor\t: 0\nFeatures\t: fp asimd\n", "")]
    public async Task Text_Processor_LacksFlagsOnlyIfItIsAnOldX86(string info, string missing)
    {
        using var box = new Sandbox();
        box.Folder.Write("proc/cpuinfo", info);

        var result = await box.RunAsync(HostFactsScript.Command.Script);

        var facts = HostFactsScript.Parse("h1", FakeSessions.Ok(result.Output), DateTimeOffset.UnixEpoch);
        Assert.Equal(missing, string.Join(' ', facts.MissingCpuFlags));
    }

    // Each costs the host more than the rest of the script. A container runtime and a firewall need some more.
    [Fact]
    public async Task Text_OrdinaryHost_StartsFewPrograms()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root, for whom the system's folders are writable");
        using var box = new Sandbox();
        box.Folder.Write("proc/sys/kernel/arch", "x86_64\n");
        box.Record("date", "uname", "nproc", "systemctl", "stat", "ip", "awk", "grep", "sed", "cat", "nft");
        box.Folder.Program("modprobe", "exit 0\n");

        var result = await box.RunAsync(HostFactsScript.Command.Script);

        Assert.EndsWith("end ok\n", result.Output, StringComparison.Ordinal);
        Assert.True(box.Started.Length <= 8, string.Join(' ', box.Started));
    }

    [Fact]
    public async Task Text_Interfaces_HaveTheirMtuAndGlobalAddresses()
    {
        using var box = new Sandbox();
        box.Folder.Program(
            "ip",
            """
            cat <<'END'
            1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN group default qlen 1000
                link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00
                inet 127.0.0.1/8 scope host lo
                   valid_lft forever preferred_lft forever
            2: eth0@if7: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1450 qdisc noqueue state UP group default qlen 1000
                link/ether 02:00:00:00:00:11 brd ff:ff:ff:ff:ff:ff link-netnsid 0
                inet 10.0.0.11/24 brd 10.0.0.255 scope global dynamic eth0
                   valid_lft 3000sec preferred_lft 3000sec
                inet 10.0.0.100/32 scope global eth0:1
                inet6 fd00::11/64 scope global
                inet6 fe80::11/64 scope link
            END

            """
        );

        var result = await box.RunAsync(HostFactsScript.Command.Script);

        Assert.Equal(
            ["mtu lo 65536", "mtu eth0 1450", "address eth0 10.0.0.11/24", "address eth0 10.0.0.100/32", "address eth0 fd00::11/64"],
            result
                .Output.Split('\n')
                .Where(l => l.StartsWith("mtu ", StringComparison.Ordinal) || l.StartsWith("address ", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData("manage_etc_hosts: True\n", true)]
    [InlineData("users: []\nmanage_etc_hosts: \"localhost\"\n", true)]
    [InlineData("#manage_etc_hosts: true\nmanage_etc_hosts: false\n", false)]
    public async Task Text_CloudInitRewritesTheHostsFile_SaysSo(string settings, bool rewrites)
    {
        using var box = new Sandbox();
        box.Folder.Write("etc/cloud/cloud.cfg", "users: []\n");
        box.Folder.Write("etc/cloud/cloud.cfg.d/90_own.cfg", settings);

        var result = await box.RunAsync(HostFactsScript.Command.Script);

        Assert.Equal(rewrites, result.Output.Contains("manage-etc-hosts yes\n", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("is-active", "Enforcing", "guard firewalld\nguard ufw\nguard SELinux\n")]
    [InlineData("is-enabled", "Permissive", "guard firewalld at boot\nguard ufw\nguard SELinux at boot\n")]
    public async Task Text_FirewallsAndSELinux_AreListed(string state, string mode, string guards)
    {
        using var box = new Sandbox();
        box.Folder.Program("systemctl", $"[ \"$1\" = {state} ]\n");
        box.Folder.Program("firewall-cmd", "exit 0\n");
        box.Folder.Program("getenforce", $"echo {mode}\n");
        box.Folder.Write("etc/ufw/ufw.conf", "ENABLED=yes\n");
        box.Folder.Write("etc/selinux/config", "SELINUX=enforcing\n");

        var result = await box.RunAsync(HostFactsScript.Command.Script);

        Assert.Contains(guards, result.Output, StringComparison.Ordinal);
    }

    // Only root can make a file immutable, and not on every file system.
    [Fact]
    public async Task Text_HostsFileIsImmutable_ListsIt()
    {
        Tool.Require("chattr");
        using var box = new Sandbox();
        var file = box.Folder.Write("etc/hosts", "127.0.0.1 localhost\n");
        Assert.SkipUnless((await Tool.RunAsync("chattr", "+i", file)).ExitCode == 0, "This file system has no immutable files.");
        try
        {
            var result = await box.RunAsync(HostFactsScript.Command.Script);

            Assert.Contains("immutable /etc/hosts\n", box.Globalize(result.Output), StringComparison.Ordinal);
        }
        finally
        {
            await Tool.RunAsync("chattr", "-i", file);
        }
    }

    [Fact]
    public async Task EvidenceText_RunOnThisMachine_EndsWithMemoryAndDisks()
    {
        var script = Core.Engine.EvidenceScript.Text(TimeSpan.FromMinutes(5));

        var result = await Tool.RunAsync("/bin/sh", [], System.Text.Encoding.UTF8.GetBytes(script));

        Assert.Equal(0, result.ExitCode);
        Assert.Contains("clusterpanel-evidence memory and disks\nMemTotal:", result.Output);
    }
}
