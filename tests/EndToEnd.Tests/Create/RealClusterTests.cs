using System.Text.RegularExpressions;
using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A real cluster, from the first visit in a browser to a cluster that is used, changed and upgraded.</summary>
public sealed partial class RealClusterTests
{
    [Fact]
    public async Task OneMaster_CreatedInTheWizardAndEditedByHand_IsBackedUpRestoredAndUpgraded()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        var package = await RealPackage.AnyAsync("1.33");
        await using var scenario = await Scenario.BeginAsync(2, ownKeys: true);
        await scenario.Lab.FlavorAsync("h2", "bare");
        await using var browser = await scenario.BrowseAsync();

        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        await AddCredentialAsync(browser, scenario);
        await browser.AddHostsAsync(scenario.Lab.Hosts);
        await (RealPackage.Own is null ? BuildPackageAsync(browser, scenario, package) : browser.RegisterPackageAsync(package));
        await browser.StartCreationAsync("first", ["h1"], ["h2"], encrypts: false);
        await browser.FinishedAsync();
        await AssertLogIsWholeAsync(browser.Page, scenario.Password);
        await Assertions.Expect(browser.Button("Show the recovery key")).ToBeVisibleAsync();
        await browser.ShootAsync("created");
        await browser.OpenClusterWhenFinishedAsync();
        await browser.ShowsReadyAsync(2);
        await UseAndRevokeKubeconfigAsync(browser, scenario);
        await SaveRecoveryKeyAsync(browser);

        var id = Guid.Parse(new Uri(browser.Page.Url).Segments[^1]);
        await ClusterUse.DnsIsSpreadAsync(scenario.Lab);
        await OwnersEdits.AreNoneAsync(scenario, id);
        await OwnersEdits.MakeAsync(scenario, ["h1"], "h2");
        await Hardened.AssertAsync(scenario.Lab, "h1", "h2");
        await LivedIn.PlantAsync(scenario.Lab, "h1");
        await BackUpAndRestoreAsync(browser, scenario, id);
        await ClusterUse.DnsIsSpreadAsync(scenario.Lab);
        await OwnersEdits.AreThereAsync(scenario, ["h1"], "h2");

        // The lab has no next version of a user's own package.
        if (RealPackage.Own is null)
        {
            await UpgradeAsync(browser, scenario, id);
        }

        await ClusterUse.DnsIsSpreadAsync(scenario.Lab);
        await ClusterUse.PodsRunAsync(scenario, "h1", ["h1", "h2"]);
        await Hardened.AssertAsync(scenario.Lab, "h1", "h2");
        await LivedIn.HasSurvivedAsync(scenario.Lab, "h1");
        await CertificateFiles.AreLongAsync(scenario, ["h1"], ["h2"]);
        browser.AssertClean();
    }

    [Fact]
    [Slow]
    public async Task Browser_FromTheFirstVisit_CreatesAndChangesAClusterOfFiveHosts()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        await using var upstream = await LabUpstream.WithGatewayAsync(await RealPackage.OfAsync("1.34"));
        var (package, newRuntime) = (await upstream.BuildWithGatewayAsync(), await RealPackage.OfAsync("1.34", "--containerd-2"));
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(6, postgres.ConnectionString, ownKeys: true);
        await using var browser = await scenario.BrowseAsync();
        var (lab, api) = (scenario.Lab, new SharedAddress(scenario.Lab, 150));
        var gateway = new SharedAddress(lab, 151, "http://ADDRESS/");

        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        await AddCredentialAsync(browser, scenario);
        var before = await Life.PrepareHostsAsync(lab, ["h3", "h4", "h6"]);
        await browser.AddHostsAsync(scenario.Lab.Hosts);
        await browser.RegisterPackageAsync(package);
        await browser.StartCreationAsync("first", ["h1", "h2", "h3"], ["h4"], "traefik", addresses: (api.Address, gateway.Address));
        await Assertions.Expect(browser.Page.GetByText("kubeadm init: done.").First).ToBeVisibleAsync(new() { Timeout = 15 * 60_000 });
        await browser.ShootAsync("deployment-running");
        await browser.FinishedAsync();
        await browser.ShootAsync("deployment-finished");
        await browser.OpenClusterWhenFinishedAsync();
        await browser.ShowsReadyAsync(4);

        await browser.AddNodesAsync("workers", "h5");
        await browser.ShowsReadyAsync(5);
        await browser.ShootAsync("cluster");
        await LivedIn.PlantAsync(lab, "h2", "h5");
        var page = browser.Page.Url;
        var hosts = (await scenario.Backend.Hosts.ListAsync(CancellationToken.None)).ToDictionary(h => h.Name);
        var life = new Life(scenario, hosts, before, Guid.Parse(new Uri(page).Segments[^1]), TimeSpan.FromMinutes(40), shared: true);

        // An open page would take CPU time from the hosts.
        await browser.Page.GotoAsync("/about");
        await UpdateRuntimeAsync(life, newRuntime, gateway);
        await MaintainAsync(life, "h3", "h4");
        await life.DoAsync(new ReplaceMaster(life.Id, hosts["h3"].Id, hosts["h6"].Id, false, new()));
        await life.IsAsync(["h1", "h2", "h6"], ["h4", "h5"]);
        await OwnersEdits.AreNoneAsync(scenario, life.Id);
        await Hardened.AssertAsync(lab, "h1", "h6", "h5");
        await browser.Page.GotoAsync(page);
        await RenewAsync(browser);
        await AssertUsableFromOutsideAsync(scenario, await DownloadKubeconfigAsync(browser, scenario.DataDirectory));
        await ClusterUse.PodsRunAsync(scenario, "h6", ["h4", "h5", "h6"]);
        await AssertWorkerSurvivesLossOfMasterAsync(scenario);
        await AssertLossIsShownAsync(browser);
        await api.AnsweredAsync(() => api.HolderAsync("h2", "h6"), after: 0);

        await browser.RemoveNodesAsync("first", ["h1"], poweredOff: true);
        await browser.RemoveNodesAsync("first", ["h6", "h5"]);
        await browser.ShowsReadyAsync(2);
        await CertificateFiles.AreLongAsync(scenario, ["h2"], ["h4"]);
        await Task.WhenAll(api.HolderAsync("h2"), gateway.HolderAsync("h4"));
        browser.AssertClean();

        await life.DoAsync(new ResetCluster(life.Id, LeaveOut: life.Ids("h1")));
        await Task.WhenAll(before.Keys.Select(host => life.IsAsBeforeAsync(host, reboot: false)));
        await LivedIn.HasSurvivedAsync(lab, "h2", "h5");
    }

    // The application is judged at the gateway's address, because a client in the cluster would keep its node from being drained.
    private static async Task UpdateRuntimeAsync(Life life, string package, SharedAddress application)
    {
        var change = new UpdateParts(life.Id, (await UpgradeLab.RegisterAsync(life.Scenario, package)).Id);
        await LabApplication.PublishAsync(life.Scenario.Lab);

        var gap = await application.LongestGapAsync(() => life.DoAsync(change), after: 1);

        var runtimes = (await ReadNodesAsync(life, ".status.nodeInfo.containerRuntimeVersion")).Split(' ');
        Assert.Equal(5, runtimes.Count(r => r.StartsWith("containerd://2.", StringComparison.Ordinal)));
        await application.HolderAsync("h4", "h5");
        Assert.InRange(gap, 0, 1);
    }

    private static async Task MaintainAsync(Life life, params string[] hosts)
    {
        await life.DoAsync(new MaintainNodes(life.Id, life.Ids(hosts), new(new(), new("touch /root/done /run/done"), new(false))));

        await Task.WhenAll(hosts.Select(h => life.Scenario.Lab.RunAsync(h, "rm /root/done && [ ! -e /run/done ]")));
        Assert.Equal("", await ReadNodesAsync(life, ".spec.unschedulable"));
    }

    private static Task<string> ReadNodesAsync(Life life, string field) =>
        life.Scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get nodes -o 'jsonpath={{.items[*]{field}}}'");

    private static async Task BuildPackageAsync(Browser browser, Scenario scenario, string parts)
    {
        await using var upstream = await LabUpstream.UpAsync(parts);
        await upstream.UseAsSourcesAsync(browser, scenario.Canaries);
        await upstream.BuildAsync(browser);
    }

    // Meanwhile, the master runs an application's container that is named like the cluster's etcd.
    private static async Task BackUpAndRestoreAsync(Browser browser, Scenario scenario, Guid id)
    {
        const string Container = "crictl ps -q --name etcd --label io.kubernetes.pod.namespace=default";
        await scenario.Lab.RunAsync(
            "h1",
            $$$"""
            set -e
            {{{Life.Kubectl}}} create configmap kept
            {{{Life.Kubectl}}} run etcd --image=lab.local/hostgw:1.0 --image-pull-policy=Never \
              --overrides='{"apiVersion":"v1","spec":{"nodeName":"h1","terminationGracePeriodSeconds":1}}' --command -- sleep 100000
            """
        );
        await scenario.UntilHostAsync("h1", $"{Container} | grep .", TimeSpan.FromMinutes(3));
        var container = await scenario.Lab.RunAsync("h1", Container);

        await browser.OpenTabAsync("Backups");
        await browser.Button("Back up now").ClickAsync();
        await Assertions.Expect(browser.Page).ToHaveURLAsync(new Regex("/deployments/"));
        await browser.FinishedAsync();
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} delete configmap kept");
        await browser.Page.GotoAsync($"/clusters/{id}/backups");
        await browser.Page.GetByRole(AriaRole.Link, new() { Name = "Restore the backup of" }).First.ClickAsync();
        await browser.ConfirmAsync("first", "Restore cluster");
        await browser.OpenClusterWhenFinishedAsync();

        Assert.Equal(container, await scenario.Lab.RunAsync("h1", Container));
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get configmap kept && {Life.Kubectl} delete pod etcd");
        await OwnersEdits.SettlesAsync(scenario, "h1");
    }

    private static async Task UpgradeAsync(Browser browser, Scenario scenario, Guid id)
    {
        var next = await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync("1.34"));
        await browser.Link("Upgrade").ClickAsync();
        await browser.Page.GetByLabel(next.Manifest.Version.ToString()).First.CheckAsync();
        await browser.AcceptWarningsAsync();
        await Assertions.Expect(browser.Button("Upgrade cluster")).ToBeEnabledAsync();
        await browser.ShootAsync("upgrade-real", whole: true);
        await browser.Button("Upgrade cluster").ClickAsync();
        await browser.FinishedAsync();

        await browser.Page.GotoAsync($"/clusters/{id}/backups");
        await Assertions.Expect(browser.Page.GetByRole(AriaRole.Table, new() { Name = "Backups" })).ToContainTextAsync(VerifiedBackup());
        await browser.ShootAsync("backups-of-cluster");
        await UpgradeLab.RunsAsync(scenario, id, next, 2);
        await OwnersEdits.AreThereAsync(scenario, ["h1"], "h2");
        await OwnersEdits.AreNoneAsync(scenario, id);
    }

    // The first backup has followed the creation by itself.
    private static async Task SaveRecoveryKeyAsync(Browser browser)
    {
        await browser.OpenTabAsync("Backups");
        await Assertions.Expect(browser.Page.GetByText(new Regex("[0-9] objects")).First).ToBeVisibleAsync(new() { Timeout = 300_000 });
        await browser.ShootAsync("backups-with-unsaved-key", whole: true);
        await browser.Button("Show the recovery key").ClickAsync();
        await browser.Button("I have saved it").ClickAsync();
        await Assertions.Expect(browser.Page.GetByRole(AriaRole.Region, new() { Name = "Recovery key" })).ToHaveCountAsync(0);
        await browser.OpenTabAsync("Overview");
    }

    private static async Task AssertLossIsShownAsync(Browser browser)
    {
        await browser.Page.ReloadAsync();
        await Assertions.Expect(browser.Page.GetByRole(AriaRole.Img, new() { NameRegex = OutOfService() })).ToBeVisibleAsync();
        await Assertions.Expect(browser.Page.Locator(".page-title .status")).ToContainTextAsync("Degraded");
        await Assertions
            .Expect(browser.Page.Locator(".finding").First)
            .ToContainTextAsync("Master h1 does not respond. One more failure stops the cluster.");
        await browser.ShootAsync("cluster-without-a-master", whole: true);
        await browser.Button("Use the dark theme").ClickAsync();
        await Assertions.Expect(browser.Button("Use the light theme")).ToBeVisibleAsync();
        await browser.ShootAsync("cluster-without-a-master-dark", whole: true);
    }

    // The login with the most parts: a user other than root, a private key with a passphrase, sudo with a password.
    private static async Task AddCredentialAsync(Browser browser, Scenario scenario)
    {
        var (file, passphrase) = (Path.Combine(scenario.DataDirectory, "operator-key"), Canaries.NewPassword());
        await Shell.RunAsync(
            "ssh-keygen",
            ["-q", "-t", "ed25519", "-N", passphrase, "-C", "operator", "-f", file],
            TimeSpan.FromSeconds(30)
        );
        var publicKey = (await File.ReadAllTextAsync(file + ".pub", TestContext.Current.CancellationToken)).Trim();
        var key = await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken);
        File.Delete(file);
        scenario.Canaries.Add("the operator's key", key);
        scenario.Canaries.Add("its passphrase", passphrase);
        foreach (var host in scenario.Lab.Hosts)
        {
            await scenario.Lab.RunAsync(
                host.Name,
                "install -d -m 700 -o ops -g ops /home/ops/.ssh; "
                    + $"echo '{publicKey}' > /home/ops/.ssh/authorized_keys; chown ops: /home/ops/.ssh/authorized_keys"
            );
        }

        var page = browser.Page;
        await page.GotoAsync("/credentials");
        await browser.Button("Add the first credential").ClickAsync();
        await page.GetByLabel("Name", new() { Exact = true }).FillAsync("operator's key");
        await page.GetByLabel("User", new() { Exact = true }).FillAsync("ops");
        await page.GetByLabel("Authentication").SelectOptionAsync("PrivateKey");
        await page.GetByLabel("Private key").FillAsync(key);
        await page.GetByLabel("Sudo password").FillAsync(scenario.Password);
        await AddAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Dialog)).ToContainTextAsync("passphrase");
        await browser.ShootAsync("credential");
        await page.GetByLabel("Passphrase").FillAsync(passphrase);
        await AddAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0);
        await Assertions.Expect(page.GetByText("operator's key")).ToBeVisibleAsync();

        Task AddAsync() => page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Add credential" }).ClickAsync();
    }

    // The downloaded log matches the store: every line once, in order.
    private static async Task AssertLogIsWholeAsync(IPage page, string password)
    {
        await page.ReloadAsync();
        await Assertions.Expect(page.GetByText("The deployment has ended: Succeeded.")).ToBeVisibleAsync();
        var download = await page.RunAndWaitForDownloadAsync(() => page.GetByRole(AriaRole.Link, new() { Name = "Download" }).ClickAsync());
        var text = await File.ReadAllTextAsync(await download.PathAsync());
        Assert.Contains("Create cluster first: started", text, StringComparison.Ordinal);
        Assert.Contains("The deployment has ended: Succeeded.", text, StringComparison.Ordinal);
        Assert.DoesNotContain(password, text, StringComparison.Ordinal);
    }

    private static async Task RenewAsync(Browser browser)
    {
        var page = browser.Page;
        await browser.OpenTabAsync("Certificates");
        await Assertions.Expect(browser.Button("Refresh")).ToBeEnabledAsync(new() { Timeout = 60_000 });
        await page.Locator(".disclosure", new() { HasText = "h5" }).ClickAsync();
        await page.Locator(".disclosure", new() { HasText = "h1" }).ClickAsync();
        await Assertions
            .Expect(page.GetByRole(AriaRole.Table, new() { Name = "Certificates of h5" }))
            .ToBeVisibleAsync(new() { Timeout = 60_000 });
        await Assertions.Expect(page.GetByText("valid for less than")).ToHaveCountAsync(0);
        var renew = page.GetByRole(AriaRole.Link, new() { Name = "Renew /etc/kubernetes/scheduler.conf of h1" });
        await Assertions.Expect(renew).ToBeVisibleAsync();
        await browser.ShootAsync("certificates");
        await renew.ClickAsync();
        await Assertions.Expect(page.GetByText("Renew scheduler.conf of master h1 of cluster first")).ToBeVisibleAsync();
        await browser.ShootAsync("certificates-renew");
        await browser.Button("Renew").ClickAsync();
        await browser.OpenClusterWhenFinishedAsync();
    }

    private static async Task UseAndRevokeKubeconfigAsync(Browser browser, Scenario scenario)
    {
        const string Ask = "kubectl --kubeconfig /dev/stdin get nodes 2>&1 || :";
        var kubeconfig = await File.ReadAllTextAsync(await DownloadKubeconfigAsync(browser, scenario.DataDirectory));
        Assert.Matches(Ready(), await scenario.Lab.RunAsync("h2", Ask, kubeconfig));
        await browser.OpenTabAsync("Access");
        await browser.Page.GetByRole(AriaRole.Button, new() { Name = "Revoke clusterpanel:" }).ClickAsync();
        await browser.Button("Revoke kubeconfig").ClickAsync();
        await Assertions.Expect(browser.Page.GetByText("Revoked on")).ToBeVisibleAsync();
        await browser.ShootAsync("access");
        Assert.Contains("Forbidden", await scenario.Lab.RunAsync("h2", Ask, kubeconfig), StringComparison.Ordinal);
        await browser.OpenTabAsync("Overview");
    }

    private static async Task<string> DownloadKubeconfigAsync(Browser browser, string folder)
    {
        await browser.Button("Download kubeconfig").ClickAsync();
        await browser.ShootAsync("kubeconfig");
        var download = await browser.Page.RunAndWaitForDownloadAsync(() => browser.Button("Download").ClickAsync());
        var path = Path.Combine(folder, "downloaded.kubeconfig");
        await download.SaveAsAsync(path);
        Assert.DoesNotContain("apiserver.cluster.local:6443", await File.ReadAllTextAsync(path), StringComparison.Ordinal);
        return path;
    }

    // Like an operator's own computer: another network namespace, no entry in the hosts file, the package's kubectl.
    private static async Task AssertUsableFromOutsideAsync(Scenario scenario, string kubeconfig)
    {
        var kubectl = Path.Combine(scenario.DataDirectory, "kubectl");
        var tool = Path.Combine(Repository.Root, "lab", "hosts");
        await Shell.RunAsync(
            "sh",
            ["-c", $"'{tool}' exec h1 cat /usr/bin/kubectl > '{kubectl}'; chmod 755 '{kubectl}'"],
            TimeSpan.FromMinutes(1)
        );
        var nodes = await scenario.Lab.OutsideAsync(kubectl, "--kubeconfig", kubeconfig, "get", "nodes", "--no-headers");
        Assert.Equal(5, nodes.Split('\n', StringSplitOptions.RemoveEmptyEntries).Count(l => Ready().IsMatch(l)));
    }

    private static async Task AssertWorkerSurvivesLossOfMasterAsync(Scenario scenario)
    {
        await scenario.Lab.DoAsync("kill", "h1");
        var ask =
            "for i in 1 2 3 4 5 6 7 8 9 10; do "
            + "curl -sf --max-time 2 --cacert /etc/clusterpanel/ca.crt https://apiserver.cluster.local:6443/readyz || exit 1; done";
        await scenario.UntilHostAsync("h4", ask, TimeSpan.FromSeconds(30));
        Assert.DoesNotContain(
            $"{scenario.Lab.Hosts[0].Address} in",
            await scenario.Lab.RunAsync("h4", "cat /run/clusterpanel-apilb/state"),
            StringComparison.Ordinal
        );
    }

    [GeneratedRegex(@"before an upgrade · v1\.33.* objects", RegexOptions.Singleline)]
    private static partial Regex VerifiedBackup();

    [GeneratedRegex("h1: down")]
    private static partial Regex OutOfService();

    [GeneratedRegex(@"\sReady\s")]
    private static partial Regex Ready();
}
