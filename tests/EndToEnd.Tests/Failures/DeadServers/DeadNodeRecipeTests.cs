using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The manual's settings for noticing dead nodes sooner.</summary>
[Slow]
public sealed class DeadNodeRecipeTests
{
    private static readonly string[] Masters = ["h1", "h2", "h3"];
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Settings_OfTheManual_NoticeADeadWorkerSoonerAndAccuseNoOtherNode()
    {
        var page = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", "dead-nodes.md"), None);
        var package = await RealPackage.OfAsync("1.34");
        await using var scenario = await Scenario.BeginAsync(5);
        using var api = await scenario.ApiAsync();
        var lab = scenario.Lab;
        var request = await scenario.RequestAsync(await scenario.AddHostsAsync(await scenario.RootPasswordAsync()), 3, package);
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        var user = new Doctor(scenario, api, id);
        var recipe = page.Split("```yaml\n")[1].Split("```")[0];
        await scenario.DoAsync(new ChangeSettings(id, request.Settings with { KubeadmConfiguration = recipe }), Limit);
        var application = await LabApplication.StartAsync(lab, "h4");

        await NoOtherNodeIsAccusedAsync("h1", "none", () =>
            Task.WhenAll(Masters.Select(m => lab.RunAsync(m, "pkill -STOP -x etcd; sleep 8; pkill -CONT -x etcd")))
        );

        var leader = await LeaderAsync(lab);
        await NoOtherNodeIsAccusedAsync(Masters.First(m => m != leader), leader, () => lab.DoAsync("kill", leader));
        await lab.DoAsync("start", leader);
        await user.IsHealthyAsync();

        var death = LabApplication.Now;
        await lab.DoAsync("kill", "h5");
        var failures = (await application.RequestsAsync(death, 70)).Where(r => !r.IsOk).Select(r => r.At).ToList();
        await user.NoteAsync($"a worker with a replica loses power: {failures.Count} requests fail, the last after {failures.Max():0} s");
        Assert.InRange(failures.Max(), 0, 30);

        // The taint of a node that was not Ready is gone within seconds, but the time of its condition shows it.
        async Task NoOtherNodeIsAccusedAsync(string master, string dead, Func<Task> fault)
        {
            const string Ready =
                """{range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].lastTransitionTime}{"\n"}{end}""";
            var read = $"{Life.Kubectl} get nodes -o 'jsonpath={Ready}' | grep -v '^{dead} '";
            var before = await lab.RunAsync(master, read);
            var start = LabApplication.Now;
            await fault();
            var requests = await application.RequestsAsync(start, 80);
            await user.NoteAsync($"dead: {dead}. {requests.Count(r => !r.IsOk)} of {requests.Count} requests fail");
            Assert.Equal(before, await lab.RunAsync(master, read));
        }
    }

    private static async Task<string> LeaderAsync(LabHosts lab)
    {
        const string Holder = $"{Life.Kubectl} -n kube-system get lease kube-controller-manager -o 'jsonpath={{.spec.holderIdentity}}'";
        return (await lab.RunAsync("h1", Holder)).Split('_')[0];
    }
}
