using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Faults;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>
/// All certificates of a cluster are valid for long. openssl and kubeadm check every file on every node and every served certificate: after
/// the creation, after renewals during which the panel is killed, with other names, on nodes that joined later, and after kubeadm's own
/// renewal.
/// </summary>
[Slow]
public sealed class CertificatesTests
{
    private const string Added = "k8s.example.org";
    private const string Configuration =
        "KUBECONFIG=/etc/kubernetes/admin.conf kubectl -n kube-system get configmap kubeadm-config "
        + "-o 'jsonpath={.data.ClusterConfiguration}'";
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Certificates_CreatedRenewedAndJoinedLater_AreValidFor98Years()
    {
        Assert.SkipWhen(RealPackage.Missing is not null, RealPackage.Missing ?? "");

        string[] masters = ["h1", "h2", "h3"];
        var worker = "h4";
        var kill = new FaultPoint("renew-certificates-h2", "h2", FaultMoment.During, FaultAction.Kill)
        {
            Command = "running kube-apiserver |",
            After = TimeSpan.FromSeconds(1),
        };
        await using var scenario = await Scenario.BeginAsync(6, faults: [kill]);
        var limit = TimeSpan.FromMinutes(15);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var created = await scenario.StartAsync(
            await scenario.RequestAsync([.. hosts.Take(masters.Length + 1)], masters.Length, await RealPackage.AnyAsync())
        );
        await scenario.EndsAsync(created, DeploymentStatus.Succeeded, limit);
        var id = created.ClusterId;
        var before = await CertificateFiles.AreLongAsync(scenario, masters, [worker]);

        var clients = await VipClients.StartAsync(scenario.Lab, worker, "h1", "10.103.97.2", 10);
        clients.Mark("all certificates renewed, the panel killed meanwhile");
        var renewed = await scenario.StartAsync(new RenewCertificates(id, [], []));
        await Poll.UntilAsync(() => Task.FromResult(scenario.Panel.HasEnded), "the panel to be killed", limit);
        await scenario.Panel.StartAsync();
        await scenario.EndsAsync(renewed, DeploymentStatus.Succeeded, limit);
        var after = await CertificateFiles.AreLongAsync(scenario, masters, [worker]);
        Assert.All(
            before.Where(f => !f.Key.EndsWith("/ca.crt", StringComparison.Ordinal) && !f.Key.EndsWith("-ca.crt", StringComparison.Ordinal)),
            f => Assert.NotEqual(f.Value, after[f.Key])
        );
        Assert.All(before.Where(f => f.Key.EndsWith("ca.crt", StringComparison.Ordinal)), f => Assert.Equal(f.Value, after[f.Key]));
        await IsStoredKubeconfigAsync(masters[^1]);

        clients.Mark("a name added");
        await DoAsync(new ChangeApiServerNames(id, [Added, "10.77.0.9"]));
        var phases = await clients.EndAsync();
        await File.WriteAllTextAsync(Path.Combine(Repository.Output, "vip-clients-renewal-real.md"), VipClients.Table(phases), None);
        await HaveNameAsync(true, masters);
        await DoAsync(new AddNodes(id, [hosts[4].Id], [hosts[5].Id]));
        await CertificateFiles.AreLongAsync(scenario, [.. masters, "h5"], [worker, "h6"]);
        await HaveNameAsync(true, "h5");

        // A manual renewal for a year is reported and fixed. Without --config, kubeadm 1.31 and later use the cluster's 99 years.
        var last = hosts[masters.Length - 1];
        await scenario.Lab.RunAsync(
            last.Name,
            "kubeadm config print init-defaults > /tmp/defaults.yaml && kubeadm certs renew all --config /tmp/defaults.yaml"
        );
        var read = await scenario.Backend.Certificates.ReadAsync((await ClusterAsync())!, None);
        var shorter = read.MadeForLess((await ClusterAsync())!.Spec);
        Assert.Equal(
            [
                "admin.conf",
                "apiserver",
                "apiserver-etcd-client",
                "apiserver-kubelet-client",
                "controller-manager.conf",
                "etcd-healthcheck-client",
                "etcd-peer",
                "etcd-server",
                "front-proxy-client",
                "scheduler.conf",
            ],
            shorter.Select(c => c.RenewedAs!).Distinct().Order(StringComparer.Ordinal)
        );
        Assert.All(shorter, c => Assert.Equal(last.Name, c.HostName));
        await DoAsync(new RenewCertificates(id, [.. shorter.Select(c => c.RenewedAs!).Distinct()], [last.Id]));
        await CertificateFiles.AreLongAsync(scenario, [last.Name], []);

        await DoAsync(new ChangeApiServerNames(id, []));
        await HaveNameAsync(false, [.. masters, "h5"]);

        // The number of failed requests is reported.
        Durations.Record("no API: certificates renewed", phases.Max(p => p.Gap));

        Task DoAsync(ClusterChange change) => scenario.DoAsync(change, limit);

        Task<Cluster?> ClusterAsync() => scenario.Backend.Clusters.FindAsync(id, None);

        async Task IsStoredKubeconfigAsync(string master)
        {
            var inside = (
                await scenario.Lab.RunAsync(master, "sed -n 's/^ *client-certificate-data: *//p' /etc/kubernetes/admin.conf")
            ).Trim();
            Assert.Contains(
                inside,
                await scenario.Backend.AdminKubeconfig.DownloadAsync((await ClusterAsync())!, hosts[0].Address, None),
                StringComparison.Ordinal
            );
        }

        async Task HaveNameAsync(bool there, params string[] of)
        {
            foreach (var master in of)
            {
                var names = await scenario.Lab.RunAsync(
                    master,
                    $"{CertificateFiles.Served(Address(master), 6443)} | openssl x509 -noout -ext subjectAltName"
                );
                Assert.Contains("DNS:apiserver.cluster.local", names, StringComparison.Ordinal);
                Assert.Equal(there, names.Contains($"DNS:{Added}", StringComparison.Ordinal));
                Assert.Equal(there, names.Contains("IP Address:10.77.0.9", StringComparison.Ordinal));
            }

            Assert.Equal(there, (await scenario.Lab.RunAsync("h1", Configuration)).Contains(Added, StringComparison.Ordinal));
        }

        string Address(string host) => scenario.Lab.Hosts.Single(h => h.Name == host).Address;
    }
}
