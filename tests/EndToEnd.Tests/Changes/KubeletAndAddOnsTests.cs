using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Settings and patches of kubelet, kube-proxy and CoreDNS. kubeadm 1.23 and 1.24 can patch none of them.</summary>
[Slow]
public sealed class KubeletAndAddOnsTests
{
    private const string Kubelet = "kubeletconfiguration";
    private const string Configuration = """
        apiVersion: kubelet.config.k8s.io/v1beta1
        kind: KubeletConfiguration
        imageGCHighThresholdPercent: 99
        ---
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: JoinConfiguration
        nodeRegistration: {kubeletExtraArgs: {event-burst: "77"}}
        ---
        apiVersion: kubeproxy.config.k8s.io/v1alpha1
        kind: KubeProxyConfiguration
        metricsBindAddress: 127.0.0.1:10349
        """;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);
    private static readonly CancellationToken None = CancellationToken.None;

    private static readonly KubeadmPatch[] Patches =
    [
        new(Kubelet, "maxPods: 200") { Nodes = ["h1"] },
        new("kube-scheduler", "metadata: {labels: {own: scheduler}}"),
        new("corednsservice", "metadata: {labels: {own: service}}") { Type = PatchType.Merge },
        new("corednsdeployment", "spec: {template: {spec: {containers: [{name: coredns, resources: {limits: {memory: 512Mi}}}]}}}"),
        new("kubeproxydaemonset", "- {op: add, path: /spec/template/spec/containers/0/command/-, value: --v=1}") { Type = PatchType.Json },
    ];

    [Theory]
    [InlineData("1.33", "1.34")]
    [InlineData("1.30", "1.31")]
    [InlineData("1.23", "1.24")]
    public async Task Settings_ChangedRefusedAndUpgraded_AreThoseThatWork(string from, string to)
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 1, await RealPackage.OfAsync(from));
        var id = request.ClusterId;
        request.Settings = request.Settings with { Patches = Patches };
        await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit);
        await HasPatchesAsync(scenario);

        KubeadmPatch pinning = new(Kubelet, "{cpuManagerPolicy: static, kubeReserved: {cpu: 100m}}") { Nodes = ["h2"] };
        var settings = request.Settings with { KubeadmConfiguration = Configuration, Patches = [.. Patches, pinning] };
        await scenario.DoAsync(new ChangeSettings(id, settings), Limit);
        await HasConfigurationAsync(scenario);

        await IsRefusedAsync(settings with { KubeadmConfiguration = Configuration.Replace(": 99", ": 101") }, "kubelet.*101");
        await IsRefusedAsync(
            settings with
            {
                KubeadmConfiguration = Configuration + "\nnodePortAddresses: [no-cidr]",
            },
            "kube-proxy.*no-cidr"
        );
        await IsRefusedAsync(settings with { Patches = [.. settings.Patches, new("corednsservice", "spec: {type: Odd}")] }, "coredns.*Odd");
        await HasConfigurationAsync(scenario);

        var next = await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync(to));
        var files = new Dictionary<string, string>();
        const string Hash = "cksum /usr/bin/kubelet /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env";
        foreach (var host in hosts)
        {
            files[host.Name] = await scenario.Lab.RunAsync(host.Name, $"{BreakKubelet(to)}\n{Hash}");
        }

        var upgrade = await scenario.StartAsync(new UpgradeCluster(id, [next.Id]));
        foreach (var host in hosts)
        {
            Assert.Matches(
                "ERROR kubelet.*missing.crt",
                (await scenario.EndsAsync(upgrade, DeploymentStatus.Failed, Limit)).Reason?.English
            );
            Assert.Equal(files[host.Name], await scenario.Lab.RunAsync(host.Name, Hash));
            Assert.StartsWith(
                $"v{from}",
                await GetAsync(scenario, $"node {host.Name}", "{.spec.unschedulable}{..kubeletVersion}"),
                StringComparison.Ordinal
            );
            await scenario.Lab.RunAsync(host.Name, "systemctl is-active kubelet && : > /root/break-kubelet");
            await scenario.Backend.Deployments.RetryAsync(upgrade.Id, null, None);
        }

        await scenario.EndsAsync(upgrade, DeploymentStatus.Succeeded, Limit);
        await UpgradeLab.RunsAsync(scenario, id, next, 2);
        await HasPatchesAsync(scenario);
        await HasConfigurationAsync(scenario);

        await scenario.DoAsync(new ChangeSettings(id, settings with { KubeadmConfiguration = null, Patches = [Patches[1]] }), Limit);
        Assert.Equal("110 110", await GetAsync(scenario, "nodes", "{..capacity.pods}"));
        Assert.Equal("170Mi", await GetAsync(scenario, "deployment/coredns service/kube-dns", "{..limits.memory}{..labels.own}"));
        await scenario.Lab.RunAsync(
            "h2",
            "grep none /var/lib/kubelet/cpu_manager_state && ! grep burst /var/lib/kubelet/kubeadm-flags.env"
        );

        async Task IsRefusedAsync(ClusterSettings refused, string error)
        {
            var maps = await GetAsync(scenario, "configmaps", @"{..data.kubelet}{..data.config\.conf}");
            var change = await scenario.StartAsync(new ChangeSettings(id, refused));
            Assert.Matches("ERROR " + error, (await scenario.EndsAsync(change, DeploymentStatus.Failed, Limit)).Reason?.English);
            Assert.Equal(maps, await GetAsync(scenario, "configmaps", @"{..data.kubelet}{..data.config\.conf}"));
        }
    }

    [Theory]
    [InlineData("1.33", "1.34")]
    [InlineData("1.30", "1.31")]
    [InlineData("1.23", "1.24")]
    public async Task WithoutAddOns_CreatedSwitchedAndUpgraded_HasThemOnlyWhileWanted(string from, string to)
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 1, await RealPackage.OfAsync(from));
        var (id, usual) = (request.ClusterId, request.Settings);
        // The lab's pod network needs kube-proxy.
        request.CniManifest = ClusterSpec.OwnNetwork;
        request.Settings = usual with { WithoutKubeProxy = true, WithoutCoreDns = true };
        await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit);
        Assert.Equal("", await ObjectsAsync());

        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} apply -f /var/lib/clusterpanel/package/*/kube/conf/net/cni.yaml");
        await scenario.DoAsync(new ChangeSettings(id, usual), Limit);
        await scenario.UntilHostAsync("h1", $"{Life.Kubectl} -n kube-system wait --for condition=Available deployment/coredns", Limit);
        await scenario.UntilHostAsync("h1", $"{Life.Kubectl} wait --for condition=Ready nodes --all", Limit);
        Assert.DoesNotContain("disabled", await GetAsync(scenario, "configmap kubeadm-config", "{.data}"), StringComparison.Ordinal);

        // The only DNS pod must outlive a successor that does not start.
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} -n kube-system scale deployment/coredns --replicas 1");
        await scenario.UntilHostAsync(
            "h1",
            $"[ $({Life.Kubectl} -n kube-system get pods -l k8s-app=kube-dns -o name | wc -l) = 1 ]",
            Limit
        );
        var pod = await GetAsync(scenario, "pods -l k8s-app=kube-dns", "{..metadata.name}");
        KubeadmPatch broken = new("corednsdeployment", "spec: {template: {spec: {containers: [{name: coredns, command: [/odd]}]}}}");
        var change = await scenario.StartAsync(new ChangeSettings(id, usual with { Patches = [broken] }));
        Assert.Matches("ERROR coredns.*/odd", (await scenario.EndsAsync(change, DeploymentStatus.Failed, Limit)).Reason?.English);
        Assert.Equal("1", await GetAsync(scenario, $"pod/{pod} deployment/coredns", "{..deletionTimestamp}{..maxUnavailable}"));

        await scenario.DoAsync(new ChangeSettings(id, request.Settings), Limit);
        Assert.Equal("", await ObjectsAsync());

        var next = await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync(to));
        await scenario.DoAsync(new UpgradeCluster(id, [next.Id]), Limit);
        Assert.Equal("", await ObjectsAsync());

        Task<string> ObjectsAsync() =>
            GetAsync(
                scenario,
                "--ignore-not-found ds/kube-proxy cm/kube-proxy deployment/coredns cm/coredns service/kube-dns",
                "{..metadata.name}"
            );
    }

    private static async Task HasPatchesAsync(Scenario scenario)
    {
        Assert.Equal("200 110", await GetAsync(scenario, "nodes", "{..capacity.pods}"));
        Assert.Equal("512Mi", await GetAsync(scenario, "deployment coredns", "{..limits.memory}"));
        Assert.Equal("scheduler service", await GetAsync(scenario, "pod/kube-scheduler-h1 service/kube-dns", "{..labels.own}"));
        Assert.Single((await GetAsync(scenario, "daemonset kube-proxy", "{..command[*]}")).Split(' '), "--v=1");
    }

    private static async Task HasConfigurationAsync(Scenario scenario)
    {
        var running = await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get --raw /api/v1/nodes/h2/proxy/configz");
        Assert.All(["\"imageGCHighThresholdPercent\":99", "\"eventBurst\":77", "\"cpuManagerPolicy\":\"static\""], s =>
            Assert.Contains(s, running, StringComparison.Ordinal)
        );
        await scenario.UntilHostAsync("h2", "curl -fs --noproxy '*' http://127.0.0.1:10349/proxyMode", Limit);
    }

    // Only this version gets the flag, and no check can see that beforehand.
    private static string BreakKubelet(string version) =>
        $"""
            echo 'kubelet --version | sed -n "s|.*v{version}.*|KUBELET_EXTRA_ARGS=--client-ca-file=/missing.crt|p"' > /root/break-kubelet
            printf '[Service]\nExecStartPre=/bin/sh -c "sh /root/break-kubelet > /etc/default/kubelet"\n' \
              > /etc/systemd/system/kubelet.service.d/own.conf
            systemctl daemon-reload
            """;

    private static Task<string> GetAsync(Scenario scenario, string objects, string path) =>
        scenario.Lab.RunAsync("h1", $"{Life.Kubectl} -n kube-system get {objects} -o 'jsonpath={path}'");
}
