using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using static ClusterPanel.Core.Monitoring.HealthLevel;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Failures of a real Kubernetes, as the API, the pages and a webhook report them.</summary>
[Slow]
public sealed class RealHealthTests
{
    // What a member requests when its database reaches the quota.
    private const string RaiseAlarm = """
        cd /etc/kubernetes/pki/etcd
        ask() { curl -sSf --cacert ca.crt --cert server.crt --key server.key "https://127.0.0.1:2379/v3/maintenance/$1" -d "$2"; }
        member=$(ask status '{}' | sed 's/.*"member_id": *"\([0-9]*\)".*/\1/')
        ask alarm "{\"action\":\"ACTIVATE\",\"memberID\":\"$member\",\"alarm\":\"NOSPACE\"}"
        """;

    private const string ExpireCertificate = """
        cd /etc/kubernetes/pki/etcd
        openssl x509 -x509toreq -in healthcheck-client.crt -key healthcheck-client.key -copy_extensions copy |
          openssl x509 -req -copy_extensions copy -CA ca.crt -CAkey ca.key -days 0 -out expired && mv expired healthcheck-client.crt
        """;

    private const string PauseImage = "ctr -n k8s.io images list -q | grep -m 1 /pause:";
    private const string DropSsh = "INPUT -p tcp --dport 22 -j DROP";

    [Fact]
    public async Task Failures_OneAfterTheOther_EachHasOneFindingOneAlarmAndOneEnd()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        var package = await RealPackage.OfAsync("1.34");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(4, postgres.ConnectionString);
        var (lab, hosts) = (scenario.Lab, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()));
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 3, package);
        await using var health = await HealthWitness.BeginAsync(scenario, id);

        Durations.Record("a dead master is found, unwatched", await health.KillAsync("h2", Degraded));
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await scenario.UntilHostAsync("h1", $"{Life.Kubectl} get node h2 | grep NotReady", TimeSpan.FromMinutes(3));
        await health.AlarmsAsync(browser, "one-master", "Master h2 does not respond. One more failure stops the cluster.", "Replace");
        await lab.DoAsync("start", "h2");
        await health.RecoversAsync();
        await health.ShowsAsync(browser, "healthy");

        Durations.Record("a dead master shows on an open page", await health.KillAsync("h1", Degraded, browser));
        await health.AlarmsAsync(browser, "first-master", "Master h1 does not respond.", "Replace");
        Durations.Record("a lost quorum shows on an open page", await health.KillAsync("h3", Down, browser));
        await health.AlarmsAsync(browser, "two-masters", "Masters h1, h3 do not respond, so etcd has lost its quorum.", "RecoverEtcd");
        await Task.WhenAll(lab.DoAsync("start", "h1"), lab.DoAsync("start", "h3"));
        await health.RecoversAsync();

        await lab.RunAsync("h4", "systemctl stop kubelet");
        await health.BecomesAsync(Degraded);
        await scenario.UntilHostAsync("h1", $"{Life.Kubectl} get node h4 | grep NotReady", TimeSpan.FromMinutes(3));
        await health.AlarmsAsync(browser, "kubelet", "Worker h4 is not Ready. The unit kubelet.service is inactive.", "Repair");
        await scenario.DoAsync(new RepairNodes(id, [hosts[3].Id]), TimeSpan.FromMinutes(5));
        await health.RecoversAsync();

        await lab.RunAsync("h1", RaiseAlarm);
        await health.BecomesAsync(Down);
        await health.AlarmsAsync(browser, "etcd-alarm", "etcd's database is full (alarm NOSPACE)", "FreeSpace");
        await scenario.DoAsync(new FreeEtcdSpace(id), TimeSpan.FromMinutes(5));
        await health.RecoversAsync();

        await Task.WhenAll(hosts.Select(h => lab.RunAsync(h.Name, $"iptables -w -I {DropSsh}")));
        await health.BecomesAsync(Unknown);
        await health.AlarmsAsync(browser, "no-access", "The panel cannot reach h1, h2, h3", "CheckAccess");
        await Task.WhenAll(hosts.Select(h => lab.RunAsync(h.Name, $"iptables -w -D {DropSsh}")));
        await health.RecoversAsync();
        await health.ShowsAsync(browser, "afterwards");

        health.AssertNoMismatch();
        browser.AssertClean();
    }

    [Fact]
    public async Task NetworkAndCertificate_FailWhileAllNodesWork_EachHasOneFindingOneAlarmAndOneEnd()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        var package = await RealPackage.OfAsync("1.34");
        await using var scenario = await Scenario.BeginAsync(3);
        var (lab, hosts) = (scenario.Lab, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()));
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 2, package);
        await using var health = await HealthWitness.BeginAsync(scenario, id);
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);

        var dropWorker = $"INPUT -s {hosts[2].Address} -p tcp --dport 6443 -j DROP";
        await lab.RunAsync("h2", $"iptables -w -I {dropWorker}");
        await health.BecomesAsync(Degraded);
        await health.AlarmsAsync(browser, "balancer", "The load balancer on h3 cannot reach the running API server on h2.", "Diagnose");
        await lab.RunAsync("h2", $"iptables -w -D {dropWorker}");
        await health.RecoversAsync();

        await lab.RunAsync("h1", $"{Life.Kubectl} -n kube-system set image deployment/coredns coredns=$({PauseImage})");
        await health.BecomesAsync(Degraded);
        await health.AlarmsAsync(browser, "dns", "The cluster's DNS has 1 of 2 pods ready.", "Diagnose");
        await lab.RunAsync("h1", $"{Life.Kubectl} -n kube-system rollout undo deployment/coredns");
        await health.RecoversAsync();

        // Without its page, the panel reads certificates once a day.
        await lab.RunAsync("h1", ExpireCertificate);
        await browser.Page.GotoAsync($"/clusters/{id}/certificates");
        await health.BecomesAsync(Degraded);
        await health.AlarmsAsync(browser, "certificate", "h1: the certificate in /etc/kubernetes/pki/etcd/health", "RenewCertificates");
        await scenario.DoAsync(new RenewCertificates(id, ["etcd-healthcheck-client"], [hosts[0].Id]), TimeSpan.FromMinutes(5));
        await health.RecoversAsync();

        health.AssertNoMismatch();
        browser.AssertClean();
    }
}
