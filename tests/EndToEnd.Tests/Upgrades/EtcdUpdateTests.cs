using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Upgrades to 1.34 from an etcd that is too old for it.</summary>
[Slow]
public sealed class EtcdUpdateTests
{
    private const string Patch = "registry.k8s.io/etcd:3.5.32-0";
    private const string HasPatch = "grep -q /etcd:3.5.32-0 /etc/kubernetes/manifests/etcd.yaml";
    private const string Images = "ctr -n k8s.io images";
    private const string Pinned = $"{Images} ls -q 'labels.\"io.cri-containerd.pinned\"==pinned'";

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    [Fact]
    public async Task RealEtcd_PatchDoesNotStartAtFirst_GoesBackAndIsInstalledByTheRetry()
    {
        var (real133, real134) = (await RealPackage.OfAsync("1.33"), await RealPackage.OfAsync("1.34"));
        var folder = Directory.CreateTempSubdirectory("clusterpanel-upstream-").FullName;
        try
        {
            var options = (await LabPackage.MakeAsync("upstream", "up", folder, real134)).Split('\n');
            var built = await PanelProcess.RunCommandAsync([
                "package",
                "build",
                .. options,
                $"--cache={folder}/cache",
                $"--output={folder}",
            ]);
            await UpgradeAsync(await LabPackage.MakeAsync("real/with-old-etcd", real133, folder), built.Trim());
        }
        finally
        {
            await LabPackage.MakeAsync("upstream", "down", folder);
            Directory.Delete(folder, recursive: true);
        }
    }

    [Fact]
    public async Task ThreeMasters_SecondOfTwoVersionsAndPanelKilled_GetThePatchOneByOne()
    {
        await using var scenario = await Scenario.BeginAsync(4);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 3, await LabPackage.SimulatorAsync("1.32.0"));
        var between = await UpgradeLab.RegisterAsync(scenario, await LabPackage.SimulatorAsync("1.33.0"));
        var last = await UpgradeLab.RegisterAsync(
            scenario,
            await LabPackage.MakeAsync("simulator/make-package", "--as", "1.34.1", "--also-etcd", "3.5.32-0")
        );
        await Task.WhenAll(hosts.Take(3).Select(h => scenario.Lab.SetFaultAsync(h.Name, "etcdctl: version=3.5.21")));

        var upgrade = await scenario.StartAsync(new UpgradeCluster(id, [between.Id, last.Id]));

        var plan = await scenario.Backend.Journal.ReadPlanAsync(upgrade.Id, None);
        var masters = plan.Stages.Where(s => s.Step == "update-etcd").Select(s => s.Hosts.Single().Member).ToList();
        Assert.Equal(3, masters.Count);
        foreach (var (index, master) in masters.Index())
        {
            await scenario.UntilHostAsync(master.HostName, HasPatch, Limit);
            if (index == 1)
            {
                await scenario.Panel.KillAsync();
                await scenario.Panel.StartAsync();
            }

            Assert.DoesNotContain(
                true,
                await Task.WhenAll(masters.Skip(index + 1).Select(m => scenario.Lab.TryAsync(m.HostName, HasPatch)))
            );
            Assert.DoesNotContain(master.Address, await scenario.Lab.RunAsync("h4", "grep ^MASTERS= /etc/clusterpanel/apilb.conf"));
            // Until now, the member reports the old patch.
            await scenario.Lab.RunAsync(master.HostName, "sed -i s/3.5.21/3.5.32/ /etc/simulator/faults");
        }

        await scenario.EndsAsync(upgrade, DeploymentStatus.Succeeded, Limit);
        await UpgradeLab.RunsAsync(scenario, id, last, 4);
    }

    private static async Task UpgradeAsync(string old, string built)
    {
        await using var scenario = await Scenario.BeginAsync(1);
        var id = await UpgradeLab.CreateAsync(scenario, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()), 1, old);
        var next = await UpgradeLab.RegisterAsync(scenario, built);
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create secret generic kept --from-literal=a=b");
        await scenario.Lab.RunAsync("h1", $"{Pinned} | grep apiserver:v1.33");

        var upgrade = await scenario.StartAsync(new UpgradeCluster(id, [next.Id]));
        // In one command, because etcd gets the image seconds after its import.
        await scenario.Lab.RunAsync(
            "h1",
            $"until {Pinned} | grep {Patch} && {Pinned} | grep hostgw; do sleep 0.2; done; "
                + $"{Images} tag {Patch} lab.local/etcd:intact && {Images} tag --force lab.local/hostgw:1.0 {Patch}"
        );
        await scenario.EndsAsync(upgrade, DeploymentStatus.Failed, Limit);

        Assert.Contains(await scenario.LogAsync(upgrade), l => l.Text.Contains("back at its previous manifest", StringComparison.Ordinal));
        Assert.Contains("3.5.16", await scenario.Lab.RunAsync("h1", $"{LabHosts.Etcdctl} endpoint status"));

        await scenario.Lab.RunAsync("h1", $"{Images} tag --force lab.local/etcd:intact {Patch} && {Images} rm lab.local/etcd:intact");
        await scenario.Backend.Deployments.RetryAsync(upgrade.Id, null, None);
        await scenario.EndsAsync(upgrade, DeploymentStatus.Succeeded, Limit);

        Assert.Contains(await scenario.LogAsync(upgrade), l => l.Text == $"etcd runs {Patch}");
        await UpgradeLab.RunsAsync(scenario, id, next, 1);
        await scenario.Lab.RunAsync("h1", $"grep /etcd:3.6 /etc/kubernetes/manifests/etcd.yaml && {Life.Kubectl} get secret kept");
        await OwnersEdits.AreNoneAsync(scenario, id);
        var pinned = await scenario.Lab.RunAsync("h1", Pinned);
        Assert.All(next.Manifest.Images, image => Assert.Contains(image, pinned));
        Assert.DoesNotContain(":v1.33", pinned);
    }
}
