using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Steps;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The planned work that <see cref="LifeOfAClusterTests"/> leaves out, with the other containerd and the other database.</summary>
[Slow]
public sealed class RealMaintenanceTests
{
    [Fact]
    public async Task Cluster_WithContainerd2AndPostgres_IsRenewedMaintainedAndGetsAnotherMaster()
    {
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        var package = await RealPackage.OfAsync("1.34", "--containerd-2");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(5, postgres.ConnectionString);
        var life = await Life.BeginAsync(scenario, "h4", package, TimeSpan.FromMinutes(20));
        await life.DoAsync(new AddNodes(life.Id, life.Ids("h2", "h3"), []));
        Assert.StartsWith("containerd://2.", await NodeAsync("h4", ".status.nodeInfo.containerRuntimeVersion"), StringComparison.Ordinal);

        var before = await CertificateFiles.AreLongAsync(scenario, ["h1", "h2", "h3"], ["h4"]);
        await life.DoAsync(new RenewCertificates(life.Id, [], []));
        var after = await CertificateFiles.AreLongAsync(scenario, ["h1", "h2", "h3"], ["h4"]);
        Assert.All(before.Intersect(after), same => Assert.EndsWith("ca.crt", same.Key, StringComparison.Ordinal));

        await life.DoAsync(new MaintainNodes(life.Id, life.Ids("h2", "h4"), new(new(), new("touch /root/done /run/done"), new(false))));
        foreach (var host in (string[])["h2", "h4"])
        {
            await scenario.Lab.RunAsync(host, "rm /root/done && [ ! -e /run/done ]");
            Assert.Equal("", await NodeAsync(host, ".spec.unschedulable"));
        }

        await life.DoAsync(new ReplaceMaster(life.Id, life.Ids("h1")[0], life.Ids("h5")[0], false, new DrainOptions()));
        await life.IsAsync(["h2", "h3", "h5"], ["h4"]);
        await ClusterUse.PodsRunAsync(scenario, "h5", ["h4", "h5"]);
        await OwnersEdits.AreNoneAsync(scenario, life.Id);

        await life.DoAsync(new ResetCluster(life.Id, []));
        await Task.WhenAll(life.Names.Select(host => life.IsAsBeforeAsync(host, reboot: false)));

        Task<string> NodeAsync(string node, string field) =>
            scenario.Lab.RunAsync("h3", $"{Life.Kubectl} get node {node} -o 'jsonpath={{{field}}}'");
    }
}
