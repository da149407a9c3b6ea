using System.Text.RegularExpressions;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Every change that cleans a host, on real clusters whose servers have their owner's things.</summary>
[Slow]
public sealed class LivedInTests
{
    // Only a host that joins again keeps these.
    private const string AddFlagAndImage = $"""
        sed -i 's/^KUBELET_KUBEADM_ARGS="/&--max-pods=200 /' /var/lib/kubelet/kubeadm-flags.env
        systemctl restart kubelet
        docker tag {ClusterUse.LabImage} {BuiltHere} || ctr -n k8s.io images tag {ClusterUse.LabImage} {BuiltHere}
        """;

    // The runtime's own command writes the archive. Afterwards, no node has this name.
    private const string Export = $"""
        if docker tag {ClusterUse.LabImage} {Loaded}; then docker save {Loaded}; else
          ctr -n k8s.io images tag {ClusterUse.LabImage} {Loaded} >&2; ctr -n k8s.io images export - {Loaded}
        fi
        {Forget}
        """;

    private const string Forget = $"docker rmi {Loaded} >&2 || ctr -n k8s.io images rm {Loaded} >&2";
    private const string Loaded = "lab.local/loaded:1";
    private const string BuiltHere = "lab.local/built-here:1";
    private const string Volume = "/var/lib/kubelet/plugins/lived-in/[store 1] pv";

    private static readonly string[] Names = ["h1", "h2", "h3"];
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Created_WithTwoMastersAndPostgres_LosesNothing()
    {
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        var (package, next) = (await RealPackage.OfAsync("1.34.0"), await RealPackage.OfAsync("1.34"));
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(3, postgres.ConnectionString);
        using var api = await scenario.ApiAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await CreateAsync(scenario, await scenario.RequestAsync(hosts, 2, package));
        await LivedIn.PlantAsync(scenario.Lab, Names);

        await RejoinAsync(scenario, new(scenario, api, id), next);
        await LeaveAsync(scenario, hosts, new(id, [hosts[1].Id], [], [], new DrainOptions()));
    }

    [Fact]
    public async Task TakenOver_WithDocker_LosesNothing()
    {
        var (package, next) = (await RealPackage.WithDockerAsync("1.17"), await RealPackage.WithDockerAsync("1.18"));
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();
        var cluster = await ForeignCluster.CreateAsync(scenario, api, "sealos3", package, nodes: 3);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        await LivedIn.PlantAsync(scenario.Lab, Names);
        var files = await cluster.ReadFilesAsync();
        await cluster.SucceedsAsync("adopt", "--master", hosts[0].Address, "--yes");
        await cluster.IsAdoptedAsync(files);
        await cluster.SucceedsAsync("take-over", "--yes");
        await Task.WhenAll(Names[1..].Select(h => scenario.Lab.RunAsync(h, "nft delete table ip lvscare")));
        await UpgradeLab.RegisterAsync(scenario, package);

        await RejoinAsync(scenario, cluster.User, next);
        await cluster.HasSurvivedAsync();
        await LeaveAsync(scenario, hosts, new(cluster.User.Id, [], [hosts[1].Id], [], new DrainOptions()));
    }

    [Fact]
    public async Task DamagedContainerd_Rebuild_SetsAsideOnlyWhatDoesNotWork() =>
        await HealAsync(await RealPackage.OfAsync("1.34"), "containerd", "config.toml", "io.containerd.metadata.v1.bolt/meta.db");

    [Fact]
    public async Task DamagedDocker_Rebuild_SetsAsideOnlyWhatDoesNotWork() =>
        await HealAsync(await RealPackage.WithDockerAsync("1.17"), "docker", "daemon.json", "volumes/metadata.db");

    // kubelet 1.23 is the first that speaks the only API of containerd 2.
    [Fact]
    public async Task UndoneUpgrade_ContainerdIsTooNewForTheOldKubelet_ReplacesItAndSaysSo()
    {
        var (package, next) = (await RealPackage.OfAsync("1.22"), await RealPackage.OfAsync("1.23"));
        await using var scenario = await Scenario.BeginAsync(1);
        using var api = await scenario.ApiAsync();
        var (lab, hosts) = (scenario.Lab, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()));
        var user = new Doctor(scenario, api, await UpgradeLab.CreateAsync(scenario, hosts, 1, package));
        await scenario.DoAsync(new UpgradeCluster(user.Id, [(await UpgradeLab.RegisterAsync(scenario, next)).Id]), Limit);
        await Shell.RunAsync(
            "sh",
            [
                "-c",
                "tar -xzOf \"$0\" kube/containerd | \"$1\" exec h1 tar -C / -xz usr/local/bin/containerd",
                await RealPackage.OfAsync("1.34", "--containerd-2"),
                Path.Combine(Repository.Root, "lab", "hosts"),
            ],
            Limit
        );
        await lab.RunAsync("h1", "systemctl restart containerd; containerd --version | grep ' 2[.]'; ctr namespaces create of-owner");

        var backup = (await scenario.Backend.Backups.ListAsync(user.Id, None)).MaxBy(b => b.TakenAt)!;
        var output = await user.SucceedsAsync("backups", "restore", $"{backup.Id}", "--yes");

        var place = Regex.Match(output, @"Set aside on h1:.*? (\S+/var/lib/containerd) \(").Groups[1];
        await lab.RunAsync("h1", $"containerd --version | grep ' 1[.]7'; grep of-owner '{place}/io.containerd.metadata.v1.bolt/meta.db'");
        await ClusterUse.PodsRunAsync(scenario, "h1", ["h1"]);
    }

    private static async Task HealAsync(string package, string runtime, string settings, string database)
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var (lab, hosts) = (scenario.Lab, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()));
        var before = await Task.WhenAll(hosts.Select(h => HostSnapshot.TakeAsync(lab, h.Name)));
        var id = await CreateAsync(scenario, await scenario.RequestAsync(hosts, 1, package));
        await lab.RunAsync("h2", AddFlagAndImage);

        await RebuildAsync($"echo '[[' > /etc/{runtime}/{settings}; rm $(command -v runc)", $"/etc/{runtime}/{settings}", BuiltHere);
        await RebuildAsync($"head -c 65536 /dev/urandom > /var/lib/{runtime}/{database}", $"/var/lib/{runtime}", ClusterUse.LabImage);

        var reset = await scenario.EndsAsync(await scenario.StartAsync(new ResetCluster(id, [])), DeploymentStatus.Succeeded, Limit);
        Assert.Null(reset.Reason);
        foreach (var (host, original) in hosts.Zip(before))
        {
            var differences = HostSnapshot.Compare(original, await HostSnapshot.TakeAsync(lab, host.Name));
            Assert.True(differences.Count == 0, string.Join('\n', differences));
        }

        async Task RebuildAsync(string damage, string setAside, string image)
        {
            await lab.RunAsync("h2", $"systemctl stop {runtime}; {damage}");
            await scenario.UntilHostAsync("h1", $"{Life.Kubectl} get node h2 | grep NotReady", Limit);
            var started = await scenario.StartAsync(new RebuildNode(id, hosts[1].Id, new DrainOptions()));
            var result = (await scenario.EndsAsync(started, DeploymentStatus.Succeeded, Limit)).Reason?.English;
            Assert.Matches($@"^Set aside on h2: \S+{setAside} \(\d+ .iB\)\. ", result);
            await lab.RunAsync("h2", result!.Split('"')[1]);
            await ClusterUse.PodsRunAsync(scenario, "h1", ["h2"], image);
        }
    }

    // A renewal, a rebuild, and an upgrade that is undone.
    private static async Task RejoinAsync(Scenario scenario, Doctor user, string next)
    {
        var lab = scenario.Lab;
        await Task.WhenAll(Names.Select(h => lab.RunAsync(h, AddFlagAndImage)));
        await DoAsync("renew");
        await LoadImageAsync(user);
        await lab.RunAsync("h2", Forget);
        await DoAsync("rebuild", "h2");
        await ClusterUse.PodsRunAsync(scenario, "h1", ["h2", "h3"], BuiltHere);

        await scenario.DoAsync(new UpgradeCluster(user.Id, [(await UpgradeLab.RegisterAsync(scenario, next)).Id]), Limit);
        var backup = (await scenario.Backend.Backups.ListAsync(user.Id, None)).MaxBy(b => b.TakenAt)!;
        await DoAsync("backups", "restore", $"{backup.Id}");
        await ClusterUse.PodsRunAsync(scenario, "h1", Names, BuiltHere);
        await ClusterUse.PodsRunAsync(scenario, "h1", Names, Loaded);

        async Task DoAsync(params string[] command)
        {
            var (code, output) = await user.RunAsync([.. command, "--yes"]);
            Assert.True(code == 0, output);
            await LivedIn.HasSurvivedAsync(lab, Names);
            var pods = await lab.RunAsync("h1", "kubectl --kubeconfig /root/.kube/config get nodes -o 'jsonpath={..capacity.pods}'");
            Assert.Equal("200 200 200", pods);
            // Cleaning has unmounted the volume.
            await LivedIn.PlantAsync(lab, Names);
        }
    }

    private static async Task LoadImageAsync(Doctor user)
    {
        var archive = Path.GetTempFileName();
        try
        {
            var hosts = Path.Combine(Repository.Root, "lab", "hosts");
            await Shell.RunAsync("sh", ["-c", "\"$0\" exec h1 sh -ec \"$1\" > \"$2\"", hosts, Export, archive], Limit);
            await user.SucceedsAsync("images", "load", archive, "--yes");
        }
        finally
        {
            File.Delete(archive);
        }
    }

    // h2 is removed, h1 is reset, and h3 gets the fix for leftovers. Then they make a new cluster.
    private static async Task LeaveAsync(Scenario scenario, IReadOnlyList<Host> hosts, RemoveNodes remove)
    {
        var (lab, panel, id) = (scenario.Lab, scenario.Backend, remove.ClusterId);
        var package = (await panel.Clusters.FindAsync(id, None))!.Spec.PackageId;
        await lab.RunAsync("h2", $"systemd-run -q --unit reader -p Type=exec -p 'WorkingDirectory={Volume}' sleep infinity");
        var removal = await scenario.EndsAsync(await scenario.StartAsync(remove), DeploymentStatus.Failed, Limit);
        await using (var browser = await scenario.BrowseAsync())
        {
            await browser.SignInAsync(scenario.AdministratorPassword);
            await browser.Page.GotoAsync($"/deployments/{removal.Id}");
            await browser.Page.GetByText($"{Volume} is still mounted").First.WaitForAsync();
            await browser.ShootAsync("cleaning-busy-volume");
            await lab.RunAsync("h2", "systemctl stop reader");
            await panel.Deployments.RetryAsync(removal.Id, null, None);
            await scenario.EndsAsync(removal, DeploymentStatus.Succeeded, Limit);
            await browser.Page.GetByText("Note the following").WaitForAsync();
            await browser.Page.GetByText("h2 keeps your files").First.WaitForAsync();
            await browser.ShootAsync("cleaning-kept-files");
        }

        await scenario.DoAsync(new ResetCluster(id, [hosts[2].Id]), Limit);
        await panel.Clusters.DeleteAsync(id, None);
        var second = new ClusterRequest
        {
            Name = "second",
            PackageId = package,
            MasterHostIds = [hosts[1].Id],
            WorkerHostIds = [hosts[0].Id, hosts[2].Id],
        };
        // The owner's VPN is in the default range.
        second.Settings = second.Settings with { PodSubnet = "10.244.0.0/16" };
        var fix = (await panel.Preflight.RunAsync(second, null, None)).Rows.SelectMany(r => r["leftovers"].Commands).Single();
        await panel.Fixes.FixAsync(hosts[2].Id, "leftovers", fix.Script, "h3", None);

        await LivedIn.HasSurvivedAsync(lab, Names);
        const string Keys =
            "grep -rlsE 'PRIVATE KEY|client-key-data' /etc/kubernetes /root/.kube /var/lib/kubelet /var/lib/clusterpanel* || :";
        Assert.All(await Task.WhenAll(Names.Select(h => lab.RunAsync(h, $"test ! -e /var/lib/etcd/member; {Keys}"))), Assert.Empty);
        var failed = (await panel.Preflight.RunAsync(second, null, None)).Rows.SelectMany(r => r.Findings).Where(f => f.Blocks);
        Assert.Equal("", string.Join('\n', failed.Select(f => f.Fix?.English)));
        await CreateAsync(scenario, second);
        await ClusterUse.PodsRunAsync(scenario, "h2", Names);
    }

    private static async Task<Guid> CreateAsync(Scenario scenario, ClusterRequest request) =>
        (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
}
