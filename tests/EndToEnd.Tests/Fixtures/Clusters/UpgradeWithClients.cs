using System.Globalization;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Upgrades a cluster while clients on a worker use its API through the virtual IP, and pods with a budget run.</summary>
internal static class UpgradeWithClients
{
    private const string Kubectl = Life.Kubectl;
    private const string Vip = "10.103.97.2";
    private const string Client = "h4";
    private const string MasterStage = "upgrade-control-plane-";

    private const string Guarded = "/apis/apps/v1/namespaces/default/deployments/guarded";

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    /// <summary>The panel is killed in the second master. Clients and pods notice nothing, and a new node gets the new version.</summary>
    public static async Task RunAsync()
    {
        var limit = 40 * Minute;
        await using var scenario = await Scenario.BeginAsync(6);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, [.. hosts.Take(5)], 3, await RealPackage.OfAsync("1.33"));
        var version = (await scenario.Backend.Clusters.FindAsync(id, None))!.Spec.Version;
        await scenario.Lab.ApplyAsync("h1", Life.Deployment("guarded", 3, "") + Life.Budget(version, 2));
        await scenario.UntilHostAsync("h1", $"{Kubectl} rollout status deployment/guarded --timeout=10s", 5 * Minute);
        await scenario.Lab.RunAsync("h1", $"{Kubectl} create configmap kept --from-literal=a=b");
        var kept = await KeptAsync(scenario);
        var next = await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync("1.34"));
        var target = Assert.Single(await scenario.Backend.Upgrades.TargetsAsync(id, None));
        Assert.Null(target.Obstacle);
        Assert.Equal([next.Id], target.Hops);
        Assert.Empty(await UpgradeLab.FailedChecksAsync(scenario, id, next));

        await using var health = await HealthWitness.BeginAsync(scenario, id);
        var clients = await VipClients.StartAsync(scenario.Lab, Client, "h1", Vip, 10);
        await WatchPodsAsync(scenario);
        await WatchDnsAsync(scenario);
        clients.Mark("upgraded, the panel killed meanwhile");
        var upgrade = await scenario.StartAsync(new UpgradeCluster(id, target.Hops));
        await UntilSecondMasterAsync(scenario, upgrade, limit);
        await scenario.Panel.KillAsync();
        await scenario.Panel.StartAsync(LabUpstream.Setting);
        await scenario.EndsAsync(upgrade, DeploymentStatus.Succeeded, limit);
        var phases = await clients.EndAsync();
        var queries = await scenario.Lab.RunAsync(Client, "systemctl stop watch-dns; cat /root/dns.log");
        var unanswered = queries.Count(q => q != '+');
        var moved = (await scenario.LogAsync(upgrade)).Count(l => l.Text.StartsWith("pod \"coredns-", StringComparison.Ordinal));
        var table = $"{VipClients.Table(phases)}\n{moved} pods of the DNS moved; {unanswered} of {queries.Length} queries got no answer.\n";
        await File.WriteAllTextAsync(Path.Combine(Repository.Output, "vip-clients-upgrade-real.md"), table, None);

        await UpgradeLab.RunsAsync(scenario, id, next, 5);
        Assert.Equal(kept, await KeptAsync(scenario));
        await CertificateFiles.AreLongAsync(scenario, ["h1", "h2", "h3"], [Client, "h5"]);
        Assert.True(await FewestPodsAsync(scenario) >= 2, "the budget of the pods was not respected");
        Assert.All(phases, p => Assert.True(p.Failed == 0, table));
        Durations.Record("no API: upgrade", phases.Max(p => p.Gap));
        Assert.True(queries.Length > 100 && unanswered <= 2 * moved, table);

        await scenario.DoAsync(new AddNodes(id, [], [hosts[5].Id]), limit);
        await UpgradeLab.RunsAsync(scenario, id, next, 6);
        await health.StayedHealthyAsync();
        health.AssertNoMismatch();
    }

    private static Task<string> KeptAsync(Scenario scenario) =>
        scenario.Lab.RunAsync("h1", $"{Kubectl} get configmap kept -o 'jsonpath={{.metadata.uid}} {{.metadata.resourceVersion}}'");

    // Until kubeadm replaces a static pod of the second master, or the upgrade has ended.
    private static Task UntilSecondMasterAsync(Scenario scenario, Deployment upgrade, TimeSpan limit) =>
        Poll.UntilAsync(
            async () =>
            {
                var masters = (await scenario.Backend.Journal.ListAttemptsAsync(upgrade.Id, None))
                    .Where(a => a.Stage.StartsWith(MasterStage, StringComparison.Ordinal))
                    .OrderBy(a => a.StartedAt)
                    .ToList();
                return (await scenario.Backend.Journal.FindAsync(upgrade.Id, None))!.IsFinished
                    || (
                        masters.Count > 1
                        && (await scenario.LogAsync(upgrade)).Any(l =>
                            l.Stage == masters[1].Stage && l.Text.Contains(" new manifest to ", StringComparison.Ordinal)
                        )
                    );
            },
            "kubeadm to replace a static pod of the second master",
            limit
        );

    // Notes twice a second how many of the pods are available.
    private static Task<string> WatchPodsAsync(Scenario scenario) =>
        scenario.Lab.RunAsync(
            Client,
            $$"""
            cat > /root/watch-pods <<'SH'
            #!/bin/sh
            curl -sfN --rate 2/s --max-time 1 -w '\n' {{VipClients.Admin}} 'https://{{Vip}}:6443{{Guarded}}?pretty=false&n=[1-100000]' |
              sed -un -e '/"kind":"Deployment"/!d' -e 's/.*"availableReplicas":\([0-9]*\).*/\1/p' -e t -e 's/.*/0/p' > /root/pods.log
            SH
            chmod 755 /root/watch-pods
            systemd-run -q --unit=watch-pods /root/watch-pods
            """
        );

    // Asks the cluster's DNS for kubernetes.default twice a second, and notes + for each answer and - for each lost query.
    private static Task<string> WatchDnsAsync(Scenario scenario) =>
        scenario.Lab.RunAsync(
            Client,
            """
            cat > /root/watch-dns <<'PERL'
            use IO::Socket::INET;
            use IO::Select;
            $| = 1;
            my $query = pack('n6 (C/a*)*', 1, 0x100, 1, 0, 0, 0, qw(kubernetes default svc cluster local), '') . pack('nn', 1, 1);
            while (1) {
              my ($socket, $answer) = (IO::Socket::INET->new(PeerAddr => '10.96.0.10:53', Proto => 'udp'), '');
              $socket->recv($answer, 512) if $socket && $socket->send($query) && IO::Select->new($socket)->can_read(2);
              print length $answer > length $query ? '+' : '-';
              select undef, undef, undef, 0.5;
            }
            PERL
            systemd-run -q --unit=watch-dns -p StandardOutput=file:/root/dns.log perl /root/watch-dns
            """
        );

    private static async Task<int> FewestPodsAsync(Scenario scenario) =>
        int.Parse(
            await scenario.Lab.RunAsync(Client, "systemctl stop watch-pods; sort -n /root/pods.log | head -n 1"),
            CultureInfo.InvariantCulture
        );
}
