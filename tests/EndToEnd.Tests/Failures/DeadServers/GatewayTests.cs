using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>What visitors get from a real Traefik on three masters and two workers.</summary>
[Slow]
public sealed class GatewayTests
{
    private const string Addresses =
        $"{Life.Kubectl} get ingress,gateway -A -o 'jsonpath={{.items[*].status.loadBalancer.ingress[*].ip}}"
        + " {.items[*].status.addresses[*].value}' | xargs";

    private static readonly string Folder = Path.Combine(Repository.Root, "tests", "EndToEnd.Tests", "Failures", "DeadServers");
    private static readonly string[] Masters = ["h1", "h2", "h3"];
    private static readonly string[] Workers = ["h4", "h5"];
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Visitors_AfterAnUpdateOfTheAddOn_HardlyNoticeADeadWorker()
    {
        await using var upstream = await LabUpstream.WithGatewayAsync(await RealPackage.OfAsync("1.34"));
        var earlier = await BuildWithEarlierManifestAsync(upstream);
        var present = await upstream.BuildWithGatewayAsync();
        await using var scenario = await Scenario.BeginAsync(5);
        using var api = await scenario.ApiAsync();
        var lab = scenario.Lab;
        var gateway = new SharedAddress(lab, 160);
        var user = new Doctor(scenario, api, await CreateAsync(scenario, earlier, gateway.Address));
        string[] routes = [.. from scheme in (string[])["http", "https"] from path in (string[])["", "route"] select Url(scheme, path)];
        string[] urls = [.. routes, Url("http", "ping")];

        await lab.RunAsync("h1", $"{Life.Kubectl} create ingress changes --rule 'changes.test/*=application:80'");
        string[] command = ["add-ons", "traefik", "--pkg-url", present, "--yes"];
        Assert.Matches("(?s)default/changes.*https-redirect", (await user.RunAsync(command)).Output);
        var update = await VisitAsync(lab, urls, () => user.SucceedsAsync([.. command, "--accept", "https-redirect"]), after: 5);
        await user.NoteAsync($"the update\n{Visitors.Describe(update)}");
        await lab.RunAsync("h1", $"{Life.Kubectl} delete ingress changes");
        await ShowAsync(scenario, gateway.Address);
        await UnusualRequestsWorkAsync(lab, gateway.Address);
        Assert.DoesNotContain("not tested", await user.SucceedsAsync("doctor", "--test"), StringComparison.Ordinal);

        List<double> failed = [];
        for (var round = 0; round < 3; round++)
        {
            var other = Workers.Except([await gateway.HolderAsync(Workers)]).Single();
            failed.Add(ShareOfFailed(await LoseAsync(scenario, user, other, urls)));
        }

        var withHolder = await LoseAsync(scenario, user, await gateway.HolderAsync(Workers), urls);
        await AddressesFollowTheGatewayIpAsync(scenario, user);
        await LookAtThePartsAsync(scenario, user);

        Assert.DoesNotContain(update, visit => !visit.IsOk);
        Assert.InRange(failed.Order().ElementAt(1), 0, 0.01);
        Assert.InRange(ShareOfFailed(withHolder.Where(visit => visit.At > 3)), 0, 0.01);

        string Url(string scheme, string path) => $"{scheme}://{gateway.Address}/{path}";

        double ShareOfFailed(IEnumerable<Visit> visits) =>
            visits.Where(v => routes.Contains(v.Url)).GroupBy(v => v.Url).Max(same => same.Average(v => v.IsOk ? 0.0 : 1));
    }

    private static async Task<string> BuildWithEarlierManifestAsync(LabUpstream upstream)
    {
        var folder = Directory.CreateDirectory($"{upstream.Folder}/earlier").FullName;
        var crds = await File.ReadAllTextAsync($"{upstream.Folder}/standard-install.yaml", None);
        var manifest = await File.ReadAllTextAsync($"{Folder}/traefik-1.1.yaml", None);
        await File.WriteAllTextAsync($"{folder}/traefik.yaml", $"{crds}---\n{manifest}", None);
        string[] build = ["package", "build", $"--add-on={folder}/traefik.yaml", $"--cache={upstream.Folder}/c", $"--output={folder}"];
        return (await PanelProcess.RunCommandAsync([.. build, .. upstream.Options])).Trim();
    }

    private static async Task<Guid> CreateAsync(Scenario scenario, string package, string gatewayIp)
    {
        var request = await scenario.RequestAsync(await scenario.AddHostsAsync(await scenario.RootPasswordAsync()), 3, package);
        request.Settings = request.Settings with { GatewayIp = gatewayIp };
        request.AddOns = ["traefik"];
        var creation = await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit);
        await LabApplication.StartWithoutClientAsync(scenario.Lab);
        const string Pki = "/etc/kubernetes/pki/apiserver";
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create secret tls secure --cert {Pki}.crt --key {Pki}.key");
        var routes = await File.ReadAllTextAsync($"{Folder}/routes.yaml", None);
        await scenario.Lab.ApplyAsync("h1", routes.Replace("NETWORK.", gatewayIp[..^3], StringComparison.Ordinal));
        await AllReplicasRunAsync(scenario);
        return creation.ClusterId;
    }

    private static async Task UnusualRequestsWorkAsync(LabHosts lab, string address)
    {
        string[] expected = ["each POST arrived {1}", "the slow answer is late", "the upload has 7000000 bytes", "the WebSocket says echo"];
        var results = await lab.OutsideAsync("python3", $"{Folder}/visitor.py", address);
        Assert.Equal(expected.SelectMany(line => (string[])[line, line]), results.Trim().Split('\n'));
    }

    // The masters serve no visitor, but share the lab's cores with the workers. Three control planes would leave the workers too little.
    private static async Task<List<Visit>> VisitAsync(LabHosts lab, string[] urls, Func<Task> action, int after)
    {
        await lab.WeighAsync(5, Masters);
        var visits = await Visitors.DuringAsync(urls, action, after);
        await lab.WeighAsync(100, Masters);
        return visits;
    }

    private static async Task<List<Visit>> LoseAsync(Scenario scenario, Doctor user, string worker, string[] urls)
    {
        // With its cable, a killed host would still close its connections.
        var visits = await VisitAsync(scenario.Lab, urls, () => scenario.Lab.DoAsync("cut", worker), after: 70);
        await scenario.Lab.DoAsync("kill", worker);
        await user.NoteAsync($"{worker} loses power\n{Visitors.Describe(visits)}");
        await scenario.Lab.DoAsync("start", worker);
        await AllReplicasRunAsync(scenario);

        // Traefik is ready before it has read its routes. Until then it redirects HTTP, which is no failure for curl.
        await scenario.UntilHostAsync(worker, "curl -kfsS -m 2 https://127.0.0.1/route", TimeSpan.FromMinutes(2));
        return visits;
    }

    private static async Task AddressesFollowTheGatewayIpAsync(Scenario scenario, Doctor user)
    {
        var next = new SharedAddress(scenario.Lab, 161).Address;
        await user.SucceedsAsync("gateway-ip", next, "--yes");
        await ShowAsync(scenario, next);

        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} -n traefik set env daemonset/traefik INGRESS_PROVIDER- GATEWAY_PROVIDER-");
        await user.FindsAsync("does not publish", "Repair");
        await user.HealsAsync();
        await ShowAsync(scenario, next);

        await user.SucceedsAsync("gateway-ip", "none", "--yes");
        await ShowAsync(scenario, "");
        await user.IsHealthyAsync();
    }

    // The lab's Kubernetes, runc and Traefik are all older than the builder's.
    private static async Task LookAtThePartsAsync(Scenario scenario, Doctor user)
    {
        var parts = await user.SucceedsAsync("get", "parts");
        Assert.Matches(@"Kubernetes .* no security patches(?s:.*)runc .* Outdated(?s:.*)traefik .* Outdated", parts);
        Assert.Contains("1.34 has had no security patches", await user.SucceedsAsync("doctor"), StringComparison.Ordinal);
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await browser.Page.GotoAsync($"/clusters/{user.Id}");
        await browser.Page.GetByText("has had no security patches").WaitForAsync();
        await browser.ShootAsync("version-without-patches");
        await browser.Page.GotoAsync($"/clusters/{user.Id}/upgrade");
        await browser.Link("Build a package with the newest versions").WaitForAsync();
        await browser.ShootAsync("outdated-parts", whole: true);
        await browser.Link("Build a package with the newest versions").ClickAsync();
        await Microsoft.Playwright.Assertions.Expect(browser.Page.GetByLabel("traefik gateway")).ToBeCheckedAsync();
    }

    // Two Ingresses and two Gateways.
    private static Task ShowAsync(Scenario scenario, string address) =>
        scenario.UntilHostAsync(
            "h1",
            $"shown=$({Addresses}); echo \"$shown\"; [ \"$shown\" = '{$"{address} {address} {address} {address}".Trim()}' ]",
            TimeSpan.FromMinutes(1)
        );

    private static Task AllReplicasRunAsync(Scenario scenario) =>
        scenario.UntilHostAsync(
            "h1",
            $"""
            [ "$({Life.Kubectl} get deployments -o 'jsonpath={"{.items[*].status.readyReplicas}"}')" = '2 2' ] &&
              {Life.Kubectl} -n traefik rollout status daemonset/traefik --timeout=2s
            """,
            TimeSpan.FromMinutes(5)
        );
}
