using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>What real programs say about settings that no table of the panel has, and about static pods that were edited by hand.</summary>
[Slow]
public sealed class RealSettingsTests
{
    private const string Keys = "/etc/kubernetes/pki/keys.yaml";

    private const string Wrong = """
        apiVersion: kubeadm.k8s.io/v1beta3
        kind: ClusterConfiguration
        apiServer:
          extraArgs: {audit-log-maxage: soon, enable-admission-plugins: "NodeRestriction,NoSuchPlugin"}
        controllerManager:
          extraArgs: {feature-gates: NoSuchGate=true}
        scheduler:
          extraArgs: {no-such-flag: "1"}
        etcd:
          local:
            extraArgs: {no-etcd-flag: "1"}
        ---
        apiVersion: kubeadm.k8s.io/v1beta3
        kind: JoinConfiguration
        nodeRegistration:
          kubeletExtraArgs: {no-kubelet-flag: "1"}
        ---
        apiVersion: kubelet.config.k8s.io/v1beta1
        kind: KubeletConfiguration
        featureGates: {NoKubeletGate: true}
        ---
        apiVersion: kubeproxy.config.k8s.io/v1alpha1
        kind: KubeProxyConfiguration
        featureGates: {NoProxyGate: true}
        """;

    // 1.34 locks the gate.
    private const string RightUntil133 = """
        apiVersion: kubeadm.k8s.io/v1beta3
        kind: ClusterConfiguration
        apiServer:
          extraArgs: {enable-admission-plugins: "NodeRestriction,PodNodeSelector", feature-gates: NodeSwap=false}
        etcd:
          local:
            extraArgs: {heartbeat-interval: "150"}
        ---
        apiVersion: kubeproxy.config.k8s.io/v1alpha1
        kind: KubeProxyConfiguration
        featureGates: {AllAlpha: false}
        """;

    private const string Encrypt = $$$"""
        cat > {{{Keys}}} <<KEYS
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers:
          - secretbox: {keys: [{name: a, secret: "$(head -c 32 /dev/urandom | base64)"}]}
          - identity: {}
        KEYS
        cd /etc/kubernetes
        sed 's|^    - kube-apiserver$|&\n    - --profiling=false\n    - --encryption-provider-config={{{Keys}}}|' \
          manifests/kube-apiserver.yaml > edited.yaml
        mv edited.yaml manifests/kube-apiserver.yaml
        """;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Creation_EachProgramRejectsASetting_NamesAllBeforeKubeadmRuns(bool withDocker)
    {
        var package = await (withDocker ? RealPackage.WithDockerAsync("1.17") : RealPackage.OfAsync("1.34"));
        await using var scenario = await Scenario.BeginAsync(1);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());

        var request = await scenario.RequestAsync(hosts, 1, package);
        request.Settings = request.Settings with { KubeadmConfiguration = Wrong };
        var creation = await scenario.StartAsync(request);

        await FailsAsync(
            scenario,
            creation,
            "soon",
            "NoSuchPlugin",
            "NoSuchGate",
            "no-such-flag",
            "no-etcd-flag",
            "no-kubelet-flag",
            "NoKubeletGate",
            "NoProxyGate"
        );
        var containers = withDocker ? "docker ps -aq" : "ctr -n k8s.io containers ls -q";
        Assert.Empty((await scenario.Lab.RunAsync("h1", $"ls /etc/kubernetes/manifests || :; {containers}")).Trim());
        await scenario.DoAsync(new ResetCluster(creation.ClusterId, []), Limit);
    }

    [Fact]
    public async Task Upgrade_OwnerFollowsEachAdvice_KeepsSecretsReadable()
    {
        var (first, second) = (await RealPackage.OfAsync("1.33"), await RealPackage.OfAsync("1.34"));
        await using var scenario = await Scenario.BeginAsync(2);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync([hosts[0]], 1, first);
        request.Settings = request.Settings with { KubeadmConfiguration = RightUntil133 };
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        var next = await UpgradeLab.RegisterAsync(scenario, second);
        Assert.Empty((await EditsAsync()).Items);

        await scenario.Lab.RunAsync("h1", Encrypt);
        await scenario.UntilHostAsync("h1", $"pgrep -f '[e]ncryption-provider-config' && {Life.Kubectl} get --raw /readyz", Limit);
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create secret generic kept --from-literal=a=b");
        var edits = await EditsAsync();
        Assert.Equal((Verdict.Warning, 2), (edits.Verdict, edits.Items.Count));

        await scenario.Lab.RunAsync("h1", "echo 'KUBELET_EXTRA_ARGS=--max-pods=90 --no-such-flag' > /etc/default/kubelet");
        await ConfigureAsync("s/dns: {}/dns: {imageRepository: 127.0.0.1}/");
        var upgrade = await scenario.StartAsync(new UpgradeCluster(id, [next.Id]));
        await FailsAsync(scenario, upgrade, "127.0.0.1/coredns");
        await RetryAsync("/imageRepository: 127.0.0.1/d");
        await FailsAsync(scenario, upgrade, "NodeSwap to false, feature is locked", "/etc/default/kubelet: unknown flag: --no-such-flag");
        await scenario.Lab.RunAsync("h1", "sed -i 's/ --no-such-flag//' /etc/default/kubelet");
        await RetryAsync("s/NodeSwap=false/NodeSwap=true/");
        await scenario.EndsAsync(upgrade, DeploymentStatus.Succeeded, Limit);

        Assert.Equal("Yg==", (await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get secret kept -o 'jsonpath={{.data.a}}'")).Trim());
        Assert.DoesNotContain(await scenario.LogAsync(upgrade), l => l.Text.Contains("is not checked", StringComparison.Ordinal));
        Assert.Equal(["NodeSwap=true", "NodeSwap=true"], (await OwnersEdits.ReadAsync(scenario, id)).Select(e => e.Actual));

        await ConfigureAsync("s/PodNodeSelector/NoSuchPlugin/");
        await FailsAsync(scenario, await scenario.StartAsync(new AddNodes(id, [hosts[1].Id], [])), "rejects apiServer", "NoSuchPlugin");

        async Task<Finding> EditsAsync() =>
            (await scenario.Backend.Upgrades.CheckAsync(id, next.Id, false, None)).Single(f => f.Check.Key == "edited-static-pods");

        Task ConfigureAsync(string edit) =>
            scenario.Lab.RunAsync(
                "h1",
                $"{Life.Kubectl} -n kube-system get cm kubeadm-config -o yaml | sed '{edit}' | {Life.Kubectl} replace -f -"
            );

        async Task RetryAsync(string edit)
        {
            await ConfigureAsync(edit);
            await scenario.Backend.Deployments.RetryAsync(upgrade.Id, null, None);
        }
    }

    [Fact]
    public async Task StaticPods_OfAJoinedMasterAndWithNewQuotaAndNames_HaveNoEdits()
    {
        var package = await RealPackage.OfAsync("1.34");
        await using var scenario = await Scenario.BeginAsync(2);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, [hosts[0]], 1, package);
        await scenario.DoAsync(new ChangeEtcdQuota(id, 4), Limit);
        await scenario.DoAsync(new ChangeApiServerNames(id, ["k8s.example.org"]), Limit);
        await OwnersEdits.AreNoneAsync(scenario, id);
        await scenario.DoAsync(new AddNodes(id, [hosts[1].Id], []), Limit);

        var spec = (await scenario.Backend.Clusters.FindAsync(id, None))!.Spec;
        var findings = await scenario.Backend.Upgrades.CheckAsync(id, spec.PackageId, false, None);

        Assert.Empty(findings.Single(f => f.Check.Key == "edited-static-pods").Items);
    }

    private static async Task FailsAsync(Scenario scenario, Deployment deployment, params string[] words)
    {
        var reason = (await scenario.EndsAsync(deployment, DeploymentStatus.Failed, Limit)).Reason?.English;
        TestContext.Current.TestOutputHelper?.WriteLine(reason ?? "");
        Assert.All(words, w => Assert.Contains(w, reason, StringComparison.Ordinal));
    }
}
