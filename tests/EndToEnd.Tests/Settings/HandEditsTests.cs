using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using static ClusterPanel.EndToEnd.Tests.Fixtures.OwnersEdits;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Edits by hand in a real Kubernetes: they are found, kept or reverted, and outlast an upgrade and reach a new master.</summary>
[Slow]
public sealed class HandEditsTests
{
    private const string Scheduler = "/etc/kubernetes/manifests/kube-scheduler.yaml";

    private const string EditObjects = $$"""
        set -e
        edit() { {{InKubeSystem}} get "$1" -o yaml | sed "$2" | {{Life.Kubectl}} replace -f -; }
        edit configmap/kube-proxy 's/strictARP: false/strictARP: true/'
        edit "$({{InKubeSystem}} get configmap -o name | grep kubelet-config)" 's/healthzBindAddress: .*/healthzBindAddress: 0.0.0.0/'
        {{InKubeSystem}} patch deployment coredns --type json \
          -p '[{"op":"add","path":"/spec/template/spec/tolerations/-","value":{"key":"a"} }]'
        {{InKubeSystem}} label service kube-dns team=dns
        {{InKubeSystem}} delete rolebinding kube-proxy
        cp {{Scheduler}} {{Scheduler}}.bak
        rm /etc/kubernetes/manifests/kube-controller-manager.yaml
        """;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(30);

    [Fact]
    public Task ThreeMasters_EditedByHand_LoseNothing() => RunAsync(3, "1.33", "1.34", "--containerd-2");

    [Fact]
    public Task WithoutKubeletPatches_EditedByHand_LosesNothing() => RunAsync(1, "1.23", "1.24");

    public static TheoryData<int> Minors => [21, 22, 31, 32];

    // Other scenarios check this on their clusters of the remaining versions.
    [Theory]
    [MemberData(nameof(Minors))]
    public async Task Untouched_EachVersion_HasNoEdits(int minor)
    {
        var package = await RealPackage.OfAsync($"1.{minor}");
        await using var scenario = await Scenario.BeginAsync(2);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());

        await AreNoneAsync(scenario, await UpgradeLab.CreateAsync(scenario, [.. hosts], 1, package));
    }

    private static async Task RunAsync(int count, string from, string to, params string[] options)
    {
        var (first, second) = (await RealPackage.OfAsync(from), await RealPackage.OfAsync(to, options));
        await using var scenario = await Scenario.BeginAsync(count + 2);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var (masters, worker) = (hosts.Take(count).Select(h => h.Name).ToList(), hosts[count].Name);
        var id = await UpgradeLab.CreateAsync(scenario, [.. hosts.SkipLast(1)], count, first);
        await AreNoneAsync(scenario, id);

        await KeepAndRevertAsync(scenario, id, worker);
        await MakeAsync(scenario, masters, worker);
        var encryption = (await ReadAsync(scenario, id)).Where(e => !e.CanRevert).ToList();
        Assert.Equal(["--encryption-provider-config", "extraVolumes[name=keys]"], encryption.Select(e => e.Field));
        await Assert.ThrowsAsync<ConflictException>(() => ChangeAsync(scenario, id, encryption[0].Id));
        await UpgradeAsync(scenario, id, second, worker);
        await AreThereAsync(scenario, masters, worker);
        await AreNoneAsync(scenario, id);

        await Task.WhenAll(masters.Select(m => EditAsync(scenario, m, "kube-scheduler", @"s/^    - kube-scheduler$/&\n    - --v=1/")));
        await scenario.DoAsync(new AddNodes(id, [hosts[^1].Id], []), Limit);
        await AreThereAsync(scenario, [hosts[^1].Name], worker);
        await scenario.Lab.RunAsync(hosts[^1].Name, $"grep -e --v=1 {Scheduler}");
        await scenario.Lab.RunAsync("h1", $"grep 'cpu: 110m' {Scheduler} && {InKubeSystem} get cm kube-proxy -o yaml | grep 'ARP: true'");
        await AreNoneAsync(scenario, id);
    }

    private static async Task KeepAndRevertAsync(Scenario scenario, Guid id, string worker)
    {
        await EditAsync(scenario, "h1", "kube-scheduler", @"s/^    - kube-scheduler$/&\n    - --v=3/; s/cpu: 100m/cpu: 0.11/");
        await scenario.Lab.RunAsync("h1", EditObjects);
        await scenario.Lab.RunAsync(worker, "echo 'podPidsLimit: 999' >> /var/lib/kubelet/config.yaml");
        var edits = await ReadAsync(scenario, id);
        var kept = edits.Where(e => e.Field.Split('.')[^1] is "cpu" or "strictARP" or "tolerations").ToList();
        Assert.True((edits.Count, kept.Count) == (10, 3), string.Join('\n', edits.Select(e => e.Text)));

        await ChangeAsync(scenario, id, [.. edits.Except(kept).Select(e => e.Id)]);

        await AreNoneAsync(scenario, id);
        await scenario.Lab.RunAsync("h1", $"! grep -e --v=3 {Scheduler} && ls /etc/kubernetes/reverted-manifests/*/*.bak");
        await scenario.Lab.RunAsync(worker, "! grep -e podPidsLimit -e 0.0.0.0 /var/lib/kubelet/config.yaml");
    }

    private static async Task UpgradeAsync(Scenario scenario, Guid id, string package, string worker)
    {
        var next = await UpgradeLab.RegisterAsync(scenario, package);
        await scenario.Lab.RunAsync("h1", $"{InKubeSystem} annotate service kube-dns api-token=hunter2");
        var check = (await scenario.Backend.Upgrades.CheckAsync(id, next.Id, false, None)).Single(f => f.Check.Key == "edited-static-pods");
        var named = string.Join('\n', check.Items);
        Assert.All(["--profiling", "200", "512Mi", "170Mi", "api-token"], word => Assert.Contains(word, named, StringComparison.Ordinal));
        Assert.DoesNotContain("hunter2", named, StringComparison.Ordinal);
        var change = new UpgradeCluster(id, [next.Id]);
        await Assert.ThrowsAsync<ConflictException>(() => scenario.StartAsync(change));
        Assert.True(check.Risks.Count == 1, named);

        await scenario.Lab.RunAsync(worker, EditContainerd);
        change = change with { Accepted = [check.Risks[0].Name] };
        var master = await EditWhileStoppedAsync(scenario, await scenario.StartAsync(change));
        await ChangeHalfUpgradedAsync(scenario, id, master, worker);
        await scenario.Lab.RunAsync(master, $"grep 'kube-scheduler:{next.Manifest.Version}' {Scheduler}");

        await SettlesAsync(scenario, master);
        var began = DateTimeOffset.UtcNow;
        await scenario.DoAsync(change, Limit);
        await HealthWitness.AssertNoNewAlarmAsync(scenario, id, began);
        await scenario.Lab.RunAsync(master, $"grep 'podPidsLimit: 4321' /var/lib/kubelet/config.yaml && grep 'half: done' {Scheduler}");
        await scenario.Lab.RunAsync(worker, "containerd config dump | grep 'max_concurrent_downloads = 7'");
        Assert.Equal(next.Manifest.Version.Minor < 26, (await scenario.Lab.RunAsync(worker, "containerd --version")).Contains("v1.5.0"));
        await UpgradeLab.RunsAsync(scenario, id, next, scenario.Lab.Hosts.Count - 1);
    }

    // Returns the master that has the new static pods and the old kubelet.
    private static async Task<string> EditWhileStoppedAsync(Scenario scenario, Deployment upgrade)
    {
        const string Stage = "upgrade-control-plane-";
        string? master = null;
        await scenario.UntilAsync(
            upgrade,
            (current, attempts) =>
            {
                Assert.False(current.HasEnded, current.Reason?.English);
                master = attempts.FirstOrDefault(a => a.Stage.StartsWith(Stage, StringComparison.Ordinal))?.Stage[Stage.Length..];
                return master is not null;
            },
            Limit
        );
        await scenario.Backend.Deployments.CancelAsync(upgrade.Id, None);
        await scenario.EndsAsync(upgrade, DeploymentStatus.Canceled, Limit);
        await scenario.Lab.RunAsync(master!, "echo 'podPidsLimit: 4321' >> /var/lib/kubelet/config.yaml");

        await scenario.Backend.Deployments.RetryAsync(upgrade.Id, null, None);

        Assert.Matches(@"lose them: [^;]*4321\. ", (await scenario.EndsAsync(upgrade, DeploymentStatus.Failed, Limit)).Reason?.English);
        return master!;
    }

    // The change fails at the worker. After that, the masters have a part of the new settings, which is no edit.
    private static async Task ChangeHalfUpgradedAsync(Scenario scenario, Guid id, string master, string worker)
    {
        const string Flags = "/var/lib/kubelet/kubeadm-flags.env",
            Label = "metadata: {labels: {half: done}}";
        var spec = (await scenario.Backend.Clusters.FindAsync(id, None))!.Spec;
        KubeadmPatch[] patches =
        [
            .. spec.Patches ?? [],
            new("kube-scheduler", Label),
            new("corednsdeployment", Label),
            new("kubeletconfiguration", "registryBurst: 11") { Nodes = [master, worker] },
        ];
        await scenario.Lab.RunAsync(worker, $"mv {Flags} {Flags}.away");
        var change = await scenario.StartAsync(new ChangeSettings(id, spec with { Patches = patches }));
        Assert.Contains(
            Flags,
            (await scenario.EndsAsync(change, DeploymentStatus.Failed, Limit)).Reason?.English,
            StringComparison.Ordinal
        );
        await scenario.Lab.RunAsync(worker, $"mv {Flags}.away {Flags}");

        await scenario.Backend.Deployments.RetryAsync(change.Id, null, None);

        await scenario.EndsAsync(change, DeploymentStatus.Succeeded, Limit);
    }

    private static async Task ChangeAsync(Scenario scenario, Guid id, params string[] revert) =>
        await scenario.DoAsync(
            new ChangeSettings(id, (await scenario.Backend.Clusters.FindAsync(id, None))!.Spec) { Revert = revert },
            Limit
        );
}
