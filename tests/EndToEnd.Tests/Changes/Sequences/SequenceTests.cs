using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Changes combine safely, also if they stop, miss a worker, or are forgotten by the panel.</summary>
[Slow]
public sealed class SequenceTests
{
    public static TheoryData<int> Seeds =>
        [.. (Environment.GetEnvironmentVariable("CLUSTERPANEL_TEST_SEEDS") ?? "1,2,3").Split(',').Select(seed => int.Parse(seed, null))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Drawn_WithOnlyTheAdviceOfDoctor_LeavesAWholeCluster(int seed)
    {
        var steps = SequenceStep.Draw(seed);
        TestContext.Current.TestOutputHelper!.WriteLine($"seed {seed}: {string.Join(", ", steps)}");
        await using var scenario = await Scenario.BeginAsync(6);
        using var api = await scenario.ApiAsync();
        var run = await SequenceRun.CreateAsync(scenario, api);
        await run.Doctor.NoteAsync($"seed {seed}: {string.Join(", ", steps)}");

        foreach (var step in steps)
        {
            await run.TakeAsync(step);
        }

        await run.IsWholeAsync();
    }

    [Fact]
    public async Task Record_IsOlderOrNewerThanNodes_NothingIsRolledBackOrLeftBehind()
    {
        const string Strict = "grep -q admission-control-config-file /etc/kubernetes/manifests/kube-apiserver.yaml";
        await using var scenario = await Scenario.BeginAsync(6);
        using var api = await scenario.ApiAsync();
        var run = await SequenceRun.CreateAsync(scenario, api);
        var lab = scenario.Lab;

        await run.TakeAsync(new(SequenceChange.Images, Mishap.OlderDatabase));
        await lab.RunAsync("h4", "ctr -n k8s.io images ls -q | grep example.org/shop");

        await run.TakeAsync(new(SequenceChange.GatewayIp, Mishap.WorkerOff));
        await lab.RunAsync("h5", "[ ! -e /etc/clusterpanel/gateway-ip.conf ]");

        await run.TakeAsync(new(SequenceChange.Hardening, Mishap.OlderDatabase, Choice: 0));
        await run.TakeAsync(new(SequenceChange.Hardening, Mishap.Stopped, Choice: 1));
        await run.TakeAsync(new(SequenceChange.Repair, Choice: 2));
        await lab.RunAsync("h5", "grep -q 'seccompDefault: true' /var/lib/kubelet/config.yaml");

        await run.IsWholeAsync();
        await lab.RunAsync("h6", Strict);
    }
}
