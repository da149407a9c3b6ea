using System.Text.Json.Nodes;
using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The owner's application survives the loss of any one server.</summary>
[Slow]
public sealed class AvailabilityTests
{
    private const string CoreDns = $"{Life.Kubectl} -n kube-system patch deployment coredns";
    private const string RolledOut = $"{Life.Kubectl} -n kube-system rollout status deployment/coredns";
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(4);

    [Fact]
    public async Task FiveServers_OneLosesPower_KeepServing()
    {
        await using var scenario = await Scenario.BeginAsync(5);
        using var api = await scenario.ApiAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 3, await RealPackage.OfAsync("1.34"));

        Assert.Empty(await LoseEachKindAsync(scenario, new(scenario, api, id)));
    }

    [Fact]
    public async Task ThreeServers_AsTheWizardProposes_KeepServing()
    {
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(3, postgres.ConnectionString);
        using var api = await scenario.ApiAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        var user = new Doctor(
            scenario,
            api,
            await WorkloadsOnMasters.CreateInWizardAsync(scenario, browser, await RealPackage.OfAsync("1.34"))
        );

        var missed = await LoseEachKindAsync(scenario, user);
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} delete pod client");
        await WhatIf.ProveAsync(scenario, user, browser, hosts[2]);
        await browser.Page.GotoAsync("/about");
        await WorkloadsOnMasters.ChangesLaterAsync(scenario, user);

        await ClusterUse.DnsIsSpreadAsync(scenario.Lab);
        Assert.Empty(missed);
    }

    [Fact]
    public async Task OneServer_GrownDrainedAndDamaged_SpreadsDnsAndIsOfferedARebuild()
    {
        var package = await RealPackage.OfAsync("1.34");
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();
        var (lab, hosts) = (scenario.Lab, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()));
        var user = new Doctor(scenario, api, Guid.Empty);

        await user.SucceedsAsync("init", "--master", hosts[0].Address, "--pkg-url", package, "--workloads-on-masters", "--yes");
        await user.SucceedsAsync("join", "--master", hosts[1].Address, "--master", hosts[2].Address, "--yes");
        await WorkloadsOnMasters.AssertMastersAsync(scenario, takePods: true);
        await ClusterUse.DnsIsSpreadAsync(lab);

        var id = (await api.GetFromJsonAsync<JsonNode>("api/v1/clusters", CancellationToken.None))!["items"]![0]!["id"]!.GetValue<Guid>();
        var withDns = await ClusterUse.NodesWithAsync(lab, "h1", ClusterUse.Dns);
        await scenario.DoAsync(
            new MaintainNodes(id, [hosts.Single(h => h.Name == withDns[0]).Id], new(new(), new("true"), null)),
            3 * Limit
        );
        await ClusterUse.DnsIsSpreadAsync(lab);

        user = new(scenario, api, id);
        await user.IsHealthyAsync();
        await lab.RunAsync("h2", BadDay.All.Single(d => d.Report == "kubernetes/kubernetes#88574").Plant);
        await user.NoteAsync("etcd is damaged");
        await Poll.UntilAsync(
            async () => (await user.RunAsync("doctor")).Output.Contains("clusterpanel rebuild h2", StringComparison.Ordinal),
            "doctor offers a rebuild",
            TimeSpan.FromSeconds(75)
        );
        await user.HealsAsync();
        await user.IsHealthyAsync();
    }

    [Fact]
    public async Task Adopted_WithDnsOnOneNode_IsSpreadWhileTheApplicationServes()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();
        var cluster = await ForeignCluster.CreateAsync(scenario, api, "sealos3", await RealPackage.WithDockerAsync("1.17"), nodes: 3);
        var (lab, hosts) = (scenario.Lab, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()));
        await lab.RunAsync("h1", $"{Life.Kubectl} cordon h2 h3; {Life.Kubectl} -n kube-system delete pods -l {ClusterUse.Dns}");
        await lab.RunAsync("h1", $"{RolledOut}; {Life.Kubectl} uncordon h2 h3");
        var files = await cluster.ReadFilesAsync();
        await cluster.SucceedsAsync("adopt", "--master", hosts[0].Address, "--yes");
        await cluster.IsAdoptedAsync(files);
        var application = await LabApplication.StartAsync(lab, "h3");
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await browser.Page.GotoAsync($"/clusters/{cluster.User.Id}");
        await browser.Page.GetByText("All pods of the cluster's DNS run on h1").WaitForAsync();
        await browser.ShootAsync("dns-on-one-node");
        await browser.Link("Spread DNS").ClickAsync();
        await browser.Button("Spread DNS").WaitForAsync();
        await browser.ShootAsync("dns-spread-plan");

        var from = LabApplication.Now;
        await browser.Button("Spread DNS").ClickAsync();
        await browser.FinishedAsync();
        var requests = await application.RequestsAsync(from, LabApplication.Now - from + 10);
        await ClusterUse.DnsIsSpreadAsync(lab);
        await cluster.User.IsHealthyAsync();

        // The owner wants one replica, on a worker.
        await lab.RunAsync("h1", $"{CoreDns} -p 'spec: {{replicas: 1, template: {{spec: {{tolerations: null}} }} }}'; {RolledOut}");
        application = await LabApplication.StartAsync(lab, "h3");
        from = LabApplication.Now;
        await cluster.SucceedsAsync("spread-dns", "--yes");
        requests.AddRange(await application.RequestsAsync(from, LabApplication.Now - from + 10));
        Assert.NotEqual("h1", Assert.Single(await ClusterUse.NodesWithAsync(lab, "h1", ClusterUse.Dns)));
        Assert.DoesNotContain("spread-dns", (await cluster.User.RunAsync("doctor")).Output, StringComparison.Ordinal);
        Assert.DoesNotContain(requests, r => !r.IsOk);
    }

    // Returns the figures of the losses that have missed an aim.
    private static async Task<List<string>> LoseEachKindAsync(Scenario scenario, Doctor user)
    {
        var lab = scenario.Lab;
        List<string> missed = [];
        await ClusterUse.DnsIsSpreadAsync(lab);
        await LoseAsync("the first master", "h1");
        await LoseAsync("a node with DNS", (await ClusterUse.NodesWithAsync(lab, "h1", ClusterUse.Dns)).Max()!);
        await LoseAsync("a node with a replica", (await ClusterUse.NodesWithAsync(lab, "h1", "app=application")).Min()!);
        return missed;

        async Task LoseAsync(string what, string node)
        {
            var others = lab.Hosts.Select(h => h.Name).Except([node]).ToList();
            var application = await LabApplication.StartAsync(lab, others[^1]);
            var hadDns = (await ClusterUse.NodesWithAsync(lab, "h1", ClusterUse.Dns)).Contains(node);
            var lostAt = LabApplication.Now;
            await lab.DoAsync("kill", node);

            await application.RequestsAsync(lostAt, 50);
            await Poll.UntilAsync(
                async () => (await ClusterUse.NodesWithAsync(lab, others[0], ClusterUse.Dns)).Count(others.Contains) == 2,
                "two pods of the DNS",
                Limit
            );
            var replaced = hadDns ? LabApplication.Now - lostAt : 0;
            var requests = await application.RequestsAsync(lostAt, 120);
            List<double> served = [0, .. requests.Where(r => r.IsOk).Select(r => r.At), 120];
            var (gap, last) = (served.Zip(served.Skip(1), (a, b) => b - a).Max(), requests.FindLast(r => !r.IsOk).At);
            var figures =
                $"{what} ({node}): {requests.Count(r => !r.IsOk)} of {requests.Count} requests failed, the last after {last:0} s; "
                + $"none succeeded for {gap:0.0} s; DNS had two pods after {replaced:0} s";
            await user.NoteAsync(figures);
            var failures = requests.GroupBy(r => (int)r.At / 5, (_, period) => period.Count(r => !r.IsOk));
            await user.NoteAsync($"failed in each 5 s: {string.Join(' ', failures)}");
            missed.AddRange(gap >= 5 || last >= 90 || replaced >= 120 ? [figures] : []);

            await lab.DoAsync("start", node);
            await user.IsHealthyAsync();
        }
    }
}
