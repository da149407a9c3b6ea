using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Faults;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Real clusters that a script of the lab has made without the panel.</summary>
[Slow]
public sealed class AdoptionTests
{
    private const string NoKubernetes = """
        ! ls -d /usr/bin/kube* /etc/kubernetes/pki /etc/kubernetes/*.conf /var/lib/etcd/member /root/.kube/config 2> /dev/null | grep . &&
          ! dpkg -l kubelet | grep ^.i && ! pgrep kube && ! systemctl cat kubelet
        """;

    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task OneMaster_WithExpiredCertificates_IsRevivedTakenOverGrownAndUpgraded()
    {
        await using var scenario = await Scenario.BeginAsync(5, faults: []);
        using var api = await scenario.ApiAsync();
        var (lab, package) = (scenario.Lab, await RealPackage.OfAsync("1.33"));
        var cluster = await ForeignCluster.CreateAsync(scenario, api, "plain", package, nodes: 2);
        var layout = await cluster.ReadLayoutAsync();
        await cluster.ReviveAsync("Load balancing: +none: .*fewer than three masters.*apt-mark hold");
        Assert.Equal(layout, await cluster.ReadLayoutAsync());
        Assert.Contains("was adopted", (await cluster.User.RunAsync("clean", "--all", "-f")).Output, StringComparison.Ordinal);

        var id = cluster.User.Id;
        await lab.RunAsync("h1", "echo mine > /etc/kubernetes/notes.txt");
        await lab.RunAsync("h2", "install -D /dev/null /var/lib/clusterpanel/clusterpanel.db");
        Assert.Contains("move-data", (await cluster.User.RunAsync("take-over", "--yes")).Output, StringComparison.Ordinal);
        await lab.RunAsync("h2", "rm /var/lib/clusterpanel/clusterpanel.db");
        await cluster.TakeOverAsync(() => TakeOverWithFaultsAsync(scenario, id));
        await lab.RunAsync("h2", "dpkg --get-selections kubelet | grep hold");

        var login = await scenario.RootPasswordAsync();
        Host[] added = [await scenario.AddHostAsync("h3", login), await scenario.AddHostAsync("h4", login)];
        await UpgradeLab.RegisterAsync(scenario, package);
        await scenario.DoAsync(new AddNodes(id, [.. added.Select(h => h.Id)], []), ForeignCluster.Limit);
        await lab.RunAsync("h3", "pgrep -a kube-apiserver | grep -e --event-ttl=2h");

        var next = await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync("1.34"));
        await scenario.DoAsync(new UpgradeCluster(id, [next.Id]), ForeignCluster.Limit);
        await lab.RunAsync("h1", $"{Life.Kubectl} --tls-server-name old.example.org get --raw /version | grep v1.34");

        var removal = await cluster.SucceedsAsync("clean", "--master", lab.Hosts[0].Address, "-f");
        Assert.Contains("was the cluster's endpoint before the take-over", removal, StringComparison.Ordinal);
        await lab.RunAsync("h1", $"{NoKubernetes} && grep mine /etc/kubernetes/notes.txt");
        await cluster.HasSurvivedAsync("h3");
        await cluster.User.IsHealthyAsync();

        var backup = await scenario.EndsAsync(
            await scenario.StartAsync(new BackUpCluster(id)),
            DeploymentStatus.Succeeded,
            ForeignCluster.Limit
        );
        var empty = await scenario.AddHostAsync("h5", login);
        await scenario.DoAsync(new RestoreCluster(id, backup.Id) { MasterHostIds = [empty.Id] }, ForeignCluster.Limit);
        await lab.RunAsync("h5", $"{Life.Kubectl} --tls-server-name old.example.org get nodes && crictl images | grep own-network");
    }

    [Fact]
    public async Task Keepalived_WithExpiredCertificates_IsRevivedAndTakenOverWithoutAFailedRequest()
    {
        const string Client = """
            endpoint=$(sed -n 's/.*server: //p' /etc/kubernetes/kubelet.conf)
            systemd-run -q --unit client -p StandardOutput=file:/root/answers sh -c "while sleep 0.2; do
              curl -s -m 5 -o /dev/null -w '%{http_code}\n' --cacert /etc/kubernetes/pki/ca.crt $endpoint/version; done"
            """;
        await using var scenario = await Scenario.BeginAsync(4);
        using var api = await scenario.ApiAsync();
        var cluster = await ForeignCluster.CreateAsync(scenario, api, "keepalived", await RealPackage.OfAsync("1.33"), nodes: 4);
        var layout = await cluster.ReadLayoutAsync();
        await cluster.ReviveAsync(@"API endpoint: +https://[0-9.]+\.200:8443\nLoad balancing: +haproxy, keepalived");
        Assert.Equal(layout, await cluster.ReadLayoutAsync());

        await scenario.Lab.RunAsync("h4", Client);
        await cluster.TakeOverAsync(() => cluster.SucceedsAsync("take-over", "--yes"));
        var answers = await scenario.Lab.RunAsync("h4", "systemctl stop client; sort /root/answers | uniq -c");
        await cluster.User.NoteAsync(answers);
        Assert.Matches(@"^ *\d{3,} 200\n$", answers);

        // The backup is from before the take-over.
        await cluster.IsRestoredAsync();
        await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync("1.33"));
        await scenario.Lab.RunAsync("h4", "touch /etc/containerd/config.toml");
        Assert.Contains("not restarted", (await cluster.User.RunAsync("rebuild", "h4", "--yes")).Output, StringComparison.Ordinal);
        await scenario.Lab.RunAsync("h4", "test -e /etc/kubernetes/kubelet.conf && systemctl restart containerd");
        await cluster.SucceedsAsync("rebuild", "h4", "--yes");
        await cluster.HasSurvivedAsync();
        var removal = await cluster.SucceedsAsync("clean", "--master", scenario.Lab.Hosts[2].Address, "--dry-run");
        Assert.Contains("set up haproxy, keepalived", removal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sealos3_InTheBrowser_IsAdoptedTakenOverGrownAndUpgraded()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();
        var (lab, package) = (scenario.Lab, await RealPackage.WithDockerAsync("1.17"));
        var cluster = await ForeignCluster.CreateAsync(scenario, api, "sealos3", package, nodes: 2);
        var login = await scenario.RootPasswordAsync();
        var master = await scenario.AddHostAsync("h1", login);
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        var (page, layout, files) = (browser.Page, await cluster.ReadLayoutAsync(), await cluster.ReadFilesAsync());

        await page.GotoAsync("/clusters");
        await browser.Link("Adopt a cluster").ClickAsync();
        await page.GetByRole(Microsoft.Playwright.AriaRole.Combobox, new() { Name = "Master" }).SelectOptionAsync(master.Id.ToString());
        await browser.Button("Read the cluster").ClickAsync();
        await browser.Button("Add their hosts").WaitForAsync();
        await browser.ShootAsync("adopt-missing", whole: true);
        await browser.Button("Add their hosts").ClickAsync();
        await browser.Button("Approve all 1").ClickAsync();
        await page.GetByText("1 of 1 done").WaitForAsync();
        await browser.Button("Close").Last.ClickAsync();
        await page.GetByText("lvscare, 10.103.97.2").WaitForAsync();
        await page.GetByText("TTLAfterFinished").WaitForAsync();
        Assert.Equal(0, await page.GetByText("No API server responds").CountAsync());
        await page.GetByLabel("Name", new() { Exact = true }).FillAsync("legacy");
        await browser.ShootAsync("adopt-report", whole: true);
        await browser.Button("Adopt cluster").ClickAsync();
        await page.GetByText("Adopted from Sealos 3").WaitForAsync();

        await cluster.IsAdoptedAsync(files);
        await cluster.User.IsHealthyAsync();
        await browser.ShootAsync("adopt-cluster", whole: true);

        Assert.Contains("unless a renewal extends the CAs", await cluster.SucceedsAsync("renew", "--yes"), StringComparison.Ordinal);
        await cluster.SucceedsAsync("backups", "create");
        await cluster.IsRestoredAsync();
        var kubeconfig = Path.Combine(scenario.DataDirectory, "personal.kubeconfig");
        await cluster.SucceedsAsync("kubeconfig", "-o", kubeconfig);
        await lab.RunAsync("h2", "kubectl --kubeconfig /dev/stdin get secret kept", await File.ReadAllTextAsync(kubeconfig, None));
        Assert.Equal(layout, await cluster.ReadLayoutAsync());

        await cluster.TakeOverAsync(async () =>
        {
            await browser.Link("Take over cluster").ClickAsync();
            await page.GetByText("TTLAfterFinished").First.WaitForAsync(new() { Timeout = 120_000 });
            await browser.ShootAsync("take-over-plan", whole: true);
            await browser.Button("Take over cluster").ClickAsync();
            await page.WaitForURLAsync("**/deployments/*", new() { Timeout = 120_000 });
            var deployment = await scenario.Backend.Journal.FindAsync(Guid.Parse(page.Url.Split('/')[^1]), None);
            await scenario.EndsAsync(deployment!, DeploymentStatus.Succeeded, ForeignCluster.Limit);
            await browser.ShootAsync("take-over-done", whole: true);
        });
        browser.AssertClean();

        // The panel's load balancer would have overwritten the IPVS service for which this table stands.
        await lab.RunAsync("h2", "! ls /etc/kubernetes/manifests | grep lvscare && nft delete table ip lvscare");
        var id = cluster.User.Id;
        await cluster.SucceedsAsync("join", "--node", (await scenario.AddHostAsync("h3", login)).Address, "--pkg-url", package, "--yes");
        var next = await UpgradeLab.RegisterAsync(scenario, await RealPackage.WithDockerAsync("1.18"));
        await scenario.DoAsync(new UpgradeCluster(id, [next.Id]), ForeignCluster.Limit);
        await lab.RunAsync("h1", "pgrep -a kube-apiserver | grep TTLAfterFinished=true");

        await scenario.Backend.Clusters.DeleteAsync(id, None);
        await cluster.HasSurvivedAsync();
        await lab.RunAsync("h1", $"[ $({Life.Kubectl} get nodes | grep -c ' Ready .*v1.18') = 3 ]");
    }

    private static async Task TakeOverWithFaultsAsync(Scenario scenario, Guid id)
    {
        // The command line has named the hosts after their addresses.
        var names = (await scenario.Backend.Clusters.FindAsync(id, None))!.Spec.Members.ToDictionary(m => m.NodeName, m => m.HostName);
        var points = CrashPoint
            .EverywhereInTakeOver(CrashFault.KillPanel, FaultMoment.During)
            .Select(p => p with { Place = p.Place with { Host = names[p.Place.Host] } })
            .ToList();
        var faults = new FaultPlan(scenario.Panel.FaultFolder!);
        await scenario.Panel.KillAsync();
        faults.Write([.. points.Select(p => p.Place)]);
        await scenario.Panel.StartAsync();
        var deployment = await scenario.StartAsync(new TakeOverCluster(id));
        var hosts = await scenario.Backend.Hosts.ListAsync(None);
        await new CrashRun(scenario, null, points) { ExpiresLeases = true }.FinishAsync(deployment, hosts, ForeignCluster.Limit);
        Assert.All(points, p => Assert.NotNull(faults.ReachedAt(p.Place)));
    }
}
