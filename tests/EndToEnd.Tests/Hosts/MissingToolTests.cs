using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The fix for a missing command, with the real apt and a repository in a folder of the host.</summary>
[Slow]
public sealed class MissingToolTests
{
    private const string Check = "tools";
    private const string Installed = "dpkg -l";

    // The host's conntrack becomes a package that needs another one. The owner's package needs that one too.
    private const string Prepare = """
        set -e
        mkdir -p /srv/repository; cd /srv/repository
        install -D -t conntrack/usr/sbin /usr/sbin/conntrack
        for package in conntrack:library library:libc6 owners:library; do
          name=${package%:*}
          mkdir -p "$name/DEBIAN"
          printf 'Package: %s\nDepends: %s\nVersion: 1\nArchitecture: all\nMaintainer: lab\nDescription: lab\n' "$name" "${package#*:}" |
            tee "$name/DEBIAN/control" >> Packages
          dpkg-deb -b "$name"
          printf 'Filename: %s\nSize: %s\nSHA256: %.64s\n\n' "$name.deb" "$(wc -c < "$name.deb")" "$(sha256sum "$name.deb")" >> Packages
        done
        dpkg --purge conntrack
        rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*
        """;

    // Only a panel that was built without the tools offers it, but every panel accepts it.
    private static readonly string Fix = ShellScript.Text(
        typeof(HostFix).Assembly,
        "install-debs",
        ("NAME", "conntrack"),
        ("COMMANDS", "conntrack"),
        ("PACKAGES", "conntrack")
    );

    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Fix_ConntrackIsMissing_InstallsItUntilItIsUndone()
    {
        await using var scenario = await Scenario.BeginAsync(1);
        await scenario.Lab.RunAsync("h1", Prepare);
        var before = await scenario.Lab.RunAsync("h1", Installed);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 1, Scenario.Simulator!);

        Assert.Contains("Check this host's repositories", (await Assert.ThrowsAsync<CommandFailedException>(FixAsync)).Message);

        await scenario.Lab.RunAsync("h1", "echo 'deb [trusted=yes] file:/srv/repository ./' > /etc/apt/sources.list");
        await FixAsync();
        var finding = await JudgeAsync();
        Assert.Equal((Verdict.Ok, "all installed"), (finding.Verdict, finding.Measured.English));
        await scenario.Backend.Fixes.UndoAsync(hosts[0].Id, Check, None);
        Assert.Equal(before, await scenario.Lab.RunAsync("h1", Installed));

        await FixAsync();
        await scenario.Lab.RunAsync("h1", "apt-get -y install owners");
        await scenario.Backend.Fixes.UndoAsync(hosts[0].Id, Check, None);
        await scenario.Lab.RunAsync(
            "h1",
            $"{Installed} | grep '^ii  library ' && ! command -v conntrack && [ ! -e /var/lib/clusterpanel ]"
        );

        async Task FixAsync()
        {
            Assert.Equal("from the panel: conntrack", (await JudgeAsync()).Measured.English);
            await scenario.Backend.Fixes.FixAsync(hosts[0].Id, Check, Fix, null, None);
        }

        async Task<Finding> JudgeAsync()
        {
            var report = await scenario.Backend.Preflight.RunAsync(request, null, None);
            return report.Rows[0][Check];
        }
    }
}
