using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Updates the runtime and the pod network of a real cluster, while the owner's application serves.</summary>
[Slow]
public sealed class PatchingTests
{
    private const string Network = $"{Life.Kubectl} -n kube-system";
    private const string Images = $"{Network} get pods -l k8s-app=hostgw -o 'jsonpath={{.items[*].spec.containers[0].image}}'";
    private const string HasNewRuntime = "containerd --version | grep ' v*2[.]'; runc --version | grep ' 1[.]4'";
    private const string Settings = "cat /etc/containerd/config.toml /etc/systemd/system/containerd.service";

    // The application's client cannot be drained, so its node has the owner's own builds.
    private const string OwnBuilds = """
        for file in /usr/local/bin/containerd /usr/local/sbin/runc /opt/cni/bin/bridge; do
          cp -p $file $file.own; echo >> $file.own; mv $file.own $file
        done
        """;

    private static readonly string[] Updated = ["h1", "h2"];
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Parts_NewerOrBroken_AreUpdatedOrGoBack()
    {
        var folder = Directory.CreateTempSubdirectory("clusterpanel-parts-").FullName;
        try
        {
            var basis = await RealPackage.OfAsync("1.34", "--containerd-2");
            await RunAsync(
                await LabPackage.MakeAsync("real/with-parts", "good", basis, folder),
                await LabPackage.MakeAsync("real/with-parts", "broken", basis, folder)
            );
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task RunAsync(string good, string broken)
    {
        // conda-forge's runc needs the libseccomp of Debian 13.
        await using var scenario = await Scenario.BeginAsync(3, release: "trixie");
        using var api = await scenario.ApiAsync();
        var (lab, hosts) = (scenario.Lab, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()));
        var request = await scenario.RequestAsync(hosts, 1, await RealPackage.OfAsync("1.34"));
        request.Settings = request.Settings with { WorkloadsOnMasters = true };
        var created = await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit);
        var user = new Doctor(scenario, api, created.ClusterId);
        await lab.RunAsync("h3", OwnBuilds);
        await lab.RunAsync("h2", "echo '# of the owner' >> /etc/containerd/config.toml");
        await lab.RunAsync("h1", $"{Network} set env daemonset/hostgw OWN=yes; {Network} rollout status daemonset/hostgw");
        var settings = await Task.WhenAll(Updated.Select(h => lab.RunAsync(h, Settings)));
        var application = await LabApplication.StartAsync(lab, "h3");
        var start = LabApplication.Now;

        var output = await user.SucceedsAsync("upgrade", "--update-parts", "--pkg-url", good, "--yes");

        // A failure in one part does not hide those of the others.
        await Assert.MultipleAsync(
            async () =>
            {
                Assert.Contains("containerd on h3 stays", output, StringComparison.Ordinal);
                await Task.WhenAll(Updated.Select(h => lab.RunAsync(h, HasNewRuntime)));
                await lab.RunAsync("h3", "containerd --version | grep ' v*1[.]7'");
                Assert.Equal(settings, await Task.WhenAll(Updated.Select(h => lab.RunAsync(h, Settings))));
                Assert.Matches(@"runc +1\.4\.1, 1\.1\.5 \(your own\)", await user.SucceedsAsync("get", "parts"));
            },
            async () =>
            {
                await UpdateNetworkInBrowserAsync(scenario, user.Id);
                Assert.NotNull(Assert.Single(await scenario.Backend.Backups.ListAsync(user.Id, None)).VerifiedAt);
                await HasNetworkAsync(lab, "2.0");
            },
            async () =>
            {
                var requests = await application.RequestsAsync(start, LabApplication.Now - start);
                await user.NoteAsync($"{requests.Count} requests, failed at: {string.Join(' ', requests.Where(r => !r.IsOk))}");
                Assert.True(requests.TrueForAll(r => r.IsOk), await application.FailuresAsync());
            },
            async () =>
                await RuntimeGoesBackWithoutThePanelAsync(scenario, new(user.Id, (await UpgradeLab.RegisterAsync(scenario, broken)).Id)),
            async () =>
            {
                var (code, refusal) = await user.RunAsync("update-pod-network", "--pkg-url", broken, "--yes");
                Assert.True(code != 0 && refusal.Contains("does not reach the cluster's DNS", StringComparison.Ordinal), refusal);
                await HasNetworkAsync(lab, "2.0");
            },
            () => ClusterUse.PodsRunAsync(scenario, "h1", ["h1", "h2", "h3"]),
            () => OwnersEdits.AreNoneAsync(scenario, user.Id)
        );
    }

    private static async Task UpdateNetworkInBrowserAsync(Scenario scenario, Guid id)
    {
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await browser.Page.GotoAsync($"/clusters/{id}/upgrade");
        await Assertions.Expect(browser.Page.GetByRole(AriaRole.Row, new() { Name = "hostgw" })).ToContainTextAsync("2.0");
        await browser.ShootAsync("upgrade-parts", whole: true);
        await browser.Link("Update pod network").ClickAsync();
        await browser.Page.GetByText("lab.local/hostgw:2.0").First.WaitForAsync();
        await browser.ShootAsync("pod-network-plan", whole: true);
        await browser.Button("Update pod network").ClickAsync();
        await browser.FinishedAsync();
        await browser.ShootAsync("pod-network-updated");
    }

    private static async Task RuntimeGoesBackWithoutThePanelAsync(Scenario scenario, UpdateParts change)
    {
        var deployment = await scenario.StartAsync(change);
        await scenario.UntilHostAsync("h2", "runc --version | grep ' 9[.]'", Limit);
        await scenario.Panel.KillAsync();
        await scenario.UntilHostAsync("h2", "runc --version | grep ' 1[.]4' && [ ! -e /var/lib/clusterpanel/kubelet ]", Limit);
        await scenario.Panel.StartAsync();
        await scenario.EndsAsync(deployment, DeploymentStatus.Failed, Limit);

        var attempts = await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None);
        Assert.DoesNotContain(attempts, a => a.Stage == "update-runtime-h1");
        Assert.Contains(await scenario.LogAsync(deployment), l => l.Text.Contains("a new pod does not start", StringComparison.Ordinal));
        Assert.Equal("", await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get node h2 -o 'jsonpath={{.spec.unschedulable}}'"));
    }

    private static async Task HasNetworkAsync(LabHosts lab, string version)
    {
        Assert.Equal(Enumerable.Repeat($"lab.local/hostgw:{version}", 3), (await lab.RunAsync("h1", Images)).Split(' '));
        var fields = "{.spec.template.spec.containers[0].env[*].name} {.spec.updateStrategy.rollingUpdate.maxUnavailable}";
        Assert.Equal("LEVEL NODE_NAME OWN 100%", await lab.RunAsync("h1", $"{Network} get daemonset hostgw -o 'jsonpath={fields}'"));
    }
}
