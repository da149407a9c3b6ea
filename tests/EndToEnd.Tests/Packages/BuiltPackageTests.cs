using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;
using static ClusterPanel.EndToEnd.Tests.Fixtures.FaultyProxy.Fault;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Builds from the real servers of <c>lab/upstream</c>.</summary>
[Slow]
public sealed class BuiltPackageTests
{
    private const string ReadWithSkopeo = """
        cd "$1"
        tar -xzf kube*.tar.gz kube/images
        skopeo copy -q docker-archive:kube/images/images.tar:lab.local/hostgw:1.0 dir:copy
        """;

    [Theory]
    [InlineData("1.25")]
    [InlineData("1.34", "--containerd-2")]
    public async Task Build_FromNginxAndARegistry_MakesAClusterWhosePodsRun(string version, params string[] options)
    {
        await using var upstream = await LabUpstream.UpAsync(await RealPackage.OfAsync(version, options));
        var folder = upstream.Folder;
        var package = await PanelProcess.RunCommandAsync([
            "package",
            "build",
            .. upstream.Options,
            $"--cache={folder}/cache",
            $"--output={folder}",
        ]);
        await Shell.RunAsync("sh", ["-ec", ReadWithSkopeo, "-", folder], TimeSpan.FromMinutes(5));
        await using var scenario = await Scenario.BeginAsync(2);

        var life = await Life.BeginAsync(scenario, "h2", package.Trim(), TimeSpan.FromMinutes(15));
        await OwnersEdits.AreNoneAsync(scenario, life.Id);

        await ClusterUse.PodsRunAsync(scenario, "h1", ["h1", "h2"]);
    }

    [Fact]
    public async Task Faults_BeforeRealServers_AreNamedOrChangeNoByte()
    {
        await using var upstream = await LabUpstream.UpAsync(await RealPackage.OfAsync("1.34"));
        await using var proxy = new FaultyProxy(upstream);
        var options = await proxy.StartAsync();
        foreach (var (fault, sentence) in new[] { (ErrorPage, "refuses .*pause.*403"), (WrongByte, "pause.* has the SHA-256") })
        {
            proxy.Faults.Add(("pause/blobs", fault));
            Assert.Matches(sentence, (await Assert.ThrowsAnyAsync<Exception>(() => BuildAsync("after-failures"))).Message);
        }

        var expected = await BuildAsync("after-failures");
        proxy.Faults.AddRange(("kubelet", Cut), ("kubeadm", Cut), ("kubeadm", IgnoredRange), ("kubectl", Stall));
        proxy.Faults.AddRange(("etcd/manifests", Redirect), ("etcd/blobs", Redirect), ("etcd/blobs", Cut));
        proxy.Faults.AddRange(("pause/manifests", TooManyRequests), ("pause/blobs", ExpiredToken));

        Assert.Equal(expected, await BuildAsync("disturbed"));
        Assert.Empty(proxy.Faults);

        async Task<string> BuildAsync(string name)
        {
            var folder = $"{upstream.Folder}/{name}";
            var path = await PanelProcess.RunCommandAsync(["package", "build", .. options, $"--cache={folder}", $"--output={folder}"]);
            return await File.ReadAllTextAsync($"{path.Trim()}.sha256");
        }
    }

    [Fact]
    public async Task UpgradePage_OnPostgresWithoutANewerPackage_BuildsOneAndUpgrades()
    {
        // That page builds with the default versions.
        await using var upstream = await LabUpstream.AsDefaultsAsync(await RealPackage.OfAsync("1.34", "--containerd-2"));
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(2, postgres.ConnectionString);
        await using var browser = await scenario.BrowseAsync();
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 1, await RealPackage.OfAsync("1.33"));
        await upstream.UseAsSourcesAsync(browser, scenario.Canaries);
        await browser.Page.GotoAsync($"/clusters/{id}/upgrade");

        await browser.Button("Build for 1.34").ClickAsync();
        await browser.Button("Stop build").WaitForAsync();
        await browser.ShootAsync("upgrade-building");
        await LabUpstream.BuiltAsync(browser);
        await browser.Page.GetByRole(AriaRole.Radio).CheckAsync();
        await browser.Button("Upgrade cluster").ClickAsync();
        await browser.FinishedAsync();

        await UpgradeLab.RunsAsync(scenario, id, (await scenario.Backend.Packages.ListAsync(CancellationToken.None))[0], 2);
        await ClusterUse.PodsRunAsync(scenario, "h1", ["h1", "h2"]);
    }
}
