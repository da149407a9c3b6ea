using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Faults;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A real 1.23 moves to containerd. h1 has the package's Docker, and h2 one as Docker's own packages install it.</summary>
[Slow]
public sealed class RuntimeChangeTests
{
    private const string LikeDockersPackages = """
        mkdir -p /etc/containerd /etc/systemd/system/docker.service.d
        echo 'disabled_plugins = ["cri"]' > /etc/containerd/config.toml
        printf '%s\n' [Service] Type=notify ExecStart=/usr/bin/containerd Delegate=yes KillMode=process \
          [Install] WantedBy=multi-user.target > /lib/systemd/system/containerd.service
        printf '%s\n' [Unit] BindsTo=containerd.service After=containerd.service > /etc/systemd/system/docker.service.d/bind.conf
        """;

    private const string Agent = """
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: agent}
        spec:
          selector: {matchLabels: {app: agent}}
          template:
            metadata: {labels: {app: agent}}
            spec:
              tolerations: [{operator: Exists}]
              terminationGracePeriodSeconds: 1
              volumes: [{name: socket, hostPath: {path: /var/run/docker.sock}}]
              containers:
              - name: agent
                image: built-here:1
                imagePullPolicy: Never
                command: [sleep, "100000"]
                ports: [{containerPort: 80, hostPort: 8080}]
                volumeMounts: [{name: socket, mountPath: /docker.sock}]
        """;

    private const string Runtimes = $"{Life.Kubectl} get nodes -o 'jsonpath={{..containerRuntimeVersion}} {{..unschedulable}}'";
    private const string Risk = "docker-socket:default/agent";

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = ForeignCluster.Limit;

    [Fact]
    public async Task Docker_NodeFailsAndPanelIsKilled_RollsBackThenChangesAndIsUpgraded()
    {
        var (package, later) = (await RealPackage.WithDockerAsync("1.23"), await RealPackage.OfAsync("1.24"));
        await using var scenario = await Scenario.BeginAsync(2, faults: []);
        using var api = await scenario.ApiAsync();
        var lab = scenario.Lab;
        await lab.RunAsync("h2", LikeDockersPackages);
        await OwnersDocker.InstallAsync(lab, "h2", package);
        var (own, _, mirror) = await RealRegistriesTests.ServeAsync(scenario, later);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 1, package);
        request.Settings = request.Settings with { Registries = [own] };
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        var (user, container) = (new Doctor(scenario, api, id), await OwnersDocker.RunsSinceAsync(lab, "h2"));
        await AddOwnersThingsAsync(scenario, mirror);
        var next = await UpgradeLab.RegisterAsync(scenario, later);
        await ReadPagesAsync(scenario, id);

        // Only a kubelet with another runtime than Docker refuses this value.
        await lab.RunAsync("h2", "echo KUBELET_EXTRA_ARGS=--container-log-max-files=1 > /etc/default/kubelet");
        var (code, output) = await user.RunAsync("change-runtime", "--accept", Risk, "--yes");
        Assert.True(code == 1 && output.Contains("MaxFiles", StringComparison.Ordinal), output);
        await scenario.UntilHostAsync("h1", $"{Runtimes} | grep -x 'docker:[^ ]* docker:[^ ]* '", Limit / 10);
        await lab.RunAsync("h2", "rm /etc/default/kubelet");

        await ChangeWithFaultsAsync(scenario, new(id) { Accepted = [Risk] });
        Assert.Matches(@"^containerd:\S+ containerd:\S+ $", await lab.RunAsync("h1", Runtimes));
        await lab.RunAsync("h1", $"{Life.Kubectl} rollout status daemonset/agent --timeout 1m && test ! -e /.docker/config.json");
        Assert.Equal("1\n", await lab.RunAsync("h1", "iptables-save -t nat | grep -c 'A CNI-HOSTPORT-DNAT.* 8080 '"));
        await RealRegistriesTests.RunsAsync(scenario, "h1", own.Host);
        await RealRegistriesTests.RunsAsync(scenario, "h1", "docker.io");
        await user.IsHealthyAsync();
        await OwnersEdits.AreNoneAsync(scenario, id);

        await lab.RunAsync("h1", $"{Life.Kubectl} delete pods --field-selector spec.nodeName=h1 -l '!app' --wait=false");
        // As after an upgrade that stops midway: the master is built again, from a package with Docker, and the worker stays.
        var backup = await scenario.EndsAsync(await scenario.StartAsync(new BackUpCluster(id)), DeploymentStatus.Succeeded, Limit);
        await lab.RunAsync("h1", "touch /var/lib/clusterpanel/kubeadm/joined");
        await scenario.DoAsync(new RestoreCluster(id, backup.Id), Limit);
        Assert.Matches(@"^containerd:\S+ containerd:\S+ $", await lab.RunAsync("h1", Runtimes));
        await user.IsHealthyAsync();

        await scenario.DoAsync(new UpgradeCluster(id, [next.Id]), Limit);
        await lab.RunAsync("h1", $"{Life.Kubectl} get secret kept && {Life.Kubectl} rollout status deployment/shop --timeout 2m");
        await lab.RunAsync("h1", "systemctl restart docker && docker run --rm --network none --entrypoint sleep built-here:1 0");

        await scenario.DoAsync(new ResetCluster(id, []), Limit);
        // The panel has installed this Docker, but it has the only copy of the owner's image.
        await lab.RunAsync("h1", "docker run --rm --network none --entrypoint sleep built-here:1 0; ! grep -rs 'auth = ' /etc/containerd");
        Assert.Equal("disabled_plugins = [\"cri\"]\n", await lab.RunAsync("h2", "cat /etc/containerd/config.toml"));
        Assert.Equal(container, await OwnersDocker.RunsSinceAsync(lab, "h2"));
    }

    // An image that no registry has, a mirror that only Docker knows, a workload and a Secret.
    private static async Task AddOwnersThingsAsync(Scenario scenario, Registry mirror)
    {
        var lab = scenario.Lab;
        await Task.WhenAll(lab.Hosts.Select(h => lab.RunAsync(h.Name, "docker tag lab.local/hostgw:1.0 built-here:1")));
        foreach (var (name, _) in lab.Hosts)
        {
            await lab.RunAsync(name, $"install -D /dev/stdin /etc/docker/certs.d/{mirror.Host}/ca.crt", mirror.Ca!);
            await lab.RunAsync(
                name,
                $$"""sed -i 's#^{#{\n  "registry-mirrors": ["https://{{mirror.Host}}"],#' /etc/docker/daemon.json && pkill -HUP dockerd"""
            );
        }

        await lab.RunAsync("h1", $"{Life.Kubectl} create secret generic kept --from-literal=a=b");
        await lab.ApplyAsync("h1", Life.Deployment("shop", 2, "") + "---\n" + Agent);
        await lab.RunAsync("h1", $"{Life.Kubectl} rollout status daemonset/agent --timeout 3m");
    }

    private static async Task ReadPagesAsync(Scenario scenario, Guid id)
    {
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await browser.Page.GotoAsync($"/clusters/{id}/upgrade");
        await browser.Link("Change to containerd").WaitForAsync();
        await browser.ShootAsync("upgrade-way", whole: true);
        await browser.Link("Change to containerd").ClickAsync();
        await browser.Page.GetByLabel("mounts Docker's socket").CheckAsync();
        await browser.Button("Change to containerd").WaitForAsync();
        await browser.ShootAsync("runtime-plan", whole: true);
        browser.AssertClean();
    }

    private static async Task ChangeWithFaultsAsync(Scenario scenario, ChangeRuntime change)
    {
        var points = CrashPoint.EverywhereInRuntimeChange(CrashFault.KillPanel, FaultMoment.During);
        var faults = new FaultPlan(scenario.Panel.FaultFolder!);
        await scenario.Panel.KillAsync();
        faults.Write([.. points.Select(p => p.Place)]);
        await scenario.Panel.StartAsync();
        var (deployment, hosts) = (await scenario.StartAsync(change), await scenario.Backend.Hosts.ListAsync(None));
        await new CrashRun(scenario, null, points) { ExpiresLeases = true }.FinishAsync(deployment, hosts, Limit);
        Assert.All(points, p => Assert.NotNull(faults.ReachedAt(p.Place)));
    }
}
