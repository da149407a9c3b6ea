using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.PodNetworks;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Opens a host's firewall and closes it again, with programs that imitate firewalld and ufw.</summary>
public sealed class OpenFirewallShellTests : IDisposable
{
    private const string Members = "0123456789abcdef\n10.0.0.11\n10.0.0.12\n";
    private const string OtherMembers = "fedcba9876543210\n10.0.0.11\n10.0.0.19\n";
    private const string AfterRules = "*filter\n-A ufw-after-input -p udp --dport 137 -j ufw-skip-to-policy-input\nCOMMIT\n";

    private static readonly string[] UfwRules = ["allow 6443,30000:32767/tcp", "allow 30000:32767/udp", "route allow from 100.64.0.0/10"];

    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task OpenFirewall_NoFirewall_IsUpToDate()
    {
        _box.Folder.Program("systemctl", "exit 3\n");

        Assert.Equal("right\n", (await LookAsync()).Output);
    }

    [Theory]
    [InlineData(Manifests.OldCalico, true)]
    [InlineData(Manifests.OldFlannel, false)]
    public async Task OpenFirewall_UfwAndANetworkWithIpip_AcceptsItFromMembers(string manifest, bool accepts)
    {
        var spec = Samples.Spec();
        var texts = new Dictionary<string, string> { [spec.CniManifest] = manifest };
        var input = new PlanInput(Samples.ClusterId, spec, Samples.OtherPackage(Samples.OldVersion, m => m with { CniTexts = texts }));
        PretendUfw("");

        await _box.RunAsync(Samples.Fence.Guard(new OpenFirewall().Commands(input, spec.Members[0])[^1].Script), Members);

        Assert.Equal(accepts, Lines("loaded").Contains("-A clusterpanel-input -p 4 -j clusterpanel-members"));
    }

    [Fact]
    public async Task OpenFirewall_Ufw_GetsWhatItLacksAndLosesOnlyThat()
    {
        const string Own = "ufw allow 22/tcp\nufw allow from 100.64.0.0/10 comment 'own'\n";
        PretendUfw(Own);
        Assert.Equal("ufw rejects the cluster's packets\n", (await LookAsync()).Output);

        await OpenAsync();

        Assert.Equal("right\n", (await LookAsync()).Output);
        Assert.Equal(Own + string.Concat(UfwRules.Select(r => $"ufw {r} comment 'clusterpanel'\n")), _box.Folder.Read("rules"));
        Assert.StartsWith(AfterRules, _box.Folder.Read("etc/ufw/after.rules"), StringComparison.Ordinal);
        Assert.Contains("-A clusterpanel-input -p tcp --dport 2379:2380 -j clusterpanel-members", Lines("loaded"));
        var ours = await _box.RunAsync($"{ShellTexts.CleaningFunctions}\nour_ufw_rules");
        Assert.Equal(UfwRules, ours.Output.Split('\n')[..^1]);
    }

    [Theory]
    [InlineData(true, "etc/ufw/after.rules", "--dport 2381 -j clusterpanel-members")]
    [InlineData(false, "etc/firewalld/services/clusterpanel-members.xml", "port=\"2381\"")]
    public async Task OpenFirewall_MetricsAreSwitchedOnAndOff_Follows(bool isUfw, string file, string rule)
    {
        (isUfw ? (Action)(() => PretendUfw("")) : () => PretendFirewalld("--get-policies"))();
        await OpenAsync();

        foreach (var isOn in (bool[])[true, false])
        {
            var spec = Samples.Spec() with { Metrics = isOn };
            var commands = new OpenFirewall().Commands(Samples.Input().With(spec), spec.Members[0]);
            Assert.NotEqual("right\n", (await _box.RunAsync(commands[0].Script, Members)).Output);

            await _box.RunAsync(Samples.Fence.Guard(commands[1].Script), Members);

            Assert.Equal("right\n", (await _box.RunAsync(commands[0].Script, Members)).Output);
            Assert.Equal(isOn, _box.Folder.Read(file).Contains(rule, StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task OpenFirewall_UfwIsOpenToAllAsInVersion12_LosesThoseRules()
    {
        string[] old = ["allow 2379:2380,6443,10250,30000:32767/tcp", "allow 8472,30000:32767/udp", "route allow to 100.64.0.0/10"];
        PretendUfw(string.Concat(old.Select(r => $"ufw {r} comment 'clusterpanel'\n")));

        await OpenAsync();

        Assert.Equal("right\n", (await LookAsync()).Output);
        Assert.Equal(
            ["allow 6443,30000:32767/tcp", "allow 30000:32767/udp", "allow from 100.64.0.0/10", "route allow from 100.64.0.0/10"],
            Lines("rules").Select(r => r[4..^23])
        );
    }

    [Fact]
    public async Task ListMembers_UfwAndOtherMembers_ReplacesOnlyTheList()
    {
        PretendUfw("");
        await OpenAsync();
        var before = Lines("etc/ufw/after.rules");
        var script = new ListMembersInFirewall().Commands(
            new(Samples.ClusterId, Samples.Spec(), Samples.Package()),
            Samples.Spec().Members[0]
        );
        Assert.StartsWith(
            "ufw lists other members",
            (await _box.RunAsync(script[0].Script, OtherMembers)).Output,
            StringComparison.Ordinal
        );

        Assert.Equal(0, (await _box.RunAsync(Samples.Fence.Guard(script[1].Script), OtherMembers)).ExitCode);

        Assert.Equal("right\n", (await _box.RunAsync(script[0].Script, OtherMembers)).Output);
        Assert.Equal(
            ["# clusterpanel members fedcba9876543210", "-A clusterpanel-members -s 10.0.0.19/32 -j ACCEPT"],
            Lines("etc/ufw/after.rules").Except(before)
        );
        Assert.Equal(
            ["# clusterpanel members 0123456789abcdef", "-A clusterpanel-members -s 10.0.0.12/32 -j ACCEPT"],
            before.Except(Lines("etc/ufw/after.rules"))
        );
    }

    [Fact]
    public async Task ListMembers_Firewalld_ChangesItsIpsetWithoutAReload()
    {
        PretendFirewalld("--get-policies");
        await OpenAsync();
        _box.Folder.Write("calls", "");
        var script = new ListMembersInFirewall().Commands(
            new(Samples.ClusterId, Samples.Spec(), Samples.Package()),
            Samples.Spec().Members[0]
        );

        Assert.Equal(0, (await _box.RunAsync(Samples.Fence.Guard(script[1].Script), OtherMembers)).ExitCode);

        Assert.Equal("add 10.0.0.19\nremove 10.0.0.12\n", _box.Folder.Read("calls"));
        Assert.Contains("  <entry>10.0.0.19</entry>", Lines("etc/firewalld/ipsets/clusterpanel.xml"));
    }

    // It has policies, and a port that would be closed by the next reload.
    [Fact]
    public async Task OpenFirewall_Firewalld_GetsFilesOfItsOwnAndKeepsWhatIsOpenNow()
    {
        PretendFirewalld("--get-policies");
        Assert.Equal("firewalld rejects the cluster's packets\n", (await LookAsync()).Output);

        await OpenAsync();

        Assert.Equal("right\n", (await LookAsync()).Output);
        Assert.Contains("  <port protocol=\"tcp\" port=\"2379-2380\"/>", Lines("etc/firewalld/services/clusterpanel-members.xml"));
        Assert.DoesNotMatch("2379|10250|8472", _box.Folder.Read("etc/firewalld/services/clusterpanel.xml"));
        Assert.Contains("<source address=\"100.64.0.0/10\"/>", _box.Folder.Read("etc/firewalld/zones/clusterpanel.xml"));
        Assert.Equal(3, Directory.GetFiles(_box.Folder["etc/firewalld/policies"]).Length);
        Assert.Equal("-q --reload\n-q --zone=public --add-port=2222/tcp\n", _box.Folder.Read("calls"));
        var kept = _box.Globalize(_box.Folder.Read("var/lib/clusterpanel/before/kept")).Split('\n')[..^1];
        Assert.All(kept, f => Assert.True(HostSnapshot.IsKept(f), f));
        Assert.Equal(7, kept.Count(f => f.StartsWith("/etc/firewalld/", StringComparison.Ordinal)));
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
              *--query-*) exit 1 ;;
              '--zone=public --add-service=clusterpanel')
                printf '<zone>\n  <service name="clusterpanel"/>\n</zone>\n' > {{_box.Folder.Path}}/etc/firewalld/zones/public.xml ;;
            esac

            """
        );

        await OpenAsync();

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

        Assert.Equal(0, (await _box.RunPlannedAsync("firewall", worker, "open-firewall", Members)).ExitCode);

        Assert.Equal(tracked, _box.Folder.Read("proc/sys/net/ipv4/vs/conntrack"));
        Assert.Equal("right\n", (await _box.RunPlannedAsync("firewall", worker, "firewall", Members)).Output);
    }

    private Task<ToolResult> LookAsync() => _box.RunPlannedAsync("firewall", "h1", "firewall", Members);

    private async Task OpenAsync()
    {
        var result = await _box.RunPlannedAsync("firewall", "h1", "open-firewall", Members);
        Assert.True(result.ExitCode == 0, result.ToString());
    }

    private string[] Lines(string file) => _box.Folder.Read(file).Split('\n')[..^1];

    private void PretendUfw(string rules)
    {
        _box.Folder.Write("etc/ufw/ufw.conf", "ENABLED=yes\n");
        _box.Folder.Write("etc/ufw/after.rules", AfterRules);
        _box.Folder.Write("rules", rules);
        _box.Folder.Program("systemctl", "exit 3\n");
        _box.Folder.Program("iptables-restore", "cat > loaded\n");
        _box.Folder.Program("iptables", "[ \"$2\" != -S ] || grep -e \"^-A $3 \" loaded\n");
        _box.Folder.Program(
            "ufw",
            """
            all="$*"
            case $all in
              'show added') cat rules ;;
              *delete*) grep -vxF "ufw ${all%delete *}${all#*delete } comment 'clusterpanel'" rules > kept; mv kept rules ;;
              *) echo "ufw ${all% comment *} comment '${all##* comment }'" >> rules ;;
            esac

            """
        );
    }

    private void PretendFirewalld(string options)
    {
        _box.Folder.Program("systemctl", "[ \"$*\" = 'is-active -q firewalld' ]\n");
        _box.Folder.Program(
            "firewall-cmd",
            $$"""
            case "$*" in
              --help) echo ' {{options}}' ;;
              *--query-source*) [ -e {{_box.Folder.Path}}/loaded ] ;;
              *--get-entries) cat {{_box.Folder.Path}}/loaded ;;
              *--add-entries-from-file=*) sed 's/^/add /' "${3#*=}" >> {{_box.Folder.Path}}/calls ;;
              *--remove-entries-from-file=*) sed 's/^/remove /' "${3#*=}" >> {{_box.Folder.Path}}/calls ;;
              --get-active-zones) printf 'public\n  interfaces: eth0\n' ;;
              --list-all-zones)
                echo 'public (active)'
                echo '  services: ssh'
                if [ -e {{_box.Folder.Path}}/loaded ]; then echo '  ports: '; else echo '  ports: 2222/tcp'; fi ;;
              *)
                echo "$*" >> {{_box.Folder.Path}}/calls
                sed -n 's,.*<entry>\(.*\)</entry>,\1,p' etc/firewalld/ipsets/clusterpanel.xml > {{_box.Folder.Path}}/loaded ;;
            esac

            """
        );
    }
}
