using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

[Slow]
public sealed class RealQuotaTests
{
    [Fact]
    public async Task Quota_RaisedWhileTheDatabaseIsFull_LetsTheClusterWriteAgain()
    {
        await using var scenario = await Scenario.BeginAsync(1);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 1, await RealPackage.OfAsync("1.34"));
        const string Manifest = "/etc/kubernetes/manifests/etcd.yaml";
        await scenario.Lab.RunAsync("h1", $"sed -i '/quota-backend/d; s/^    - etcd$/&\\n    - --quota-backend-bytes=8000000/' {Manifest}");
        await scenario.UntilHostAsync(
            "h1",
            $"{LabHosts.Etcdctl} put /filler $(head -c 90000 /dev/zero | base64 -w 0); {LabHosts.Etcdctl} alarm list | grep NOSPACE",
            TimeSpan.FromMinutes(5)
        );

        await scenario.DoAsync(new ChangeEtcdQuota(id, 4), BackedUpCluster.Limit);

        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create configmap written && [ $(stat -c %a {Manifest}) = 600 ]");
    }
}
