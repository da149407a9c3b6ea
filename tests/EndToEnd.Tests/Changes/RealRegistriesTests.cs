using System.Text;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Pods from real registries, which <c>lab/registry</c> runs on the second host.</summary>
[Slow]
public sealed class RealRegistriesTests
{
    private const string Password = "only \"for\" the $registry";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    [Fact]
    public async Task Containerd_FromCreationToReset_PullsWithEachServersOwnLogin()
    {
        var package = await RealPackage.OfAsync("1.34", "--containerd-2");
        await using var scenario = await Scenario.BeginAsync(2);
        var (own, mirror, open) = await ServeAsync(scenario, package);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync([hosts[0]], 1, package);
        request.Settings = request.Settings with
        {
            Registries = [own with { Mirrors = [Url(mirror)] }, new(mirror.Host) { Ca = mirror.Ca }],
        };
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        await RunsAsync(scenario, "h1", own.Host);
        var asked = await scenario.Lab.RunAsync("h2", "journalctl -u registry-5001");
        Assert.Contains("lab/app/manifests", asked, StringComparison.Ordinal);
        Assert.DoesNotContain(own.User!, asked, StringComparison.Ordinal);

        var process = await ProcessAsync(scenario, "containerd");
        await scenario.DoAsync(Change(own, open, Hub(open)), Limit);
        await RunsAsync(scenario, "h1", "docker.io");
        Assert.Equal(process, await ProcessAsync(scenario, "containerd"));

        // TOML cannot extend a table that is written inline.
        const string Settings = "/etc/containerd/config.toml";
        await scenario.DoAsync(Change(), Limit);
        var before = await scenario.Lab.RunAsync("h1", $"sed -i '/[.]registry]/a configs = {{}}' {Settings} && cat {Settings}");
        await scenario.EndsAsync(await scenario.StartAsync(Change(mirror, Hub(mirror))), DeploymentStatus.Failed, Limit);
        Assert.Equal(before, await scenario.Lab.RunAsync("h1", $"systemctl is-active -q containerd && cat {Settings}"));
        await scenario.Lab.RunAsync("h1", $"sed -i '/^configs = /d' {Settings}");

        await scenario.DoAsync(Change(mirror, Hub(mirror)), Limit);
        await scenario.DoAsync(new AddNodes(id, [], [hosts[1].Id]), Limit);
        await RunsAsync(scenario, "h2", "docker.io");
        await scenario.Lab.RunAsync("h1", "rm -r /etc/containerd/certs.d");
        await scenario.DoAsync(new RepairNodes(id, [hosts[0].Id]), Limit);
        await RunsAsync(scenario, "h1", "docker.io");
        Assert.DoesNotContain(Login(mirror), await scenario.Lab.RunAsync("h1", "journalctl -u containerd"), StringComparison.Ordinal);

        await scenario.DoAsync(new ResetCluster(id, []), Limit);
        await scenario.Lab.RunAsync("h1", "test ! -e /etc/containerd && test ! -e /var/lib/clusterpanel/registries");

        ChangeSettings Change(params Registry[] registries) => new(id, request.Settings with { Registries = registries });
    }

    [Fact]
    public async Task Repair_RecordIsOlderThanTheRegistries_LeavesThem()
    {
        var package = await RealPackage.OfAsync("1.34");
        await using var scenario = await Scenario.BeginAsync(2);
        var (own, other, _) = await ServeAsync(scenario, package);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 1, package);
        request.Settings = request.Settings with { Registries = [own] };
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        var database = Path.Combine(scenario.DataDirectory, "older.backup");
        await SqliteBackup.TakeAsync(Path.Combine(scenario.DataDirectory, "clusterpanel.db"), database);
        await scenario.DoAsync(new ChangeSettings(id, request.Settings with { Registries = [own, other] }), Limit);
        await scenario.RestorePanelAsync(database);

        await scenario.DoAsync(new RepairNodes(id, [hosts[0].Id, hosts[1].Id]), Limit);

        await RunsAsync(scenario, "h2", other.Host);
        // Only a node may have the passwords.
        await scenario.DoAsync(new ResetCluster(id, []), Limit);
    }

    [Fact]
    public async Task Docker_AddedAndRemoved_PullsWithoutARestart()
    {
        var package = await RealPackage.WithDockerAsync("1.17");
        await using var scenario = await Scenario.BeginAsync(2);
        var (own, other, open) = await ServeAsync(scenario, await RealPackage.OfAsync("1.17"));
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync([hosts[0]], 1, package);
        request.Settings = request.Settings with { Registries = [own] };
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        await RunsAsync(scenario, "h1", own.Host);
        var process = await ProcessAsync(scenario, "docker");

        await scenario.DoAsync(new ChangeSettings(id, request.Settings with { Registries = [own, other, open, Hub(open)] }), Limit);
        await RunsAsync(scenario, "h1", other.Host);
        await RunsAsync(scenario, "h1", "docker.io");
        await scenario.DoAsync(new ChangeSettings(id, request.Settings), Limit);

        Assert.DoesNotContain(
            open.Host,
            await scenario.Lab.RunAsync("h1", "docker info; ls /etc/docker/certs.d"),
            StringComparison.Ordinal
        );
        Assert.Equal(process, await ProcessAsync(scenario, "docker"));
        await scenario.DoAsync(new ResetCluster(id, []), Limit);
        await scenario.Lab.RunAsync("h1", "test ! -e /etc/docker && test ! -e /.docker");
    }

    [Fact]
    public async Task Upgrade_WithContainerd1_KeepsMirrorAndLogin()
    {
        var (package, later) = (await RealPackage.OfAsync("1.33"), await RealPackage.OfAsync("1.34"));
        await using var scenario = await Scenario.BeginAsync(2);
        var (own, mirror, _) = await ServeAsync(scenario, package);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync([hosts[0]], 1, package);
        request.Settings = request.Settings with { Registries = [own, mirror, Hub(mirror)] };
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        // The upgrade brings back logins that are missing.
        await scenario.Lab.RunAsync(
            "h1",
            "sed -i '/^# clusterpanel begin/,$d' /etc/containerd/config.toml && systemctl restart containerd"
        );

        await scenario.DoAsync(new UpgradeCluster(id, [(await UpgradeLab.RegisterAsync(scenario, later)).Id]), Limit);

        await RunsAsync(scenario, "h1", own.Host);
        await RunsAsync(scenario, "h1", "docker.io");
        // Only a node may have the passwords.
        await scenario.DoAsync(new ResetCluster(id, []), Limit);
    }

    /// <summary>Two registries with logins, and an open one.</summary>
    internal static async Task<(Registry, Registry, Registry)> ServeAsync(Scenario scenario, string package)
    {
        // If a mirror fails, no request may leave the lab.
        await Task.WhenAll(
            scenario.Lab.Hosts.Select(h => scenario.Lab.RunAsync(h.Name, "echo 127.0.0.1 registry-1.docker.io >> /etc/hosts"))
        );
        var (name, address) = scenario.Lab.Hosts[1];
        var ca = await LabPackage.MakeAsync("registry", name, address, package, Password);
        scenario.Canaries.Add("the password of the registries", Password);
        return (WithLogin(5000), WithLogin(5001), new($"{address}:5002") { Ca = ca });

        Registry WithLogin(int port)
        {
            var registry = new Registry($"{address}:{port}")
            {
                Ca = ca,
                User = $"user{port}",
                Password = ClusterSecret.Of(Encoding.UTF8.GetBytes(Password)),
            };
            scenario.Canaries.Add($"the login of {registry.User}", Login(registry));
            return registry;
        }
    }

    private static string Login(Registry registry) => Convert.ToBase64String(Encoding.UTF8.GetBytes($"{registry.User}:{Password}"));

    private static string Url(Registry registry) => "https://" + registry.Host;

    private static Registry Hub(Registry mirror) => new("docker.io") { Mirrors = [Url(mirror)] };

    private static Task<string> ProcessAsync(Scenario scenario, string unit) =>
        scenario.Lab.RunAsync("h1", $"systemctl show -p MainPID {unit}");

    internal static async Task RunsAsync(Scenario scenario, string node, string registry)
    {
        var name = $"app-{Guid.NewGuid():N}";
        await scenario.UntilHostAsync("h1", $"{Life.Kubectl} get serviceaccount default", TimeSpan.FromMinutes(3));
        await scenario.Lab.ApplyAsync(
            "h1",
            $$"""
            apiVersion: v1
            kind: Pod
            metadata: {name: {{name}}}
            spec:
              nodeName: {{node}}
              containers: [{name: app, image: "{{registry}}/lab/app:1", imagePullPolicy: Always}]
            """
        );
        await scenario.UntilHostAsync("h1", $"{Life.Kubectl} get pod {name} | grep Running", TimeSpan.FromMinutes(3));
    }
}
