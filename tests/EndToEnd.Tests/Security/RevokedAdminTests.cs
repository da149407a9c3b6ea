using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The administrator's kubeconfig stays revoked, whatever happens to the cluster afterwards.</summary>
[Slow]
public sealed class RevokedAdminTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Revocation_AfterKillsRestoresAnUpgradeAndJoins_StillHolds()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var user = await CreateAsync(scenario, api, "1.33");
        var older = await BackUpAsync(scenario, user);
        List<string> revoked = [await DownloadAsync(scenario, user)];
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create clusterrolebinding own --clusterrole view --user {AdminGroup.User}");

        await RevokeWithKillsAsync(scenario, user);
        await AreRefusedAsync(scenario, user, revoked, "h1");
        await user.SucceedsAsync("backups", "restore", $"{older}", "--yes");
        await AreRefusedAsync(scenario, user, revoked, "h1");
        await user.SucceedsAsync("upgrade", "--pkg-url", await RealPackage.OfAsync("1.34"), "--yes");
        await AreRefusedAsync(scenario, user, revoked, "h1");

        // The master goes back to the older version, so it is built from the backup.
        await user.SucceedsAsync("backups", "restore", $"{older}", "--yes");
        await AreRefusedAsync(scenario, user, revoked, "h1");
        await scenario.DoAsync(new AddNodes(user.Id, [hosts[1].Id, hosts[2].Id], []), Limit);
        await AreRefusedAsync(scenario, user, revoked, "h1", "h2", "h3");

        revoked.Add(await DownloadAsync(scenario, user));
        await scenario.Lab.DoAsync("kill", "h3");
        Assert.Contains("unreachable: h3", await user.SucceedsAsync("kubeconfig", "--revoke-admin", "--yes"), StringComparison.Ordinal);
        await scenario.Lab.DoAsync("start", "h3");
        await user.HasAsync("admin.conf is from before the last revocation", "Repair");
        await user.SucceedsAsync("repair", "h3", "--yes");
        await user.SucceedsAsync("renew", "--certificate", "admin.conf", "--yes");
        await AreRefusedAsync(scenario, user, revoked, "h1", "h2", "h3");
        await user.IsHealthyAsync();
    }

    // The panel makes the files of these masters, and kubeadm writes admin.conf anew in an upgrade.
    [Fact]
    public async Task Rebuild_WithTheFirstVersionThatCanRevoke_KeepsTheNewGroup()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        using var api = await scenario.ApiAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var user = await CreateAsync(scenario, api, "1.29");
        List<string> revoked = [await DownloadAsync(scenario, user)];

        await user.SucceedsAsync("kubeconfig", "--revoke-admin", "--yes");
        await user.SucceedsAsync("upgrade", "--pkg-url", await RealPackage.OfAsync("1.30"), "--yes");
        await AreRefusedAsync(scenario, user, revoked, "h1");
        await scenario.DoAsync(new AddNodes(user.Id, [hosts[1].Id], []), Limit);
        await user.SucceedsAsync("rebuild", "h2", "--yes");
        await AreRefusedAsync(scenario, user, revoked, "h1", "h2");
    }

    private static async Task<Doctor> CreateAsync(Scenario scenario, HttpClient api, string version)
    {
        var first = (await scenario.Backend.Hosts.ListAsync(None)).Single(h => h.Name == "h1");
        var request = await scenario.RequestAsync([first], 1, await RealPackage.OfAsync(version));
        return new(
            scenario,
            api,
            (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId
        );
    }

    private static async Task<Guid> BackUpAsync(Scenario scenario, Doctor user)
    {
        await user.SucceedsAsync("backups", "create", "--yes");
        return (await scenario.Backend.Backups.ListAsync(user.Id, None))[0].Id;
    }

    private static async Task<string> DownloadAsync(Scenario scenario, Doctor user) =>
        await scenario.Backend.AdminKubeconfig.DownloadAsync((await scenario.Backend.Clusters.FindAsync(user.Id, None))!, null, None);

    // After each kill, the panel's stored file must still work.
    private static async Task RevokeWithKillsAsync(Scenario scenario, Doctor user)
    {
        var deployment = await scenario.StartAsync(new RevokeAdminKubeconfig(user.Id));
        var cluster = (await scenario.Backend.Clusters.FindAsync(user.Id, None))!;
        foreach (var stage in (string[])["admit-admin-group", "renew-certificates", "unbind-revoked"])
        {
            await scenario.UntilAsync(deployment, (_, attempts) => attempts.Any(a => a.Stage == stage), Limit);
            await scenario.Panel.KillAsync();
            await user.NoteAsync($"killed in {(await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None))[^1].Stage}");
            Assert.NotEmpty((await scenario.Backend.Api.ReadAsync(cluster, None)).Nodes);
            await scenario.Panel.StartAsync(LabUpstream.Setting);
        }

        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);
    }

    // Reading a log shows that the API server still reaches kubelet.
    private static async Task AreRefusedAsync(Scenario scenario, Doctor user, List<string> revoked, params string[] masters)
    {
        var current = await DownloadAsync(scenario, user);
        foreach (var (name, address) in scenario.Lab.Hosts.IntersectBy(masters, h => h.Name))
        {
            var kubectl = $"kubectl --server https://{address}:6443 --kubeconfig /dev/stdin";
            foreach (var file in revoked)
            {
                Assert.Contains(
                    "(Forbidden)",
                    await scenario.Lab.RunAsync(name, $"{kubectl} get pods -A 2>&1 || :", file),
                    StringComparison.Ordinal
                );
            }

            await scenario.Lab.RunAsync(name, $"{kubectl} -n kube-system logs etcd-{name} --tail 1", current);
            await scenario.Lab.RunAsync(name, $"{Life.Kubectl} get nodes && kubectl --kubeconfig /root/.kube/config get nodes");
        }
    }
}
