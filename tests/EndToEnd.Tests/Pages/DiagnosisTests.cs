using System.Net;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>An operator finds the causes of a crashing system pod, a stopped kubelet and a dead API, without SSH.</summary>
[Slow]
public sealed class DiagnosisTests
{
    // The first container is fine, and the second pod fits on no node.
    private const string Pods = """
        apiVersion: v1
        kind: Pod
        metadata: {name: broken, namespace: kube-system}
        spec:
          nodeName: h1
          containers:
          - {name: side, image: "lab.local/hostgw:1.0", command: [sleep, "100000"]}
          - {name: main, image: "lab.local/hostgw:1.0", command: [sh, -c, "echo '<b>no route</b> with abcdef.0123456789abcdef'; exit 3"]}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: homeless, namespace: kube-system}
        spec:
          nodeSelector: {disk: none}
          containers: [{name: main, image: "lab.local/hostgw:1.0"}]
        """;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public Task Newest_PartsFail_PagesAndApiShowWhy() => RunAsync(() => RealPackage.OfAsync("1.34"));

    [Fact]
    public Task OldestWithDocker_PartsFail_PagesAndApiShowWhy() => RunAsync(() => RealPackage.WithDockerAsync("1.17"));

    private static async Task RunAsync(Func<Task<string>> makePackage)
    {
        var package = await makePackage();
        await using var scenario = await Scenario.BeginAsync(2);
        using var api = await scenario.ApiAsync();
        var life = await Life.BeginAsync(scenario, "h2", package, TimeSpan.FromMinutes(15));
        await scenario.Lab.ApplyAsync("h1", Pods);
        // On lab hosts, systemd writes its own lines to the console.
        await scenario.Lab.RunAsync("h2", "systemctl log-target journal && systemctl stop kubelet");
        await AnswersAsync("failing-pods", "\"exitCode\":3");
        await AnswersAsync("nodes/h2/conditions", "NodeStatusUnknown");
        await AnswersAsync("pods/kube-system/broken/log", "no route");
        await AnswersAsync("pods/kube-system/gone/log", "does not exist", HttpStatusCode.NotFound);

        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        List<string> faults = [];
        await browser.Page.GotoAsync($"/clusters/{life.Id}/diagnosis");
        await LookAsync(
            "cluster",
            ("Failing system pods", "Container main exited with code 3"),
            ("Failing system pods", "<b>no route</b> with [redacted]"),
            ("Failing system pods", "0/2 nodes are available"),
            ("Warning events", "Back-off restarting failed container"),
            ("Warning events", "FailedScheduling")
        );

        await browser.Link("h2").First.ClickAsync();
        await LookAsync(
            "kubelet",
            ("Usage", "inactive"),
            ("Conditions", "Kubelet stopped"),
            ("Logs", "Stopped kubelet"),
            ("Pods", "kube-proxy")
        );

        await scenario.Lab.RunAsync("h1", "sed -i 's/--allow-privileged/--misspelled/' /etc/kubernetes/manifests/kube-apiserver.yaml");
        await AnswersAsync("nodes/h1/logs/kube-apiserver", "unknown flag: --misspelled");
        await AnswersAsync("warnings", "responds on no master", HttpStatusCode.ServiceUnavailable);
        await browser.Page.GotoAsync($"/clusters/{life.Id}/diagnosis/{life.Ids("h1")[0]}");
        await browser.Button("kube-apiserver").ClickAsync();
        await LookAsync("api", ("Usage", "available"), ("Conditions", "responds on no master"), ("Logs", "kubelet["));

        Assert.Empty(faults);
        browser.AssertClean();

        Task AnswersAsync(string path, string text, HttpStatusCode status = HttpStatusCode.OK)
        {
            var body = "";
            return Poll.UntilAsync(
                async () =>
                {
                    using var response = await api.GetAsync($"api/v1/clusters/{life.Id}/{path}", Stop);
                    body = await response.Content.ReadAsStringAsync(Stop);
                    return response.StatusCode == status && body.Contains(text, StringComparison.Ordinal);
                },
                () => Task.FromResult($"{path} has {text}: {body}"),
                Limit
            );
        }

        async Task LookAsync(string name, params (string Section, string Text)[] expected)
        {
            foreach (var (section, text) in expected)
            {
                var region = browser.Page.GetByRole(AriaRole.Region, new() { Name = section, Exact = true });
                await Expect(region).ToContainTextAsync(text, new() { Timeout = 60_000 });
            }

            await Expect(browser.Page.GetByText("Reading…")).ToHaveCountAsync(0, new() { Timeout = 60_000 });
            await browser.ShootInBothThemesAsync($"diagnosis-{name}", async () => faults.AddRange(await browser.FaultsForReadersAsync()));
        }
    }
}
