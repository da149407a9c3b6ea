using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.PodNetworks;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Opens a host's firewall and closes it again, with programs that imitate firewalld and ufw.</summary>
public sealed class OpenFirewallShellTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task OpenFirewall_NoFirewall_IsUpToDate()
    {
        _box.Folder.Program("systemctl", "exit 3\n");

        Assert.Equal("right\n", (await LookAsync()).Output);
    }

    [Theory]
    [InlineData(Manifests.OldCalico, "-w -A INPUT -p 4 -m comment --comment clusterpanel -j ACCEPT\n")]
    [InlineData(Manifests.OldFlannel, "")]
    public async Task OpenFirewall_UfwAndANetworkWithIpip_AcceptsItBeforeKubeletStarts(string manifest, string rule)
    {
        var spec = Samples.Spec();
        var texts = new Dictionary<string, string> { [spec.CniManifest] = manifest };
        var input = new PlanInput(Samples.ClusterId, spec, Samples.OtherPackage(Samples.OldVersion, m => m with { CniTexts = texts }));
        _box.Folder.Write("etc/ufw/ufw.conf", "ENABLED=yes\n");
        Array.ForEach(["ufw", "ip", "iptables-save"], p => _box.Folder.Program(p, "exit 0\n"));
        _box.Folder.Program("systemctl", "exit 3\n");
        _box.Folder.Program("iptables", "[ \"$2\" = -A ] && echo \"$*\"\n");

        await _box.RunAsync(Samples.Fence.Guard(new OpenFirewall().Commands(input, spec.Members[0])[^1].Script));

        Assert.Equal(rule, (await _box.RunAsync(InstallKubernetes.Network(spec, spec.Members[0]))).Output);
    }

    [Fact]
    public async Task OpenFirewall_Ufw_GetsWhatItLacksAndLosesOnlyThat()
    {
        const string Own = "ufw allow 22/tcp\nufw allow from 100.64.0.0/10 comment 'own'\n";
        _box.Folder.Write("etc/ufw/ufw.conf", "ENABLED=yes\n");
        _box.Folder.Write("rules", Own);
        _box.Folder.Program("systemctl", "exit 3\n");
        _box.Folder.Program(
            "ufw",
            $$"""
            all="$*"
            # ufw sorts the ports of a rule.
            case $all in 'allow '[0-9]*)
              ports=$(echo "$2" | sed 's#/.*##' | tr , '\n' | sort -n | tr '\n' ,)
              all="allow ${ports%,}/${2#*/}${all#"allow $2"}" ;;
            esac
            if [ "$all" = 'show added' ]; then cat {{_box.Folder.Path}}/rules
            else echo "ufw ${all% comment *} comment '${all##* comment }'" >> {{_box.Folder.Path}}/rules; fi

            """
        );
        Assert.Equal("ufw rejects the cluster's packets\n", (await LookAsync()).Output);

        Assert.Equal(0, (await _box.RunPlannedAsync("firewall", "h1", "open-firewall")).ExitCode);

        Assert.Equal("right\n", (await LookAsync()).Output);
        string[] added =
        [
            "allow 2379:2380,6443,10250,30000:32767/tcp",
            "allow 8472,30000:32767/udp",
            "route allow from 100.64.0.0/10",
            "route allow to 100.64.0.0/10",
        ];
        Assert.Equal(Own + string.Concat(added.Select(r => $"ufw {r} comment 'clusterpanel'\n")), _box.Folder.Read("rules"));
        var ours = await _box.RunAsync($"{ShellTexts.CleaningFunctions}\nour_ufw_rules");
        Assert.Equal(added, ours.Output.Split('\n')[..^1]);
    }

    // It has policies, and a port that would be closed by the next reload.
    [Fact]
    public async Task OpenFirewall_Firewalld_GetsFilesOfItsOwnAndKeepsWhatIsOpenNow()
    {
        PretendFirewalld("--get-policies");
        Assert.Equal("firewalld rejects the cluster's packets\n", (await LookAsync()).Output);

        Assert.Equal(0, (await _box.RunPlannedAsync("firewall", "h1", "open-firewall")).ExitCode);

        Assert.Equal("right\n", (await LookAsync()).Output);
        Assert.Contains("  <port protocol=\"tcp\" port=\"2379-2380\"/>\n", _box.Folder.Read("etc/firewalld/services/clusterpanel.xml"));
        Assert.Contains("<source address=\"100.64.0.0/10\"/>", _box.Folder.Read("etc/firewalld/zones/clusterpanel.xml"));
        Assert.Equal(2, Directory.GetFiles(_box.Folder["etc/firewalld/policies"]).Length);
        Assert.Equal("-q --reload\n-q --zone=public --add-port=2222/tcp\n", _box.Folder.Read("calls"));
        var kept = _box.Globalize(_box.Folder.Read("var/lib/clusterpanel/before/kept")).Split('\n')[..^1];
        Assert.All(kept, f => Assert.True(HostSnapshot.IsKept(f), f));
        Assert.Equal(4, kept.Count(f => f.StartsWith("/etc/firewalld/", StringComparison.Ordinal)));
    }

    // As on CentOS 7.
    [Fact]
    public async Task OpenFirewall_FirewalldWithoutPolicies_OpensThePortsInItsZones()
    {
        PretendFirewalld("--get-zones");
        _box.Folder.Write("etc/firewalld/zones/public.xml", "<zone>\n</zone>\n");
        _box.Folder.Program(
            "firewall-offline-cmd",
            $$"""
            case "$*" in
              *--query-service*) exit 1 ;;
              '--zone=public --add-service=clusterpanel')
                printf '<zone>\n  <service name="clusterpanel"/>\n</zone>\n' > {{_box.Folder.Path}}/etc/firewalld/zones/public.xml ;;
            esac

            """
        );

        Assert.Equal(0, (await _box.RunPlannedAsync("firewall", "h1", "open-firewall")).ExitCode);

        Assert.False(Directory.Exists(_box.Folder["etc/firewalld/policies"]));
        var changed = await _box.RunAsync($"{ShellTexts.CleaningFunctions}\nour_firewalld_zones");
        Assert.Equal("/etc/firewalld/zones/public.xml\n", _box.Globalize(changed.Output));
    }

    // Without connection tracking, the replies of masters are invalid packets for a firewall.
    [Theory]
    [InlineData("h4", "0\n")]
    [InlineData("h5", "1\n")]
    public async Task OpenFirewall_WorkerWithIpvs_TracksItsConnections(string worker, string tracked)
    {
        PretendFirewalld("--get-policies");
        _box.Folder.Write("proc/sys/net/ipv4/vs/conntrack", "0\n");
        _box.Folder.Write("etc/sysctl.d/README.sysctl", "");

        Assert.Equal(0, (await _box.RunPlannedAsync("firewall", worker, "open-firewall")).ExitCode);

        Assert.Equal(tracked, _box.Folder.Read("proc/sys/net/ipv4/vs/conntrack"));
        Assert.Equal("right\n", (await _box.RunPlannedAsync("firewall", worker, "firewall")).Output);
    }

    private Task<ToolResult> LookAsync() => _box.RunPlannedAsync("firewall", "h1", "firewall");

    private void PretendFirewalld(string options)
    {
        _box.Folder.Program("systemctl", "[ \"$*\" = 'is-active -q firewalld' ]\n");
        _box.Folder.Program(
            "firewall-cmd",
            $$"""
            case "$*" in
              --help) echo ' {{options}}' ;;
              *--query-source*) [ -e {{_box.Folder.Path}}/loaded ] ;;
              --get-active-zones) printf 'public\n  interfaces: eth0\n' ;;
              --list-all-zones)
                echo 'public (active)'
                echo '  services: ssh'
                if [ -e {{_box.Folder.Path}}/loaded ]; then echo '  ports: '; else echo '  ports: 2222/tcp'; fi ;;
              *)
                echo "$*" >> {{_box.Folder.Path}}/calls
                : > {{_box.Folder.Path}}/loaded ;;
            esac

            """
        );
    }
}
