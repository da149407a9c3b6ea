using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Data.Sqlite;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The oldest Kubernetes, whose kubeadm has other phases, objects and groups.</summary>
[Slow]
public sealed class LatentFailureTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task DailyTest_NoNodeCouldJoin_FindsItAndAJoinCreatesThePermissions()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        using var api = await scenario.ApiAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync([hosts[0]], 1, await RealPackage.OfAsync("1.17"));
        var creation = await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit);
        var user = new Doctor(scenario, api, creation.ClusterId);
        await GetsNoIrrevocableKubeconfigAsync(scenario, user);
        await user.IsHealthyAsync();

        const string Bindings = "kubeadm:nodes-kubeadm-config kubeadm:kubelet-config-1.17";
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} -n kube-system delete rolebinding {Bindings}");
        await AgeByADayAsync(scenario);
        await user.HasAsync("Failed tests: 1.*No node could join.*forbidden", "TestCluster");
        Assert.True((await scenario.Backend.Journal.FindLastTestAsync(user.Id, None))!.IsDailyTest);

        await scenario.DoAsync(new AddNodes(user.Id, [], [hosts[1].Id]), Limit);
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} -n kube-system get rolebinding {Bindings}");

        // The repair repeats the failed test.
        await user.SucceedsAsync("repair", "h2", "--yes");
        await user.SucceedsAsync("doctor");
    }

    private static async Task GetsNoIrrevocableKubeconfigAsync(Scenario scenario, Doctor user)
    {
        var file = Path.Combine(scenario.DataDirectory, "downloaded");
        await user.SucceedsAsync("kubeconfig", "--admin", "-o", file);
        var kubeconfig = await File.ReadAllTextAsync(file, None);
        File.Delete(file);

        var data = Regex.Match(kubeconfig, """client-certificate-data"?: *"?([\w+/=]+)""").Groups[1].Value;
        using var certificate = X509Certificate2.CreateFromPem(Encoding.ASCII.GetString(Convert.FromBase64String(data)));
        Assert.DoesNotContain("system:masters", certificate.Subject, StringComparison.Ordinal);
        await scenario.Lab.RunAsync("h1", "kubectl --kubeconfig /dev/stdin auth can-i '*' '*'", kubeconfig);
    }

    // A cluster has its first daily test on the day after its creation. The column counts microseconds.
    private static async Task AgeByADayAsync(Scenario scenario)
    {
        await using var connection = new SqliteConnection($"Data Source={Path.Combine(scenario.DataDirectory, "clusterpanel.db")}");
        await connection.OpenAsync(None);
        await using var command = connection.CreateCommand();
        command.CommandText = "update Clusters set CreatedAt = CreatedAt - $day";
        command.Parameters.AddWithValue("$day", TimeSpan.MicrosecondsPerDay);
        await command.ExecuteNonQueryAsync(None);
    }
}
