using System.Diagnostics;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>After a restore onto a new master, the old ones still run, and know the floating IP.</summary>
[Slow]
public sealed class OldMastersTests
{
    private const string Unit = "clusterpanel-floating-ip";
    private const string IsOff = $"! systemctl is-active -q {Unit} && ! systemctl is-enabled -q {Unit}";
    private const string IsBack = "was removed without being cleaned, and is reachable again";

    private static readonly string[] Old = ["h1", "h2", "h3"];
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task PowerReturns_WhileAnotherDeploymentIsStopped_OnlyTheRestoredClusterAnswers()
    {
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(5, postgres.ConnectionString);
        using var api = await scenario.ApiAsync();
        var lab = scenario.Lab;
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var shared = new SharedAddress(lab, 150);
        var user = await CreateAsync(scenario, api, [.. hosts.Take(4)], masters: 3, shared);
        await user.SucceedsAsync("backups", "create", "--yes");
        var backup = (await scenario.Backend.Backups.ListAsync(user.Id, None)).Single();
        await lab.RunAsync("h1", $"{Life.Kubectl} create namespace only-in-the-old-cluster");
        await Task.WhenAll(Old.Select(h => lab.DoAsync("kill", h)));

        var restore = await user.SucceedsAsync("backups", "restore", $"{backup.Id}", "--master", hosts[4].Address, "--yes");
        Assert.Contains("switches off the floating IPs' units there", restore.ReplaceLineEndings(" "), StringComparison.Ordinal);
        var failing = new MaintainNodes(user.Id, [hosts[3].Id], new(null, new("false"), null));
        var stopped = await scenario.EndsAsync(await scenario.StartAsync(failing), DeploymentStatus.Failed, Limit);

        await Task.WhenAll(Old.Select(h => lab.DoAsync("start", h)));
        var watch = Stopwatch.StartNew();
        await Task.WhenAll(Old.Select(h => scenario.UntilHostAsync(h, IsOff, TimeSpan.FromMinutes(1))));
        await user.NoteAsync($"the units are off {watch.Elapsed.TotalSeconds:0.0} s after SSH responds");
        await scenario.UntilHostAsync("h1", $"{Life.Kubectl} get namespace only-in-the-old-cluster", Limit);
        Assert.Equal("h5", await shared.HolderAsync([.. Old, "h5"]));
        var kubeconfig = await api.GetStringAsync($"api/v1/clusters/{user.Id}/kubeconfig", None);
        var namespaces = await lab.RunAsync("h4", "cat > k; kubectl --kubeconfig k get namespaces; rm k", kubeconfig);
        Assert.Contains("kube-system", namespaces, StringComparison.Ordinal);
        Assert.DoesNotContain("only-in-the-old-cluster", namespaces, StringComparison.Ordinal);
        Assert.Equal(stopped.Id, (await scenario.Backend.Journal.FindCurrentAsync(user.Id, None))!.Id);
        foreach (var host in Old)
        {
            await user.NoteAsync(
                await lab.RunAsync(host, $"test -s /etc/clusterpanel/floating-ip.conf && journalctl -u {Unit} | tail -n 20")
            );
        }

        await user.FindsAsync($"{IsBack}. It still runs an API server", "Clean");
        await using (var browser = await OpenAsync(scenario, user.Id))
        {
            await browser.Page.GetByText(IsBack).First.WaitForAsync();
            await browser.ShootAsync("old-masters-are-back", whole: true);
        }

        await user.SucceedsAsync(["clean-host", .. Old, "--yes"]);
        await user.IsHealthyAsync();

        await lab.RunAsync("h4", $"ip addr add {shared.Address}/32 dev eth0");
        var seconds = await user.FindsAsync($"Another machine answers for the floating IP {shared.Address}: h4 ", "");
        await user.NoteAsync($"a worker with the address is found after {seconds:0} s");
        await lab.RunAsync("h4", $"ip addr del {shared.Address}/32 dev eth0");
        await user.IsHealthyAsync();
    }

    [Fact]
    public async Task Rehearsal_PanelHasOnlyTheBackup_TouchesProductionOnlyOnRequest()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var lab = scenario.Lab;
        var shared = new SharedAddress(lab, 150);
        var (key, file) = await BackUpProductionAsync(scenario, shared);
        await lab.RunAsync("h1", "iptables -I INPUT -p tcp --dport 22 -j DROP");
        await scenario.ReplacePanelAsync();
        using var api = await scenario.ApiAsync();
        var credential = await scenario.RootPasswordAsync();
        await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync("1.34"));
        var backup = await scenario.Backend.Import.UploadAsync(new MemoryStream(file), key, credential.Id, None);
        var copy = await scenario.AddHostAsync("h2", credential);
        var user = new Doctor(scenario, api, backup.ClusterId);

        var restore = await user.SucceedsAsync("backups", "restore", $"{backup.Id}", "--master", copy.Address, "--yes");

        Assert.Contains($"Another machine answers for {shared.Address}", restore, StringComparison.Ordinal);
        Assert.Contains("only from a backup", restore.ReplaceLineEndings(" "), StringComparison.Ordinal);
        Assert.DoesNotContain(
            shared.Address,
            await api.GetStringAsync($"api/v1/clusters/{user.Id}/kubeconfig", None),
            StringComparison.Ordinal
        );
        await lab.RunAsync("h1", "iptables -D INPUT -p tcp --dport 22 -j DROP");
        await user.FindsAsync(IsBack, "SwitchOffFloatingIps");

        await using var browser = await OpenAsync(scenario, user.Id);
        await browser.Link("Switch off floating IPs").WaitForAsync();
        await browser.ShootAsync("production-is-reachable", whole: true);
        await browser.Link("Switch off floating IPs").ClickAsync();
        await browser.Page.GetByText("If that is production").First.WaitForAsync();
        await browser.ShootAsync("switch-off-risk", whole: true);
        Assert.Equal("h1", await shared.HolderAsync("h1", "h2"));
        Assert.Equal(
            DeploymentKind.Restore,
            Assert.Single(await scenario.Backend.Journal.ListAsync(user.Id, 10, None), d => !d.IsAutomaticBackup).Kind
        );

        await browser.Page.GetByRole(AriaRole.Checkbox).CheckAsync();
        await browser.OffersAsync("Switch off floating IPs");
        await browser.ShootAsync("switch-off-plan", whole: true);
        await browser.Button("Switch off floating IPs").ClickAsync();
        await browser.FinishedAsync();
        Assert.Empty(await shared.HoldersAsync("h1", "h2"));
        await user.FindsAsync(IsBack, "Clean");
        await user.HealsAsync();
        await user.IsHealthyAsync();
        Assert.False(await lab.TryAsync("h1", "ss -ltn 'sport = :6443' | grep LISTEN"));
    }

    private static async Task<(string Key, byte[] File)> BackUpProductionAsync(Scenario scenario, SharedAddress shared)
    {
        using var api = await scenario.ApiAsync();
        var master = await scenario.AddHostAsync("h1", await scenario.RootPasswordAsync());
        var user = await CreateAsync(scenario, api, [master], masters: 1, shared);
        var key = await scenario.Backend.Backups.CreateRecoveryKeyAsync(None);
        await user.SucceedsAsync("backups", "create", "--yes");
        var backup = (await scenario.Backend.Backups.ListAsync(user.Id, None)).Single();
        return (key, await File.ReadAllBytesAsync(Path.Combine(scenario.DataDirectory, "backups", backup.FileName), None));
    }

    private static async Task<Doctor> CreateAsync(
        Scenario scenario,
        HttpClient api,
        IReadOnlyList<Core.Hosts.Host> hosts,
        int masters,
        SharedAddress shared
    )
    {
        var request = await scenario.RequestAsync(hosts, masters, await RealPackage.OfAsync("1.34"));
        request.Settings = request.Settings with { FloatingIp = shared.Address };
        var creation = await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit);
        return new(scenario, api, creation.ClusterId);
    }

    private static async Task<Browser> OpenAsync(Scenario scenario, Guid id)
    {
        var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await browser.Page.GotoAsync($"/clusters/{id}");
        return browser;
    }
}
