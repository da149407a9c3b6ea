using System.Text.RegularExpressions;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The manual's page "Run your first application", with a real Traefik, and what owners do next.</summary>
[Slow]
public sealed class FirstApplicationTests
{
    private const string Kubectl = "kubectl --kubeconfig shop.kubeconfig";
    private const string Image = "docker.io/library/shop:1.0";
    private const string SpareImage = "docker.io/library/spare:1";

    // The lab lacks the manual's version. The cluster starts with an early patch of the lab's, so that it can be upgraded.
    private const string First = "1.34.0";

    // kubelet then deletes all images that it may, every five minutes.
    private const string CollectGarbage = """
        echo 'KUBELET_EXTRA_ARGS=--image-gc-high-threshold=1 --image-gc-low-threshold=0 --minimum-image-ttl-duration=0s' \
          > /etc/default/kubelet
        systemctl restart kubelet
        """;

    private const string Chart = """
        mkdir -p chart/templates
        printf 'apiVersion: v2\nname: route\nversion: 1.0.0\n' > chart/Chart.yaml
        cat > chart/templates/route.yaml <<'YAML'
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: {name: shop}
        spec:
          parentRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: traefik, namespace: traefik}]
          hostnames: [route.test]
          rules:
            - matches: [{path: {type: PathPrefix, value: /}}]
              filters: [{type: ResponseHeaderModifier, responseHeaderModifier: {add: [{name: Route, value: gateway-api}]}}]
              backendRefs: [{group: "", kind: Service, name: shop, port: 80, weight: 1}]
        YAML
        """;

    private static readonly string[] Masters = ["h1", "h2", "h3"];
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Commands_OnThreeBareServers_LeadToAUrlThatOutlastsChangesAndFailures()
    {
        await using var upstream = await LabUpstream.WithGatewayAsync(await RealPackage.OfAsync(First));
        await using var scenario = await Scenario.BeginAsync(4);
        using var api = await scenario.ApiAsync();
        var lab = scenario.Lab;
        await Task.WhenAll([.. Masters.Select(h => lab.FlavorAsync(h, "bare")), lab.InstallAsync("h4", null, "ufw")]);
        await lab.RunAsync("h4", "ufw allow 22/tcp; ufw --force enable; systemctl daemon-reload");
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var before = await HostSnapshot.TakeAsync(lab, "h4");
        var owner = new Owner(scenario, upstream, new(scenario, api, Guid.Empty), new(lab, 151, "http://ADDRESS/"));

        Assert.Equal("shop 1\n", await FollowTheManualAsync(owner, api.DefaultRequestHeaders.Authorization!.Parameter!));

        owner = owner with { User = new(scenario, api, (await scenario.Backend.Clusters.ListAsync(None)).Single().Id) };
        await UseTheGatewayAsync(owner);
        await ReplaceTheImageAsync(owner);
        await owner.RunAsync("mkdir s; tar -C s -xf shop-1.tar; sed -i s/shop:1.0/spare:1/ s/manifest.json; tar -C s -cf spare.tar .");
        await owner.User.SucceedsAsync("images", "load", $"{upstream.Folder}/spare.tar", "--yes");
        await owner.User.SucceedsAsync("join", "--node", hosts[3].Address, "--yes");
        await lab.RunAsync("h4", $"ctr -n k8s.io images ls -q 'labels.\"io.cri-containerd.pinned\"==pinned' | grep -x {Image}");
        await owner.UntilAsync($"curl -sf http://{hosts[3].Address}/ | grep 'shop 2'");
        await owner.User.IsHealthyAsync();
        var planned = await UpgradeAsync(owner);
        await DisturbTheHolderAsync(owner, hosts, planned);

        await owner.User.SucceedsAsync("images", "remove", "shop:1.0", "--accept", "image-in-use", "--yes");
        Assert.False(await lab.TryAsync("h1", $"ctr -n k8s.io images ls -q | grep -x {Image}"));
        Assert.Empty(HostSnapshot.Compare(before, await HostSnapshot.TakeAsync(lab, "h4")));
        Assert.All(planned, figure => Assert.InRange(figure.Value, 0, 1));
    }

    // Returns the output of the last command.
    private static async Task<string> FollowTheManualAsync(Owner owner, string token)
    {
        var (scenario, folder, network) = (owner.Scenario, owner.Upstream.Folder, owner.Gateway.Address[..^3]);
        var page = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", "first-application.md"), None);
        await File.WriteAllTextAsync($"{folder}/shop.yaml", Block("yaml"), None);
        await owner.RunAsync(
            $"cp shop-1.tar shop.tar; tar -xzf '{await RealPackage.OfAsync("1.34")}' --strip-components 2 kube/bin/kubectl"
        );
        var commands = Regex.Replace(Block("sh").Replace("\\\n", "", StringComparison.Ordinal), @"10\.0\.0\.(?:10(\d))?", m =>
            m.Groups[1].Success ? $"{network}15{m.Groups[1]}" : network
        );
        commands = Regex.Replace(commands, @"(?<=--version |kube)1\.\d+\.\d+", First);
        var output = "";
        Assert.InRange(commands.Trim().Split('\n').Length, 1, 6);
        foreach (var command in commands.Trim().Split('\n'))
        {
            var more = command.Split(' ')[1] switch
            {
                "package" => $"--cache=cache {string.Join(' ', owner.Upstream.Options.Where(o => o != "--version=1.34"))}",
                "init" or "images" => "--yes",
                _ => "",
            };
            var clusterpanel = $"CLUSTERPANEL_URL={scenario.Panel.Address} CLUSTERPANEL_TOKEN={token} dotnet '{PanelProcess.Program}'";
            output = command.StartsWith("clusterpanel", StringComparison.Ordinal)
                ? await Shell.RunAsync(
                    "sh",
                    [],
                    Limit,
                    $"cd '{folder}' && {clusterpanel}{command["clusterpanel".Length..]} {more} 2>&1 < /dev/null"
                )
                : await owner.RunAsync(command);
            await owner.User.NoteAsync($"{command}\n{output}");
        }

        return output;

        string Block(string language) => page.Split($"```{language}\n")[1].Split("```")[0];
    }

    private static async Task UseTheGatewayAsync(Owner owner)
    {
        var address = owner.Gateway.Address;
        await owner.UntilAsync($"curl -skf https://{address}/ | grep 'shop 1'");
        Assert.Equal(
            $"{address[..^3]}200",
            await owner.RunAsync($"curl -sf -H 'X-Forwarded-For: 192.0.2.1' http://{address}/cgi-bin/client")
        );
        await owner.RunAsync($"for port in 80 8080 10254; do if curl -sf -m 3 http://{address}:$port/api/rawdata; then exit 1; fi; done");

        await owner.User.SucceedsAsync("kubeconfig", "--personal", "-o", $"{owner.Upstream.Folder}/personal.kubeconfig");
        await owner.RunAsync($"{Chart}\n./helm --kubeconfig personal.kubeconfig install route ./chart");
        await owner.UntilAsync($"curl -sif -H 'Host: route.test' http://{address}/ | grep -i 'Route: gateway-api'");
    }

    private static async Task ReplaceTheImageAsync(Owner owner)
    {
        var folder = owner.Upstream.Folder;
        await owner.RunAsync("head -c 100000 shop-2.tar > cut.tar; gzip shop-2.tar");
        Assert.Contains(
            "cut off",
            (await owner.User.RunAsync("images", "load", $"{folder}/cut.tar", "--yes")).Output,
            StringComparison.Ordinal
        );
        await using (var browser = await owner.Scenario.BrowseAsync())
        {
            await browser.SignInAsync(owner.Scenario.AdministratorPassword);
            await browser.Page.GotoAsync($"/clusters/{owner.User.Id}");
            await browser.Link("Change gateway IP").WaitForAsync();
            await browser.ShootAsync("gateway-ip-holder");
            await browser.Link("Images").ClickAsync();
            await browser.Page.GetByLabel("Archive of images").SetInputFilesAsync($"{folder}/shop-2.tar.gz");
            await browser.Page.GetByText($"This replaces {Image}").WaitForAsync();
            await browser.ShootAsync("images-plan");
            await browser.Button("Change images").ClickAsync();
            await browser.FinishedAsync();
        }

        await owner.RunAsync($"{Kubectl} rollout restart deployment/shop");
        await owner.UntilAsync($"curl -sf http://{owner.Gateway.Address}/ | grep 'shop 2'");
    }

    // Returns the longest time without an answer at each address.
    private static async Task<Dictionary<string, double>> UpgradeAsync(Owner owner)
    {
        var (scenario, lab) = (owner.Scenario, owner.Scenario.Lab);
        var upgrade = new UpgradeCluster(owner.User.Id, [(await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync("1.34"))).Id]);
        Dictionary<string, double> gaps = [];
        gaps["API in an upgrade"] = await new SharedAddress(lab, 150).LongestGapAsync(
            async () => gaps["gateway in an upgrade"] = await owner.Ping.LongestGapAsync(() => scenario.DoAsync(upgrade, Limit), after: 1),
            after: 1
        );
        await owner.User.NoteAsync(string.Join(", ", gaps.Select(gap => $"{gap.Key}: {gap.Value:0.0} s")));
        await owner.UntilAsync($"curl -sf http://{owner.Gateway.Address}/ | grep 'shop 2'");
        return gaps;
    }

    // The gateway's own answer shows when the address has moved. The application's also depends on its pods.
    private static async Task DisturbTheHolderAsync(Owner owner, IReadOnlyList<Host> hosts, Dictionary<string, double> planned)
    {
        var (scenario, user, lab, ping) = (owner.Scenario, owner.User, owner.Scenario.Lab, owner.Ping);
        string[] nodes = [.. Masters, "h4"];
        var holder = await ping.HolderAsync(nodes);
        var maintain = new MaintainNodes(user.Id, [hosts.Single(h => h.Name == holder).Id], new(new(), null, new(false)));
        await MeasureAsync("it is maintained", ping, () => scenario.DoAsync(maintain, Limit));
        holder = await ping.HolderAsync(nodes);
        var replace = $"{Life.Kubectl} -n traefik delete pod --field-selector spec.nodeName={holder}";
        await MeasureAsync("its gateway's pod is replaced", owner.Gateway, () => lab.RunAsync("h1", replace));

        // The failures fill the time until kubelet has deleted the previous version's image, which shows that it has collected.
        const string Images = "ctr -n k8s.io images ls -q";
        await lab.RunAsync("h4", $"{Images} | grep kube-proxy:v{First}\n{CollectGarbage}");
        const string IsReady = "PATH=$PATH:/usr/local/lib/clusterpanel-tools/bin; curl -sf http://127.0.0.1:10254/ping";
        var slow = await ping.SlowMovesAsync(scenario, user, nodes, "clusterpanel-gateway-ip", "traefik", IsReady);
        await scenario.UntilHostAsync("h4", $"{Images} | grep -x {Image} && ! {Images} | grep kube-proxy:v{First}", Limit);
        await lab.RunAsync("h4", $"{Images} | grep -x {SpareImage}; rm /etc/default/kubelet; systemctl restart kubelet");

        // The others give the address away until the worker has it.
        await Task.WhenAll(Masters.Select(m => lab.RunAsync(m, "systemctl stop clusterpanel-gateway-ip")));
        await scenario.UntilHostAsync("h4", $"ip -o addr show to {ping.Address} | grep inet", Limit);
        await user.SucceedsAsync(["repair", .. Masters, "--yes"]);
        Assert.Equal("h4", await ping.HolderAsync(nodes));
        await MeasureAsync("it is removed", ping, () => user.SucceedsAsync("clean", "--node", hosts[3].Address, "--yes"));

        await user.IsHealthyAsync();
        var withPod = (await ClusterUse.NodesWithAsync(lab, "h1", "app=shop"))[0];
        var answered = await owner.Gateway.AnsweredAsync(() => lab.DoAsync("kill", withPod), after: 90);
        var lastFailure = answered.Where((time, i) => i == 0 || time - answered[i - 1] > 0.15).Last();
        await user.NoteAsync(
            $"a node with the application's pod loses power: {answered.Count} of {(answered[^1] - answered[0]) * 10:0} "
                + $"requests succeed, the last failure after {lastFailure - answered[0]:0} s"
        );
        await lab.DoAsync("start", withPod);
        await user.IsHealthyAsync();
        Assert.Empty(slow);

        async Task MeasureAsync(string what, SharedAddress address, Func<Task> action)
        {
            planned[what] = await address.LongestGapAsync(action, after: 2);
            await user.NoteAsync($"{what}: {planned[what]:0.0} s");
        }
    }

    // Works on another computer, in the folder with the manual's files.
    private sealed record Owner(Scenario Scenario, LabUpstream Upstream, Doctor User, SharedAddress Gateway)
    {
        public SharedAddress Ping => new(Scenario.Lab, 151, "http://ADDRESS:10254/ping");

        public Task<string> RunAsync(string script) =>
            Scenario.Lab.OutsideAsync(
                "sh",
                "-ec",
                $"cd '{Upstream.Folder}'; export HOME=$PWD PATH=$PWD:$PATH no_proxy='*' NO_PROXY='*'\n{script}"
            );

        public Task<string> UntilAsync(string script) => RunAsync($"timeout 110 sh <<'END'\nuntil {script}; do sleep 1; done\nEND");
    }
}
