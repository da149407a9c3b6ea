using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Three masters and two workers with the lab's application, whose owner does only what doctor advises after each change.</summary>
internal sealed class SequenceRun(Scenario scenario, Doctor doctor, IReadOnlyList<Host> hosts)
{
    private const int MostAdvice = 6;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly SequenceRequests _requests = new(scenario, doctor, hosts);

    public Doctor Doctor => doctor;

    /// <summary>The cluster has both addresses, a Secret, and a backup of that.</summary>
    public static async Task<SequenceRun> CreateAsync(Scenario scenario, HttpClient api)
    {
        await using var upstream = await LabUpstream.WithGatewayAsync(await RealPackage.OfAsync("1.34"));
        var package = Path.Combine(scenario.DataDirectory, "kube-with-gateway.tar.gz");
        File.Move(await upstream.BuildWithGatewayAsync(), package);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync([.. hosts.Take(5)], 3, package);
        request.Settings = request.Settings with
        {
            FloatingIp = new SharedAddress(scenario.Lab, 150).Address,
            GatewayIp = new SharedAddress(scenario.Lab, 160).Address,
        };
        request.AddOns = ["traefik"];
        var creation = await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit);
        await LabApplication.PublishAsync(scenario.Lab);
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create secret generic first --from-literal=word=made-up");
        await scenario.DoAsync(new BackUpCluster(creation.ClusterId), Limit);
        return new(scenario, new(scenario, api, creation.ClusterId), hosts);
    }

    public async Task TakeAsync(SequenceStep step)
    {
        await doctor.NoteAsync($"=== {step}");
        var database = Path.Combine(scenario.DataDirectory, "older.backup");
        var change = await _requests.OfAsync(step);
        if (step.Mishap == Mishap.OlderDatabase)
        {
            await SqliteBackup.TakeAsync(Path.Combine(scenario.DataDirectory, "clusterpanel.db"), database);
        }

        if (step.Mishap == Mishap.WorkerOff)
        {
            await WhileOffAsync(change);
        }
        else
        {
            await EndAsync(await scenario.StartAsync(change), stops: step.Mishap == Mishap.Stopped);
        }

        if (step.Mishap == Mishap.OlderDatabase)
        {
            await scenario.RestorePanelAsync(database);
            File.Delete(database);
        }

        await FollowAdviceAsync();
    }

    /// <summary>Asserts that nothing is left of the mishaps.</summary>
    public async Task IsWholeAsync()
    {
        await doctor.NoteAsync("=== the end");
        var file = Path.Combine(scenario.DataDirectory, "cluster.yaml");
        await File.WriteAllTextAsync(file, await doctor.SucceedsAsync("export"), None);
        await doctor.SucceedsAsync("diff", "-f", file);

        // Unlike the record, a plan also has the nodes that have joined after an older database. A repair stores them.
        var spec = (await scenario.Backend.Changes.PreviewAsync(new BackUpCluster(doctor.Id), None)).Plan.Spec;
        if (spec.Members.Count > (await scenario.Backend.Clusters.FindAsync(doctor.Id, None))!.Spec.Members.Count)
        {
            await doctor.SucceedsAsync("repair", "h5", "--yes");
        }

        if (hosts.All(h => spec.Holds(h.Id)))
        {
            await scenario.DoAsync(new RemoveNodes(doctor.Id, [], [hosts[5].Id], [], new()), Limit);
        }

        var free = hosts.FirstOrDefault(h => !spec.Holds(h.Id)) ?? hosts[5];
        await scenario.DoAsync(new ReplaceMaster(doctor.Id, hosts[1].Id, free.Id, PoweredOff: false, new()), Limit);
        await doctor.IsHealthyAsync();
        await doctor.SucceedsAsync("doctor", "--test");
        Assert.Equal(
            "made-up",
            await scenario.Lab.RunAsync(free.Name, $"{Life.Kubectl} get secret first -o 'jsonpath={{.data.word}}' | base64 -d")
        );

        // Each replica needs a worker of its own, and the sequence may have removed one.
        var replicas = Math.Min(2, (await scenario.Backend.Clusters.FindAsync(doctor.Id, None))!.Spec.Workers.Count());
        var ready = $"{Life.Kubectl} get deployment application -o 'jsonpath={{.status.readyReplicas}}'";
        await scenario.UntilHostAsync("h1", $"[ \"$({ready})\" -ge {replicas} ]", TimeSpan.FromMinutes(3));
    }

    private async Task EndAsync(Deployment deployment, bool stops)
    {
        var half = (await scenario.Backend.Journal.ReadPlanAsync(deployment.Id, None)).Stages.Sum(s => s.Hosts.Count) / 2;
        var now = await scenario.UntilAsync(deployment, (d, attempts) => d.IsFinished || (stops && attempts.Count >= half), Limit);
        if (now.IsFinished)
        {
            await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);
            return;
        }

        await scenario.Backend.Deployments.CancelAsync(deployment.Id, None);
        now = await scenario.UntilAsync(deployment, (d, _) => d.IsFinished, Limit);
        await doctor.NoteAsync($"{now.Status}: {now.Reason}");
    }

    // The owner skips the worker when a step waits for it. A change that refuses to start without it runs after its return.
    private async Task WhileOffAsync(ClusterChange change)
    {
        await scenario.Lab.DoAsync("kill", "h5");
        Deployment deployment;
        try
        {
            deployment = await scenario.StartAsync(change);
        }
        catch (Exception refusal) when (refusal is ConflictException or InvalidInputException)
        {
            await doctor.NoteAsync($"refused: {refusal.Message}");
            await scenario.Lab.DoAsync("start", "h5");
            await FollowAdviceAsync();
            await scenario.DoAsync(change, Limit);
            return;
        }

        var now = await scenario.UntilAsync(deployment, (d, attempts) => d.IsFinished || attempts.Any(WaitsForWorker), Limit);
        if (now.Status != DeploymentStatus.Succeeded)
        {
            await scenario.Backend.Deployments.SkipAsync(deployment.Id, hosts[4].Id, None);
        }

        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);
        await scenario.Lab.DoAsync("start", "h5");
    }

    private bool WaitsForWorker(Attempt attempt) =>
        attempt.HostId == hosts[4].Id && attempt.EndedAt is null && DateTimeOffset.UtcNow - attempt.StartedAt > TimeSpan.FromSeconds(10);

    private async Task FollowAdviceAsync()
    {
        for (var followed = 0; await doctor.AdviceAsync() is { } command; followed++)
        {
            Assert.True(followed < MostAdvice, $"The advice does not end: {string.Join(' ', command)}");
            await doctor.SucceedsAsync([.. command, "--yes"]);
        }
    }
}
