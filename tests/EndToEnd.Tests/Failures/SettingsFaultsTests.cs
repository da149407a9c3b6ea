using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Faults;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A fault disturbs every stage of a change of settings.</summary>
[Trait(nameof(Load), Load.Light)]
[Slow]
public sealed class SettingsFaultsTests
{
    private const string Configuration = """
        apiVersion: kubeadm.k8s.io/v1beta2
        kind: ClusterConfiguration
        apiServer: {extraArgs: {event-ttl: 7h}}
        etcd: {local: {extraArgs: {snapshot-count: "7777"}}}
        ---
        apiVersion: kubelet.config.k8s.io/v1beta1
        kind: KubeletConfiguration
        maxPods: 77
        """;

    // Kubernetes 1.33 no longer reads v1beta2, but both have the same fields.
    private static readonly string CurrentConfiguration = Configuration.Replace("v1beta2", "v1beta3", StringComparison.Ordinal);

    [Theory]
    [InlineData(nameof(CrashFault.KillPanel), nameof(FaultMoment.During))]
    [InlineData(nameof(CrashFault.KillPanel), nameof(FaultMoment.After))]
    [InlineData(nameof(CrashFault.DatabaseDown), nameof(FaultMoment.During))]
    [InlineData(nameof(CrashFault.CutSsh), nameof(FaultMoment.During))]
    [InlineData(nameof(CrashFault.NetworkDown), nameof(FaultMoment.During))]
    [InlineData(nameof(CrashFault.Reboot), nameof(FaultMoment.During))]
    [InlineData(nameof(CrashFault.DiskFull), nameof(FaultMoment.During))]
    public async Task ChangeSettings_FaultInEveryStage_FinishesByItself(string fault, string when)
    {
        Assert.SkipUnless(Scenario.Faults is not { } chosen || chosen.Contains($"{fault}-{when}"), "not among CLUSTERPANEL_TEST_FAULTS");
        var (what, moment) = (Enum.Parse<CrashFault>(fault), Enum.Parse<FaultMoment>(when));
        var points = CrashPoint.EverywhereInSettings(what, moment);
        await using var scenario = await Scenario.BeginAsync(4, faults: [.. points.Select(p => p.Place)]);
        var run = new CrashRun(scenario, null, points) { ExpiresLeases = true };
        await run.PrepareAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 3, await CrashVersions.FirstAsync(what, moment));

        var configuration = CrashVersions.IsCurrent(what, moment) ? CurrentConfiguration : Configuration;
        var change = await scenario.StartAsync(new ChangeSettings(id, new() { KubeadmConfiguration = configuration }));
        await new DisturbedCluster(scenario, run, hosts, id).FinishAsync(change, points);

        await Task.WhenAll(
            hosts
                .Take(3)
                .Select(h =>
                    scenario.Lab.RunAsync(
                        h.Name,
                        "cd /etc/kubernetes/manifests && grep -q ttl=7h kube-apiserver.yaml && grep -q count=7777 etcd.yaml"
                    )
                )
        );
        await Task.WhenAll(hosts.Select(h => scenario.Lab.RunAsync(h.Name, "grep -q 'maxPods: 77' /var/lib/kubelet/config.yaml")));
        await scenario.UntilHostAsync(
            "h2",
            $"{Life.Kubectl} -n kube-system get cm kubeadm-config -o json | grep -q event-ttl",
            TimeSpan.FromMinutes(1)
        );
    }
}
