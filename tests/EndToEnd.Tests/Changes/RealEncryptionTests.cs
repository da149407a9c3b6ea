using System.Text;
using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Files, the audit log and the encryption of Secrets, as real API servers and etcd show them.</summary>
[Slow]
public sealed class RealEncryptionTests
{
    private const string Scheduling = "/srv/own/scheduler.yaml";
    private const string Encrypted = "k8s:enc:secretbox:v1:clusterpanel:";
    internal const string Plain = "only-for-the-api";
    private const string Log = "/var/log/kubernetes/audit/audit.log";

    private const string Configuration = $"""
        apiVersion: kubeadm.k8s.io/v1beta3
        kind: ClusterConfiguration
        scheduler:
          extraArgs:
            config: {Scheduling}
        """;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly string Value = Convert.ToBase64String(Encoding.UTF8.GetBytes(Plain));
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    [Fact]
    public async Task SwitchedOnLater_AfterAFailedChange_EncryptsEverySecretAndReachesANewMaster()
    {
        var package = await RealPackage.OfAsync("1.34");
        await using var scenario = await Scenario.BeginAsync(2);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync([hosts[0]], 1, package);
        request.Settings = request.Settings with { KubeadmConfiguration = Configuration, Files = Scheduler("parallelism: 3") };
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create secret generic kept --from-literal=a={Plain}");
        Assert.Contains(Plain, await StoredAsync(scenario), StringComparison.Ordinal);

        // The API server already encrypts when the scheduler rejects its file.
        var wanted = request.Settings with { EncryptsSecrets = true, AuditLog = new(), Files = Scheduler("parallelism: 4") };
        var failing = await scenario.StartAsync(new ChangeSettings(id, wanted with { Files = Scheduler("noSuchField: 4") }));
        Assert.Contains(
            "noSuchField",
            (await scenario.EndsAsync(failing, DeploymentStatus.Failed, Limit)).Reason?.English,
            StringComparison.Ordinal
        );
        await scenario.Lab.RunAsync("h1", $"grep 'parallelism: 3' {Scheduling} && pgrep -f '[d]ecrypt-secrets'");
        var add = new AddNodes(id, [hosts[1].Id], []);
        await Assert.ThrowsAsync<ConflictException>(() => scenario.StartAsync(add));

        await scenario.DoAsync(new ChangeSettings(id, wanted), Limit);
        await AssertEncryptedAsync(scenario);
        await scenario.DoAsync(add, Limit);

        await scenario.Lab.RunAsync("h2", $"grep 'parallelism: 4' {Scheduling}");
        await AssertReadsAndAuditsAsync(scenario, 1);
        await scenario.DoAsync(new ResetCluster(id, []), Limit);
        await scenario.Lab.RunAsync("h2", "test ! -e /srv/own && test ! -e /etc/kubernetes/clusterpanel");
    }

    [Fact]
    public async Task SwitchedOnAtCreation_ThenOff_DecryptsAndKeepsTheKey()
    {
        var package = await RealPackage.OfAsync("1.20");
        await using var scenario = await Scenario.BeginAsync(1);
        var request = await scenario.RequestAsync(await scenario.AddHostsAsync(await scenario.RootPasswordAsync()), 1, package);
        var without = request.Settings;
        request.Settings = without with { EncryptsSecrets = true, AuditLog = new() };
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create secret generic kept --from-literal=a={Plain}");
        await AssertEncryptedAsync(scenario);
        await AssertReadsAndAuditsAsync(scenario, 0);

        await scenario.DoAsync(new ChangeSettings(id, without), Limit);

        Assert.DoesNotContain(Encrypted, await StoredAsync(scenario), StringComparison.Ordinal);
        await scenario.Lab.RunAsync("h1", "pgrep -f '[d]ecrypt-secrets' && ! pgrep -f '[a]udit-policy'");
        Assert.NotNull((await scenario.Backend.Clusters.FindAsync(id, None))!.Spec.EncryptionKey);
    }

    private static MasterFile[] Scheduler(string field)
    {
        var text = $"""
            apiVersion: kubescheduler.config.k8s.io/v1
            kind: KubeSchedulerConfiguration
            clientConnection:
              kubeconfig: /etc/kubernetes/scheduler.conf
            {field}
            """;
        return [new(Scheduling, ClusterSecret.Of(Encoding.UTF8.GetBytes(text)))];
    }

    private static Task<string> StoredAsync(Scenario scenario) =>
        scenario.Lab.RunAsync("h1", $"{LabHosts.Etcdctl} get --prefix /registry/secrets/");

    internal static async Task AssertEncryptedAsync(Scenario scenario)
    {
        var stored = await StoredAsync(scenario);
        Assert.Contains($"/default/kept\n{Encrypted}", stored, StringComparison.Ordinal);
        Assert.Equal(stored.Split("/registry/secrets/").Length, stored.Split(Encrypted).Length);
        Assert.DoesNotContain(Plain, stored, StringComparison.Ordinal);
        var file = await scenario.Lab.RunAsync("h1", "cat /etc/kubernetes/clusterpanel/encrypt-secrets.yaml");
        scenario.Canaries.Add("the encryption key", file.Split('"')[1]);
    }

    internal static async Task AssertReadsAsync(Scenario scenario, int master)
    {
        var (name, address) = scenario.Lab.Hosts[master];
        var secret = await scenario.Lab.RunAsync(name, $"{Life.Kubectl} --server https://{address}:6443 get secret kept -o yaml");
        Assert.Contains(Value, secret, StringComparison.Ordinal);
    }

    private static async Task AssertReadsAndAuditsAsync(Scenario scenario, int master)
    {
        var (name, _) = scenario.Lab.Hosts[master];
        await AssertReadsAsync(scenario, master);
        await scenario.UntilHostAsync(name, $"grep -q 'secrets/kept.*kubernetes-admin' {Log}", TimeSpan.FromMinutes(1));
        await scenario.Lab.RunAsync(name, $"! grep -F {Value} {Log}");
    }
}
