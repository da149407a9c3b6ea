using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class MetricsSettingTests
{
    private readonly ClusterChangeBench _bench = new();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Change_Switched_RestartsAllThatServeThemAndNotTheApiServer(bool isOn)
    {
        var gateway = new Core.Packages.AddOn("traefik", []) { IsGateway = true, HasMetrics = true };
        _bench.Cluster.Spec = _bench.Cluster.Spec with { Metrics = !isOn, AddOns = [gateway] };

        var plan = await _bench.PlanAsync(new ChangeSettings(Samples.ClusterId, new() { Metrics = isOn }));

        Assert.Equal(
            ["etcd", "kube-controller-manager", "kube-scheduler", "kube-proxy", "traefik"],
            plan.Restarts!.Select(restart => restart.English.Split(' ')[0])
        );
        Assert.Equal(isOn, PublishGatewayIp.Script(plan.Spec).EndsWith("METRICS_ADDRESS=:10253", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Change_GatewayOfAnEarlierRelease_SaysThatItHasNone()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { AddOns = [new("traefik", []) { IsGateway = true }] };

        var plan = await _bench.PlanAsync(new ChangeSettings(Samples.ClusterId, new() { Metrics = true }));

        Assert.Contains("This gateway has no metrics", plan.Warning!.English, StringComparison.Ordinal);
        Assert.DoesNotContain(plan.Stages, s => s.Step == "publish-gateway-ip");
    }

    [Fact]
    public void Configuration_OwnerHasChosenAnAddress_KeepsIt()
    {
        const string Own = "apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nmetricsBindAddress: 10.0.0.1:1\n";

        var effective = EffectiveConfiguration.Of(Samples.Spec() with { Metrics = true, KubeadmConfiguration = Own });

        Assert.Contains("10.0.0.1:1", effective, StringComparison.Ordinal);
        Assert.Contains("http://0.0.0.0:2381", effective, StringComparison.Ordinal);
        Assert.DoesNotContain("10249", effective, StringComparison.Ordinal);
    }

    [Fact]
    public void KubeProxy_SwitchedOff_LosesTheAddress()
    {
        var spec = Samples.Spec();
        var withMetrics = EffectiveConfiguration.Of(spec with { Metrics = true });
        var live = SettingsMap.KubeProxy.Merge(InitConfiguration.KubeProxy(spec), null, withMetrics, spec);

        Assert.Contains("0.0.0.0:10249", live, StringComparison.Ordinal);
        Assert.DoesNotContain("10249", SettingsMap.KubeProxy.Merge(live, withMetrics, null, spec), StringComparison.Ordinal);
    }
}
