using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Preflight;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>
/// Hosts as people have them: firewalls that accept only SSH, folders and files that are links to another disk, lines of an earlier
/// cluster, proxies, and difficult networks. A cluster works on them, and they are given back as they were.
/// </summary>
[Slow]
public sealed class DifficultHostsTests
{
    private const string MoveMore = """
        chmod 750 /data/opt
        echo own > /opt/own
        mkdir -p /opt/cni /data/cni
        ln -s /data/cni /opt/cni/bin
        echo own > /data/cni/own
        echo '/swapfile none swap sw 0 0' >> /etc/fstab
        cp -a /etc/fstab /data/fstab
        ln -sf /data/fstab /etc/fstab
        chgrp adm /data/hosts /data/fstab
        chmod 664 /data/hosts /data/fstab
        """;

    private const string ReadLinks = "readlink /opt /opt/cni/bin /etc/hosts /etc/fstab";

    private const string ReadDisk = """
        [ -d /data ] || exit 0
        find /data -printf '%y %M %u %g %p %l\n'
        find /data -type f -exec sha256sum {} +
        """;

    // As on Ubuntu. Only its name and its file exist. kubeadm gives this path of the first master to all nodes.
    private const string Resolved = """
        systemd-run --quiet --unit=systemd-resolved sleep infinity
        mkdir -p /run/systemd/resolve
        cp /etc/resolv.conf /run/systemd/resolve/resolv.conf
        """;

    // h1 and h2 are masters.
    private static readonly Dictionary<string, string[]> Faults = new()
    {
        ["h1"] = ["linked-opt", "linked-hosts", "ufw"],
        ["h2"] = ["proxy", "ufw"],
        ["h3"] = ["linked-opt", "linked-hosts", "other-api-address", "no-default-route", "firewalld"],
        ["h4"] = ["other-nameserver", "forward-drop", "strict-filter", "small-packets", "podman-network"],
    };

    private static readonly string[] Linked = ["h1", "h3"];
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(6);

    [Fact]
    public async Task CreateAndReset_DifficultHosts_SucceedsAndGivesThemBack()
    {
        await using var scenario = await Scenario.BeginAsync(4);
        var lab = scenario.Lab;
        await Task.WhenAll(Faults.Select(f => lab.PlantAsync(f.Key, f.Value)));
        await Task.WhenAll(Linked.Select(h => lab.RunAsync(h, MoveMore)));
        await lab.RunAsync("h1", Resolved);

        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 2, Scenario.Simulator!);
        var report = await scenario.Backend.Preflight.RunAsync(request, null, None);
        Assert.DoesNotContain(PreflightIssue.Of(report.Rows), i => i.Verdict == Verdict.Failed);
        var before = await TakeAsync(lab);

        var deployment = await scenario.StartAsync(request);
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);
        foreach (var host in Linked)
        {
            Assert.Equal("/data/opt\n/data/cni\n/data/hosts\n/data/fstab\n", await lab.RunAsync(host, ReadLinks));
        }

        Assert.Contains("allow 6443,30000:32767/tcp comment", await lab.RunAsync("h2", "ufw show added"));
        Assert.Matches("ip saddr .* tcp dport 10250 accept", await lab.RunAsync("h3", "nft list chain inet firewalld input"));
        Assert.Equal("10.103.97.2\n", await lab.RunAsync("h3", "getent ahosts apiserver.cluster.local | awk '{ print $1 }' | sort -u"));
        Assert.NotEqual("", await lab.RunAsync("h3", "ip route show 10.96.0.0/16"));
        Assert.Equal("resolvConf: /etc/resolv.conf\n", await lab.RunAsync("h3", "grep '^resolvConf' /var/lib/kubelet/config.yaml"));

        await scenario.DoAsync(new ResetCluster(deployment.ClusterId, []), Limit);
        Assert.Empty(HostSnapshot.Compare(before, await TakeAsync(lab)));
    }

    // All hosts, and the disks to which their links lead.
    private static async Task<IReadOnlyList<string>> TakeAsync(LabHosts lab)
    {
        var hosts = await Task.WhenAll(
            lab.Hosts.Select(async h =>
            {
                string[] lines = [.. await HostSnapshot.TakeAsync(lab, h.Name), .. (await lab.RunAsync(h.Name, ReadDisk)).Split('\n')];
                return lines.Select(l => $"{h.Name}: {l}");
            })
        );
        return [.. hosts.SelectMany(l => l)];
    }
}
