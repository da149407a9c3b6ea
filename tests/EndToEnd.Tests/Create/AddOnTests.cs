using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Own add-ons, from the build of a package to their pods in a real Kubernetes.</summary>
[Slow]
public sealed class AddOnTests
{
    private const string Kubectl = $"{Life.Kubectl} -n shop";
    private const string PublishSecondImage = """
        cd "$1"
        image=docker://$(jq -r '.auths | keys[0]' auth.json)/lab.local/hostgw
        skopeo copy -q --authfile auth.json --src-cert-dir . --dest-cert-dir . "$image:1.0" "$image:2.0"
        """;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    [Fact]
    public async Task Browser_AddOnWithALargeCrd_IsInstalledAndUpdatedWithoutLosingEdits()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        var parts = await RealPackage.OfAsync("1.34");
        var folder = Directory.CreateTempSubdirectory("clusterpanel-upstream-").FullName;
        try
        {
            var options = (await LabPackage.MakeAsync("upstream", "up", folder, parts)).Split('\n');
            await Shell.RunAsync("sh", ["-ec", PublishSecondImage, "-", folder], Limit);
            await File.AppendAllTextAsync($"{folder}/cni.yaml", LargeCrd("Pool"), TestContext.Current.CancellationToken);
            await UseAsync(await BuildAsync(folder, options, "1.0"), await BuildAsync(folder, options, "2.0"));
        }
        finally
        {
            await LabPackage.MakeAsync("upstream", "down", folder);
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task UseAsync(string first, string second)
    {
        await using var scenario = await Scenario.BeginAsync(2);
        await using var browser = await scenario.BrowseAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        var earlier = await UpgradeLab.RegisterAsync(scenario, first);

        await browser.StartCreationAsync("first", ["h1"], [], addOn: "shop");
        await browser.OpenClusterWhenFinishedAsync();
        await browser.ShowsReadyAsync(1);
        await browser.ShootAsync("add-ons-cluster");
        var id = Guid.Parse(new Uri(browser.Page.Url).Segments[^1]);
        await scenario.Lab.RunAsync("h1", $"{Kubectl} get pool/one cart/one");
        Assert.Equal("lab.local/hostgw:1.0 1 red", await StateAsync());

        await scenario.Lab.RunAsync("h1", $"{Kubectl} label --overwrite daemonset/till color=blue");
        await scenario.Lab.ApplyAsync("h1", "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop, labels: {team: sales}}");
        var next = await UpgradeLab.RegisterAsync(scenario, second);
        await ApplyAsync(overwrite: false);
        await Assertions.Expect(browser.Page.Locator(".failure")).ToContainTextAsync(".metadata.labels.color", new() { Timeout = 600_000 });
        await Assertions.Expect(browser.Button("Stop")).ToHaveCountAsync(0);
        await Assertions.Expect(browser.Link("apply the add-on again")).ToBeVisibleAsync();
        await browser.ShootAsync("add-ons-conflict", whole: true);
        Assert.Equal("lab.local/hostgw:1.0 1 blue", await StateAsync());

        await ApplyAsync(overwrite: true);
        await browser.FinishedAsync();
        await browser.ShootAsync("add-ons-applied", whole: true);
        Assert.Equal("lab.local/hostgw:2.0 1 red", await StateAsync());
        Assert.Matches("team=sales", await scenario.Lab.RunAsync("h1", $"{Kubectl} get namespace/shop --show-labels"));

        await scenario.DoAsync(new AddNodes(id, [], [hosts[1].Id]), Limit);
        await scenario.DoAsync(new ApplyAddOns(id, ["shop"]), Limit);
        Assert.Equal("lab.local/hostgw:2.0 2 red", await StateAsync());

        await scenario.DoAsync(new ApplyAddOns(id, ["shop"], earlier.Id), Limit);
        Assert.Equal("lab.local/hostgw:1.0 2 red", await StateAsync());
        await scenario.DoAsync(new UpdateParts(id, next.Id), Limit);
        Assert.Equal("lab.local/hostgw:2.0 2 red", await StateAsync());
        browser.AssertClean();

        Task<string> StateAsync() =>
            scenario.Lab.RunAsync(
                "h1",
                $"{Kubectl} get daemonset/till -o 'jsonpath={{..image}} {{.status.numberReady}} {{.metadata.labels.color}}'"
            );

        async Task ApplyAsync(bool overwrite)
        {
            await browser.Page.GotoAsync($"/clusters/{id}");
            await browser.Link("Add-ons").ClickAsync();
            await browser.Page.GetByLabel("Package", new() { Exact = true }).SelectOptionAsync($"{next.Id}");
            await browser.Page.GetByLabel("shop lab.local/hostgw:2.0").CheckAsync();
            await browser.Page.GetByLabel("Overwrite").SetCheckedAsync(overwrite);
            await Assertions
                .Expect(browser.Page.GetByText(overwrite ? "This overwrites" : "becomes the cluster's package"))
                .ToBeVisibleAsync();
            await browser.ShootAsync("add-ons", whole: true);
            await browser.Button("Apply add-ons").ClickAsync();
        }
    }

    private static async Task<string> BuildAsync(string folder, string[] options, string tag)
    {
        await File.WriteAllTextAsync($"{folder}/shop.yaml", Shop(tag) + LargeCrd("Cart"), TestContext.Current.CancellationToken);
        string[] own = [$"--add-on={folder}/shop.yaml", $"--cache={folder}/cache", $"--output={folder}/{tag}"];
        return (await PanelProcess.RunCommandAsync(["package", "build", .. options, .. own])).Trim();
    }

    private static string Shop(string tag) =>
        $$$"""
            apiVersion: v1
            kind: Namespace
            metadata: {name: shop}
            ---
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: till, namespace: shop, labels: {color: red}}
            spec:
              selector: {matchLabels: {app: till}}
              template:
                metadata: {labels: {app: till}}
                spec:
                  terminationGracePeriodSeconds: 1
                  tolerations: [{operator: Exists}]
                  containers:
                  - name: main
                    image: lab.local/hostgw:{{{tag}}}
                    command: [sleep, "100000"]
                    readinessProbe: {exec: {command: [sleep, "0"]}, initialDelaySeconds: 10, timeoutSeconds: 10}
            """;

    // Too large for the annotation of a client-side apply, and with a resource of its kind.
    private static string LargeCrd(string kind) =>
        $$$"""

            ---
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: {{{kind.ToLowerInvariant()}}}s.lab.example}
            spec:
              group: lab.example
              scope: Cluster
              names: {kind: {{{kind}}}, plural: {{{kind.ToLowerInvariant()}}}s}
              versions:
              - name: v1
                served: true
                storage: true
                schema: {openAPIV3Schema: {description: {{{new string('x', 300 << 10)}}}, type: object}}
            ---
            apiVersion: lab.example/v1
            kind: {{{kind}}}
            metadata: {name: one}

            """;
}
