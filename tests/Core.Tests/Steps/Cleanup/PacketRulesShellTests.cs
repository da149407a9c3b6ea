using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Removes rules with the real nft, in a network namespace of the test that stands for a host without iptables.</summary>
public sealed class PacketRulesShellTests : IDisposable
{
    private const string Own = """
        nft add table ip filter
        nft add chain ip filter INPUT '{ type filter hook input priority 0; }'
        nft add rule ip filter INPUT tcp dport 4242 drop
        """;

    private const string Earlier = """
        nft add table ip6 calico
        nft add chain ip filter KUBE-FIREWALL
        nft add rule ip filter KUBE-FIREWALL ip saddr 10.9.9.9 drop
        nft add rule ip filter INPUT jump KUBE-FIREWALL
        """;

    // As kube-proxy and Calico write them, with the programs in their images.
    private const string Cluster = """
        iptables-nft -t nat -N KUBE-SERVICES
        iptables-nft -t nat -N KUBE-SVC-1
        iptables-nft -t nat -A KUBE-SVC-1 -p tcp -j DNAT --to-destination 10.0.0.1:6443
        iptables-nft -t nat -A KUBE-SERVICES -d 10.96.0.1 -m comment --comment 'default/kubernetes:https cluster IP' -j KUBE-SVC-1
        iptables-nft -t nat -A OUTPUT -m comment --comment 'kubernetes service portals' -j KUBE-SERVICES
        ip6tables-nft -t mangle -N KUBE-PROXY-CANARY
        nft add chain ip filter KUBE-FIREWALL
        nft add rule ip filter KUBE-FIREWALL ip saddr 10.8.8.8 drop
        nft add chain ip filter cali-INPUT
        nft add rule ip filter INPUT goto cali-INPUT
        for table in 'ip calico' 'arp calico-arp' 'ip cni_hostport'; do nft add table $table; nft add chain $table rules; done
        """;

    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData(Own, "")]
    [InlineData(Own + "\n" + Earlier, "")]
    [InlineData(Own, "nft add chain ip filter ufw-track-input; nft add rule ip filter INPUT jump ufw-track-input")]
    public async Task Clean_WithoutIptables_LeavesExactlyTheRulesOfOthers(string before, string addedLater)
    {
        Tool.Require("iptables-nft");
        Assert.SkipUnless(
            (await Tool.RunAsync("/bin/sh", "-c", "unshare -n nft add table arp a")).ExitCode == 0,
            "needs root and nftables"
        );
        _box.Folder.Write("var/lib/clusterpanel/before/state", "");
        var script = _box.Folder.Write(
            "script",
            _box.Localize(
                $"""
                set -eu
                {before}
                {ShellScript.Text("state-function")}
                state > /var/lib/clusterpanel/before/state || :
                {addedLater}
                nft -s list ruleset > before
                {Cluster}
                {ShellTexts.CleaningFunctions}
                tools=
                {ShellScript.Text("remove-nft-rules")}
                nft -s list ruleset > after
                our_chains
                """
            )
        );

        var result = await _box.RunAsync($"unshare -n sh {script}");

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Empty(result.Output);
        Assert.Equal(_box.Folder.Read("before"), _box.Folder.Read("after"));
    }
}
