using System.Text.Json.Nodes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;
using static ClusterPanel.EndToEnd.Tests.BadDaysOfParts;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>With the wizard's defaults and the gateway, each part that fails is a finding, and a repair says the truth.</summary>
[Slow]
public sealed class BadDayOfPartsTests
{
    private const int MostSeconds = 150;

    private static readonly string[] Nodes = ["h1", "h2", "h3", "h4", "h5"];
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Parts_FailTogether_AreNamedAndHealed()
    {
        await using var scenario = await Scenario.BeginAsync(5);
        using var api = await scenario.ApiAsync();
        var doctor = await CreateAsync(scenario, api);
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);

        foreach (var (number, round) in Rounds.Index())
        {
            var days = round.Where(day => Scenario.Faults?.Any(f => day.Report.Contains(f, StringComparison.Ordinal)) != false).ToList();
            if (days.Count == 0)
            {
                continue;
            }

            // h4 then holds the gateway IP.
            await scenario.Lab.RunAsync("h5", "systemctl restart clusterpanel-gateway-ip");
            await Task.WhenAll(days.Select(day => OnAsync(scenario, day, day.Plant)));
            var seconds = await Task.WhenAll(days.Select(day => doctor.HasAsync(day.Finding, day.Remedy)));
            await doctor.NoteAsync(string.Join('\n', days.Zip(seconds, (day, s) => $"{day.Report}: found after {s:0} s")));
            Assert.All(seconds, s => Assert.InRange(s, 0, MostSeconds));
            await ShootAsync(browser, $"/clusters/{doctor.Id}", "Degraded", $"bad-parts-{number + 1}");

            foreach (var day in days)
            {
                await HealAsync(scenario, doctor, day);
            }

            await doctor.IsHealthyAsync();
        }
    }

    [Fact]
    public async Task Cluster_HasWhatOnlyPodsOrTimeShow_IsJudgedRightly()
    {
        await using var scenario = await Scenario.BeginAsync(5);
        using var api = await scenario.ApiAsync();
        var doctor = await CreateAsync(scenario, api);
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);

        await LoseLargePacketsAsync(scenario, doctor, browser);
        await KillThePanelInATestAsync(scenario, doctor);
        await LetOnlyPodsReachDnsAsync(scenario, doctor);
        await StallEtcdAsync(scenario, api, doctor);
    }

    [Fact]
    public async Task Quiet_ForFifteenMinutes_RaisesNoAlarm()
    {
        await using var scenario = await Scenario.BeginAsync(5);
        using var api = await scenario.ApiAsync();
        var doctor = await CreateAsync(scenario, api);

        // The time is what this proves.
        var since = DateTimeOffset.UtcNow;
        await Task.Delay(TimeSpan.FromMinutes(15), TestContext.Current.CancellationToken);

        await HealthWitness.AssertNoNewAlarmAsync(scenario, doctor.Id, since);
    }

    private static async Task LoseLargePacketsAsync(Scenario scenario, Doctor doctor, Browser browser)
    {
        await scenario.Lab.RunAsync("h4", string.Join('\n', LargePackets.Select(rule => $"iptables -w -I {rule}")));
        var (code, output) = await doctor.RunAsync("doctor", "--test");
        Assert.Equal(1, code);
        Assert.Matches(@"\nh4 +passed +passed +passed +FAILED +passed +passed\n", output);
        Assert.Single(output.Split("FAILED").Skip(1));
        await doctor.FindsAsync("Large packets between pods on h4 .* MTU", "TestCluster");
        var failed = await scenario.Backend.Journal.FindLastTestAsync(doctor.Id, None);
        await ShootAsync(browser, $"/deployments/{failed!.Id}", "Test results", "test-failed");

        await scenario.Lab.RunAsync("h4", string.Join('\n', LargePackets.Select(rule => $"iptables -w -D {rule}")));
        await browser.Page.GotoAsync($"/clusters/{doctor.Id}");
        await browser.Link("Test again").ClickAsync();
        await browser.Button("Test cluster").ClickAsync();
        await Assertions.Expect(browser.Page.GetByText("Passed", new() { Exact = true })).ToHaveCountAsync(32, new() { Timeout = 90_000 });
        await browser.Link("Test again").WaitForAsync();
        await browser.ShootAsync("test-passed");
        await browser.Page.GotoAsync("/about");
        var passed = await scenario.Backend.Journal.FindLastTestAsync(doctor.Id, None);
        Durations.Record("a test of three masters and two workers", (passed!.EndedAt - passed.StartedAt)!.Value.TotalSeconds);
        await doctor.IsHealthyAsync();
    }

    private static async Task KillThePanelInATestAsync(Scenario scenario, Doctor doctor)
    {
        var test = await scenario.StartAsync(new Core.Changes.TestCluster(doctor.Id));
        await scenario.UntilHostAsync("h5", "systemctl is-active clusterpanel-test", TimeSpan.FromMinutes(2));
        await scenario.Panel.KillAsync();
        await scenario.Panel.StartAsync();
        await scenario.EndsAsync(test, DeploymentStatus.Succeeded, TimeSpan.FromMinutes(5));

        foreach (var node in Nodes)
        {
            Assert.Empty(await scenario.Lab.RunAsync(node, "find /usr/local/lib /etc/kubernetes -name 'clusterpanel-t[er]*'"));
        }

        const string Objects = $"{Kubectl} -n kube-system get pods,services,ingresses -o name";
        await scenario.UntilHostAsync("h1", $"! {Objects} | grep clusterpanel-t", TimeSpan.FromMinutes(1));
    }

    private static async Task LetOnlyPodsReachDnsAsync(Scenario scenario, Doctor doctor)
    {
        var since = DateTimeOffset.UtcNow;
        await scenario.Lab.ApplyAsync("h1", DnsPolicy);
        await Task.WhenAll(Nodes.Select(node => scenario.Lab.RunAsync(node, $"iptables -w -I {DnsOnlyForPods}")));
        Assert.DoesNotContain("not tested", await doctor.SucceedsAsync("repair", "h5", "--yes"), StringComparison.Ordinal);

        // The time is what this proves: three readings.
        await Task.Delay(TimeSpan.FromSeconds(95), TestContext.Current.CancellationToken);
        await HealthWitness.AssertNoNewAlarmAsync(scenario, doctor.Id, since);
    }

    private static async Task StallEtcdAsync(Scenario scenario, HttpClient api, Doctor doctor)
    {
        await OnAsync(scenario, EtcdStalls, EtcdStalls.Plant);
        var seconds = await doctor.FindsAsync(EtcdStalls.Finding, EtcdStalls.Remedy);
        await doctor.NoteAsync($"the stalls were found after {seconds:0} s");
        Assert.InRange(seconds, 0, MostSeconds);

        // The time is what this proves: four more stalls.
        await Task.Delay(TimeSpan.FromSeconds(100), TestContext.Current.CancellationToken);
        var history = (await api.GetFromJsonAsync<JsonNode>($"api/v1/clusters/{doctor.Id}/history", None))!["items"]!.AsArray();
        await doctor.NoteAsync($"{history}");
        var periods = history.TakeWhile(entry => entry!["deployment"] is null && $"{entry["level"]}" != "Healthy").ToList();
        Assert.InRange(DateTimeOffset.UtcNow - (DateTimeOffset)periods[^1]!["from"]!, TimeSpan.FromSeconds(95), TimeSpan.FromMinutes(5));
        Assert.All(periods, period => Assert.DoesNotContain("Rebuild", $"{period}", StringComparison.Ordinal));
        await OnAsync(scenario, EtcdStalls, EtcdStalls.ByHand!);
    }

    private static async Task HealAsync(Scenario scenario, Doctor doctor, BadDay day)
    {
        if (day.RepairSays is { } refusal)
        {
            var (code, output) = await doctor.RunAsync("repair", day.Hosts, "--yes");
            Assert.True(code == 1 && output.Contains(refusal, StringComparison.Ordinal), output);
        }

        await (day.ByHand is { } script ? (Task)OnAsync(scenario, day, script) : doctor.SucceedsAsync("repair", day.Hosts, "--yes"));
        await OnAsync(scenario, day, day.Afterwards);
    }

    private static Task<string[]> OnAsync(Scenario scenario, BadDay day, string script) =>
        Task.WhenAll(day.Hosts.Split(' ').Select(host => scenario.Lab.RunAsync(host, script)));

    // Leaves the page again, because the panel reads a cluster more often while somebody looks at it.
    internal static async Task ShootAsync(Browser browser, string page, string text, string name)
    {
        await browser.Page.GotoAsync(page);
        await browser.Page.GetByText(text).First.WaitForAsync();
        await browser.ShootAsync(name);
        await browser.Page.GotoAsync("/about");
    }

    internal static async Task<Doctor> CreateAsync(Scenario scenario, HttpClient api)
    {
        await using var upstream = await LabUpstream.WithGatewayAsync(await RealPackage.OfAsync("1.34"));
        var package = Path.Combine(scenario.DataDirectory, "kube-with-gateway.tar.gz");
        File.Move(await upstream.BuildWithGatewayAsync(), package);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 3, package);
        var hardened = Core.Clusters.HardeningProfile.Choose(request.Settings, Core.Clusters.HardeningLevel.Standard);
        request.Settings = hardened with
        {
            FloatingIp = new SharedAddress(scenario.Lab, 150).Address,
            GatewayIp = new SharedAddress(scenario.Lab, 151).Address,
        };
        request.AddOns = ["traefik"];
        var creation = await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, TimeSpan.FromMinutes(15));
        var doctor = new Doctor(scenario, api, creation.ClusterId);
        await doctor.IsHealthyAsync();
        return doctor;
    }
}
