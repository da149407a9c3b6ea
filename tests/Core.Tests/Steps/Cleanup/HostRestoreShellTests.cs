using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Runs the scripts that clean a host, in a folder of the test: what they find, remove and keep.</summary>
public sealed class HostRestoreShellTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task State_ModuleOfIpvs_IsNotLoadedByTheCheck(bool loaded)
    {
        if (loaded)
        {
            _box.Folder.Write("proc/net/ip_vs", "IP Virtual Server\n");
        }

        _box.Folder.Program("ipvsadm", "echo '-A -t 10.9.9.9:80 -s rr'\n");

        var state = await _box.RunAsync($"{ShellScript.Text("state-function")}\nstate");

        Assert.Equal(loaded, state.Output.Contains("ipvs -A -t 10.9.9.9:80 -s rr\n", StringComparison.Ordinal));
    }

    [Fact]
    public async Task State_SomebodyIsLoggedIn_IsNoDifference()
    {
        _box.Folder.Program(
            "systemctl",
            """
            case "$*" in
              *list-units*)
                echo nginx.service loaded active running web server
                echo user-runtime-dir@1000.service loaded active exited runtime directory
                echo user@1000.service loaded active running user manager ;;
            esac

            """
        );

        var state = await _box.RunAsync($"{ShellScript.Text("state-function")}\nstate");

        Assert.Equal(["active nginx.service"], state.Output.Split('\n').Where(l => l.StartsWith("active ", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task OurRules_ChainsThatExistedBefore_KeepTheirOldRules()
    {
        _box.Folder.Write(
            "var/lib/clusterpanel/before/state",
            """
            iptables-nft-save nat :KUBE-SERVICES -
            iptables-nft-save nat -A PREROUTING -j KUBE-SERVICES
            iptables-nft-save nat -A KUBE-SERVICES -j RETURN

            """
        );
        _box.Folder.Program(
            "iptables-nft-save",
            """
            cat <<'RULES'
            *nat
            :PREROUTING ACCEPT [0:0]
            :KUBE-SERVICES - [0:0]
            :KUBE-SVC-1 - [0:0]
            -A PREROUTING -j KUBE-SERVICES
            -A OUTPUT -j KUBE-SERVICES
            -A FORWARD -s 100.64.0.0/10 -m comment --comment clusterpanel -j ACCEPT
            -A KUBE-SERVICES -j RETURN
            -A KUBE-SERVICES -d 10.96.0.1/32 -j KUBE-SVC-1
            -A KUBE-SVC-1 -j RETURN
            COMMIT
            RULES

            """
        );

        var result = await _box.RunAsync($"{ShellTexts.CleaningFunctions}\nour_rules iptables-nft nat");

        Assert.Equal(
            """
            -D OUTPUT -j KUBE-SERVICES
            -D FORWARD -s 100.64.0.0/10 -m comment --comment clusterpanel -j ACCEPT
            -D KUBE-SERVICES -d 10.96.0.1/32 -j KUBE-SVC-1
            :KUBE-SVC-1 - [0:0]
            -X KUBE-SVC-1

            """,
            result.Output
        );
    }

    // On the first master, kubectl creates it before the panel writes root's kubeconfig.
    [Fact]
    public async Task Claim_HostWithoutKubectlsFolder_RecordsItForTheCleaning()
    {
        Assert.Equal(0, (await _box.RunPlannedAsync("claim-host", "h1", "claim")).ExitCode);

        Assert.Contains($"{_box.Folder.Path}/root/.kube\n", _box.Folder.Read("var/lib/clusterpanel/before/made"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task OurMounts_FolderIsALinkToAnotherDisk_AreFoundThere()
    {
        _box.LinkToAnotherDisk("var/lib/kubelet", "pods");
        _box.Folder.Write(
            "proc/mounts",
            $"tmpfs {_box.Folder.Path}/ssd/kubelet/pods/a tmpfs rw 0 0\ntmpfs {_box.Folder.Path}/ssd/other tmpfs rw 0 0\n"
        );

        var result = await _box.RunAsync($"{ShellTexts.CleaningFunctions}\nmounts_at /var/lib/kubelet/");

        Assert.Equal($"{_box.Folder.Path}/ssd/kubelet/pods/a\n", result.Output);
    }

    // Such as that of an earlier Sealos cluster, which the load balancer's route has replaced.
    [Theory]
    [InlineData("", "10.103.97.2 via 10.0.0.9 dev eth0\n")]
    [InlineData("10.103.97.2 dev eth0 src 10.0.0.14", "")]
    public async Task LostRoutes_OwnersRouteToTheVirtualIp_IsNamedOnceTheClustersIsGone(string now, string lost)
    {
        _box.Folder.Write(
            "var/lib/clusterpanel/before/state",
            "route -4 10.103.97.2 via 10.0.0.9 dev eth0\nroute -4 10.103.97.0/24 via 10.0.0.9 dev eth0\n"
        );
        _box.Folder.Program("ip", $"[ \"$*\" != 'route show 10.103.97.2' ] || printf '%s' '{now}'\n");

        var result = await _box.RunAsync($"{ShellTexts.CleaningFunctions}\nlost_routes");

        Assert.Equal(lost, result.Output);
    }

    [Theory]
    [InlineData("Enforcing", false)]
    [InlineData("Permissive", true)]
    public async Task Left_FirewalldAndSELinux_AreReportedOnlyIfTheyAreOff(string mode, bool missed)
    {
        _box.Folder.Write("var/lib/clusterpanel/before/guards", "firewalld\nSELinux\n");
        _box.Folder.Program("getenforce", $"echo {mode}\n");
        _box.Folder.Program("systemctl", "[ \"$*\" = 'is-active -q firewalld' ]\n");
        _box.Folder.Program("firewall-cmd", "exit 0\n");

        var result = await _box.RunAsync(HostRestore.Left(Samples.Spec()));

        Assert.DoesNotContain("firewalld is off", result.Output);
        Assert.Equal(missed, result.Output.Contains("SELinux is off", StringComparison.Ordinal));
    }

    // A run was interrupted between the two, or the owner has started it in the meantime.
    [Fact]
    public async Task Left_GuardWasActiveAndEnabled_IsNotReportedIfItIsActive()
    {
        _box.Folder.Write("var/lib/clusterpanel/before/guards", "SELinux\nSELinux at boot\nfirewalld at boot\n");
        _box.Folder.Program("getenforce", "echo Enforcing\n");
        _box.Folder.Program("systemctl", "exit 3\n");

        var result = await _box.RunAsync(HostRestore.Left(Samples.Spec()));

        Assert.DoesNotContain("SELinux", result.Output);
        Assert.Contains("firewalld at boot is off\n", result.Output);
    }

    [Fact]
    public async Task TurnOn_GuardsThatEarlierVersionsDisabled_AreEnabledWithoutBeingStarted()
    {
        _box.Folder.Write("etc/selinux/config", "SELINUX=permissive\nSELINUXTYPE=targeted\n");
        _box.Folder.Program("systemctl", $"echo \"$*\" >> {_box.Folder.Path}/calls\n");

        var result = await _box.RunAsync(HostGuards.TurnOn, "firewalld at boot\nSELinux at boot\n");

        Assert.Equal(0, result.ExitCode);
        Assert.Equal("SELINUX=enforcing\nSELINUXTYPE=targeted\n", _box.Folder.Read("etc/selinux/config"));
        Assert.Equal("enable -q firewalld\n", _box.Folder.Read("calls"));
    }

    [Fact]
    public async Task UndoFixes_OneFails_StaysListedAndOthersAreUndone()
    {
        _box.Folder.Write("var/lib/clusterpanel/fixes/files", "exit 1\n");
        _box.Folder.Write("var/lib/clusterpanel/fixes/hostname", $"echo old > {_box.Folder.Path}/etc/hostname\n");

        var result = await _box.RunAsync($"set -eu\n{HostRestore.Functions}\n{ShellScript.Text("undo-fixes")}");
        var left = await _box.RunAsync(HostRestore.Left(Samples.Spec()));

        Assert.Equal((0, "old\n"), (result.ExitCode, _box.Folder.Read("etc/hostname")));
        Assert.Equal("fix of the preflight check files", left.Output.Split('\n')[0]);
        Assert.DoesNotContain("check hostname", left.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task RestoreFiles_ProgramWithoutItsCopy_StaysAndOthersAreRemovedOrRestored()
    {
        const string before = "var/lib/clusterpanel/before";
        var (program, ours, link) = (
            $"{_box.Folder.Path}/usr/bin/kubelet",
            $"{_box.Folder.Path}/usr/bin/kubeadm",
            $"{_box.Folder.Path}/usr/bin/link"
        );
        _box.Folder.Write("usr/bin/kubelet", "program\n");
        _box.Folder.Write("usr/bin/kubeadm", "program\n");
        Directory.CreateDirectory(_box.Folder["target"]);
        File.CreateSymbolicLink(_box.Folder["usr/bin/link"], _box.Folder["target"]);
        _box.Folder.Write($"{before}/files{link}", "a file\n");
        _box.Folder.Write($"{before}/kept", $"{program}\n{ours}\n{link}\n");
        _box.Folder.Write($"{before}/copied", $"{program}\n{link}\n");

        var result = await _box.RunAsync($"{ShellTexts.CleaningFunctions}\n{ShellScript.Text("restore-files")}");

        Assert.Equal($"{program} was not restored: the host has lost its copy of the original\n", result.Error);
        Assert.Equal((true, false, "a file\n"), (File.Exists(program), File.Exists(ours), _box.Folder.Read("usr/bin/link")));
        Assert.Empty(Directory.GetFiles(_box.Folder["target"]));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Forget_DirectoryOfThePanel_IsDeletedOrStaysAnEmptyLink(bool link)
    {
        _box.Folder.Program("systemctl", "exit 0\n");
        if (link)
        {
            _box.LinkToAnotherDisk("var/lib/clusterpanel", "before");
        }

        var result = await _box.RunPlannedAsync("clean-host", "h1", "forget");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(link, Directory.Exists(_box.Folder["var/lib/clusterpanel"]));
        Assert.False(link && Directory.EnumerateFileSystemEntries(_box.Folder["ssd/clusterpanel"]).Any());
    }

    [Fact]
    public async Task GiveBack_HostsFileIsALink_RestoresItsTarget()
    {
        _box.Folder.Write("data/hosts", "#clusterpanel# 10.0.0.9 own\n# clusterpanel begin\n10.0.0.11 h1\n# clusterpanel end\n");
        File.CreateSymbolicLink(_box.Folder["etc/hosts"], "../data/hosts");
        _box.Folder.Write("var/lib/clusterpanel/before/hosts", "10.0.0.9 own");

        var result = await _box.RunAsync(
            $"{ShellTexts.CleaningFunctions}\n{HostsFile.Original} > \"$work/hosts\"\ngive_back /etc/hosts \"$work/hosts\" hosts"
        );

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal("../data/hosts", new FileInfo(_box.Folder["etc/hosts"]).LinkTarget);
        Assert.Equal("10.0.0.9 own", _box.Folder.Read("data/hosts"));
    }

    [Fact]
    public async Task UnloadModules_SchedulersOfIpvs_AreUnloadedFirstAndEarlierOnesStay()
    {
        _box.Folder.Write("var/lib/clusterpanel/before/modules", "ip_vs_lc\noverlay\n");
        _box.Folder.Program(
            "lsmod",
            "printf '%s\\n' 'Module Size Used by' 'ip_vs_sh 16384 0' 'ip_vs_wrr 16384 0' 'ip_vs_lc 16384 0' "
                + "'ip_vs 167936 6 ip_vs_sh,ip_vs_wrr,ip_vs_lc'\n"
        );
        _box.Folder.Program("modprobe", $"echo \"$*\" >> {_box.Folder.Path}/calls\n");

        var result = await _box.RunAsync("has_new_links() { false; }\n" + ShellScript.Text("unload-modules"));

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal("-q -r ip_vs_sh\n-q -r ip_vs_wrr\n-q -r ip_vs\n-q -r ipip\n-q -r br_netfilter\n", _box.Folder.Read("calls"));
    }
}
