using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>On a real Kubernetes, the panel names the cause of common failures, and the command that it prints heals them.</summary>
[Slow]
public sealed class BadDayTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Failures_FromPublicReports_HaveTheirCauseAndHeal()
    {
        await using var scenario = await Scenario.BeginAsync(5);
        var (lab, hosts) = (scenario.Lab, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()));
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 3, await RealPackage.OfAsync("1.34"));
        using var api = await scenario.ApiAsync();
        var doctor = new Doctor(scenario, api, id);
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await lab.InstallAsync("h4", null, "ufw");
        await lab.ApplyAsync("h1", BadDaysOfPods.BrokenPods);
        List<string> mismatches = [];
        await doctor.IsHealthyAsync();

        foreach (var day in BadDay.All)
        {
            await TryAsync(day.Report, async () =>
            {
                await OnAsync(day, day.Plant);
                await doctor.NoteAsync($"found after {await doctor.FindsAsync(day.Finding, day.Remedy):0} s");
                await ShootAsync(day);
                if (day.RepairSays is { } refusal)
                {
                    var (code, output) = await doctor.RunAsync("repair", day.Hosts, "--yes");
                    Assert.True(code == 1 && output.Contains(refusal, StringComparison.Ordinal), output);
                }

                Assert.DoesNotContain(
                    "--bundle",
                    day.ByHand is null ? "" : (await doctor.RunAsync("doctor")).Output,
                    StringComparison.Ordinal
                );
                await (day.ByHand is { } script ? OnAsync(day, script) : doctor.HealsAsync());
                await OnAsync(day, day.Afterwards);
            });
        }

        // Before the changes of addresses, because a lab host gets its first address again when it restarts.
        await TryAsync("expired certificates", () => ExpireAsync(scenario, doctor, 5, restarts: ["h1", "h2", "h3"]));
        await TryAsync("kubernetes/kubeadm#338 on a worker", () => MoveAsync(hosts[4], "Remove"));
        await TryAsync("kubernetes/kubeadm#338 on a master", () => MoveAsync(hosts[2], "Replace"));
        await TryAsync("a worker that is Ready", async () => Assert.Equal(0, (await doctor.RunAsync("rebuild", "h4", "--yes")).Code));
        Assert.True(mismatches.Count == 0, string.Join("\n\n", mismatches));

        Task OnAsync(BadDay day, string script) => Task.WhenAll(day.Hosts.Split(' ').Select(h => lab.RunAsync(h, script)));

        // Leaves the page again, because the panel reads a cluster more often while somebody looks at it.
        async Task ShootAsync(BadDay day)
        {
            var name = $"bad-day-{day.Report.Split('#', ' ')[^1]}";
            await browser.Page.GotoAsync($"/clusters/{id}");
            await browser.Page.GetByText("Degraded").First.WaitForAsync();
            await browser.ShootAsync(name);
            if (day.Remedy == "Rebuild")
            {
                await browser.Page.GotoAsync($"/clusters/{id}/nodes/{hosts.Single(h => h.Name == day.Hosts).Id}/rebuild");
                await browser.Button("Rebuild node").WaitForAsync(new() { Timeout = 120_000 });
                await browser.ShootAsync($"{name}-plan", whole: true);
            }

            await browser.Page.GotoAsync("/about");
        }

        async Task MoveAsync(Host host, string whileLost)
        {
            var address = $"{host.Address[..^2]}5{host.Address[^1]}";
            await lab.RunAsync(host.Name, $"ip -4 addr flush dev eth0; ip addr add {address}/24 brd + dev eth0; systemctl restart kubelet");
            await doctor.FindsAsync($"{host.Name} does not respond", whileLost);
            await scenario.Backend.Hosts.ChangeAsync(host.Id, new(address, 22, null, host.CredentialId), null, None);
            await doctor.FindsAsync($"{host.Name}.* no longer has the node's address", "Rebuild");
            await doctor.HealsAsync();
            await lab.RunAsync("h1", $"{Life.Kubectl} get node {host.Name} -o wide | grep -F {address}");
        }

        // A run takes too long to find only one mismatch.
        async Task TryAsync(string name, Func<Task> happen)
        {
            if (Scenario.Faults?.Any(f => name.Contains(f, StringComparison.Ordinal)) == false)
            {
                return;
            }

            await doctor.NoteAsync($"=== {name}");
            try
            {
                await happen();
            }
            catch (Exception e) when (e is TimeoutException or Xunit.Sdk.XunitException or InvalidOperationException)
            {
                mismatches.Add($"{name}: {e.Message}");
                await doctor.NoteAsync($"MISMATCH {e.Message}");
                await browser.ShootAsync($"bad-day-mismatch-{mismatches.Count}");
            }

            await doctor.IsHealthyAsync();
        }
    }

    [Theory]
    [InlineData("1.17", 1, true)]
    [InlineData("1.34", 1, false)]
    public async Task Cluster_Untouched_StaysHealthyAndComesBackAfterItHasExpired(string version, int masters, bool restarts)
    {
        await using var scenario = await Scenario.BeginAsync(masters + 1);
        var doctor = await CreateAsync(scenario, version, masters);

        // The time is what this proves.
        var since = DateTimeOffset.UtcNow;
        await Task.Delay(TimeSpan.FromMinutes(15), TestContext.Current.CancellationToken);
        await HealthWitness.AssertNoNewAlarmAsync(scenario, doctor.Id, since);

        await ExpireAsync(scenario, doctor, masters + 1, restarts ? ["h1", "h2"] : []);
        await doctor.IsHealthyAsync();
    }

    [Fact]
    public async Task ThreeMasters_WithDockerExpireWhileTheyRun_ComeBack()
    {
        await using var scenario = await Scenario.BeginAsync(4);
        var doctor = await CreateAsync(scenario, "1.17", 3);

        await ExpireAsync(scenario, doctor, 4, restarts: []);

        await doctor.IsHealthyAsync();
    }

    private static async Task<Doctor> CreateAsync(Scenario scenario, string version, int masters)
    {
        var package = await (version == "1.17" ? RealPackage.WithDockerAsync(version) : RealPackage.OfAsync(version));
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, hosts, masters, package);
        var doctor = new Doctor(scenario, await scenario.ApiAsync(), id);
        await doctor.IsHealthyAsync();
        return doctor;
    }

    private static async Task ExpireAsync(Scenario scenario, Doctor doctor, int nodes, string[] restarts)
    {
        await BadDay.ExpireAllAsync(scenario.Lab, nodes);
        await Task.WhenAll(restarts.Select(h => scenario.Lab.DoAsync("reboot", h)));
        await doctor.FindsAsync("^h.: the certificate in .* expired", "RenewCertificates");
        var seconds = await doctor.HealsAsync();
        await doctor.NoteAsync($"renewed in {seconds:0} s");
        Durations.Record($"an expired cluster of {nodes} nodes comes back", seconds);
    }
}
