using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A worker whose SELinux enforces Debian's policy. Hosts made of namespaces only have the machine's kernel.</summary>
[Slow]
public sealed class SelinuxTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    // The panel's files, and two that it changes. Its copies of the owner's files keep their own types.
    private const string Types = """
        find /etc/clusterpanel /etc/fstab /etc/hosts /usr/bin/kubelet /usr/local/lib/clusterpanel /var/lib/clusterpanel \
          -path /var/lib/clusterpanel/before -prune -o -printf '%H:%Z\n' | cut -d : -f 1,4 | sort -u
        """;

    // As restorecon would set them.
    private const string DefaultTypes = """
        /etc/clusterpanel:etc_t
        /etc/fstab:etc_t
        /etc/hosts:net_conf_t
        /usr/bin/kubelet:bin_t
        /usr/local/lib/clusterpanel:lib_t
        /var/lib/clusterpanel:var_lib_t

        """;

    private const string Labels = """find /etc /opt /root /srv /usr -xdev ! -path '/etc/simulator*' -printf 'label %Z %p\n'""";

    // The panel's services and SSH sessions run in the first two domains, but some commands in others, such as ip and modprobe. Those are
    // denied the files that the shell had open, and do not need them. Such a denial has a path. One for a file that a command opens has a
    // name. tee first tries to create /dev/fd/4, and then opens it.
    private const string Denials = """
        journalctl -q -o cat --since @BEGAN _TRANSPORT=audit + _TRANSPORT=kernel | grep 'avc:  denied' | grep -v 'comm="tee" name="4"' |
          grep -E -e ' scontext=[^ ]*:(initrc|unconfined)_t:' -e ' name="[^"]*(clusterpanel|kube|containerd|apilb)' | sort -u
        """;

    [Fact]
    public async Task Create_WorkerWhoseSelinuxEnforces_ServesAfterARebootAndIsRestored()
    {
        Assert.SkipWhen(LabGuest.Missing is not null, LabGuest.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(1);
        await using var guest = await LabGuest.UpAsync("g1", "--uml", "--selinux", "--mem", "1G");
        await guest.RunAsync("chpasswd", scenario.Passwords);
        await guest.RunAsync(OperatorsThings.Text);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync(), new NewHost(guest.Name, guest.Address));
        var request = await scenario.RequestAsync(hosts, 1, Scenario.Simulator!);
        var before = await LookAsync();
        var began = (await guest.RunAsync("date +%s")).Trim();
        Assert.NotEqual("", await guest.RunAsync("journalctl -q -n 1 _TRANSPORT=audit"));
        await EnforcesAsync();

        var report = await scenario.Backend.Preflight.RunAsync(request, null, None);
        var row = report.Rows.Single(r => r.HostName == "g1");
        Assert.Empty(row.Findings.Where(r => r.Verdict == Verdict.Failed).Select(r => r.Fix));
        var result = row["selinux-apparmor"];
        Assert.Equal((Verdict.Ok, "SELinux"), (result.Verdict, result.Measured));

        var deployment = await scenario.StartAsync(request);
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, TimeSpan.FromMinutes(15));
        await EnforcesAsync();
        Assert.Equal(DefaultTypes, await guest.RunAsync(Types));

        await guest.RebootAsync(scenario, (await scenario.Backend.Clusters.FindAsync(deployment.ClusterId, None))!.Spec);
        await EnforcesAsync();

        await scenario.DoAsync(new ResetCluster(deployment.ClusterId, []), TimeSpan.FromMinutes(10));
        await EnforcesAsync();
        var differences = string.Join('\n', HostSnapshot.Compare(before, await LookAsync()));
        Assert.True(differences.Length == 0, differences);

        async Task<IReadOnlyList<string>> LookAsync() => [.. await guest.SnapshotAsync(), .. (await guest.RunAsync(Labels)).Split('\n')];

        async Task EnforcesAsync()
        {
            Assert.Equal("Enforcing\n", await guest.RunAsync("getenforce"));
            var denials = await guest.RunAsync(Denials.Replace("BEGAN", began, StringComparison.Ordinal));
            Assert.True(denials.Length == 0, denials);
        }
    }
}
