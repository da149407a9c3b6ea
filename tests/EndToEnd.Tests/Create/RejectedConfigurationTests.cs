using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Real programs exit because a flag names a missing file. No check of flags can know that before they start.</summary>
[Slow]
public sealed class RejectedConfigurationTests
{
    private const string Policy = "/etc/own/policy.yaml";
    private const string WritePolicy = $@"printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: None\n' > {Policy}";
    private const string KubeletCa = "/etc/own/ca.crt";
    private const string BreakKubelet = $"echo KUBELET_EXTRA_ARGS=--client-ca-file={KubeletCa} > /etc/default/kubelet";
    private const string FixKubelet = "rm /etc/default/kubelet";
    private const string ListFiles = "find /etc/kubernetes -name '*.yaml' -o -name '*.conf'";

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    [Fact]
    public async Task Create_InitAndJoinsAreRejected_UndoesEachAndCanBeRetried()
    {
        var package = await RealPackage.OfAsync("1.34");
        await using var scenario = await Scenario.BeginAsync(3);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync([hosts[0], hosts[1]], 1, package);
        request.Settings = request.Settings with
        {
            KubeadmConfiguration = $$"""
                apiVersion: kubeadm.k8s.io/v1beta3
                kind: ClusterConfiguration
                apiServer:
                  extraArgs: {audit-policy-file: {{Policy}}, audit-log-path: "-"}
                  extraVolumes: [{name: own, hostPath: /etc/own, mountPath: /etc/own, pathType: DirectoryOrCreate}]
                """,
        };
        var creation = await scenario.StartAsync(request);

        await IsRejectedAsync(scenario, creation, "kube-apiserver", Policy);
        Assert.Equal("", await scenario.Lab.RunAsync("h1", ListFiles));

        await scenario.Lab.RunAsync("h2", BreakKubelet);
        await RetryAsync(scenario, creation, "h1", WritePolicy);
        await IsRejectedAsync(scenario, creation, "kubelet", KubeletCa);
        Assert.Equal("", await scenario.Lab.RunAsync("h2", ListFiles));

        await RetryAsync(scenario, creation, "h2", FixKubelet);
        await scenario.EndsAsync(creation, DeploymentStatus.Succeeded, Limit);

        var addition = await scenario.StartAsync(new AddNodes(creation.ClusterId, [hosts[2].Id], []));
        await IsRejectedAsync(scenario, addition, "kube-apiserver", Policy);
        Assert.Equal("", await scenario.Lab.RunAsync("h3", ListFiles));
        Assert.Equal("1\n", await scenario.Lab.RunAsync("h1", $"{LabHosts.Etcdctl} member list | wc -l"));
        Assert.Equal("node/h1\nnode/h2\n", await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get nodes -o name"));

        await RetryAsync(scenario, addition, "h3", WritePolicy);
        await scenario.EndsAsync(addition, DeploymentStatus.Succeeded, Limit);
    }

    [Fact]
    public async Task Upgrade_ApiServerAndKubeletAreRejected_GoesBackAndCanBeRetried()
    {
        var (from, to) = (await RealPackage.OfAsync("1.33"), await RealPackage.OfAsync("1.34"));
        await using var scenario = await Scenario.BeginAsync(1);
        var id = await UpgradeLab.CreateAsync(scenario, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()), 1, from);
        var next = await UpgradeLab.RegisterAsync(scenario, to);
        const string ReadManifests = "cat /etc/kubernetes/manifests/kube-*.yaml";
        var manifests = await scenario.Lab.RunAsync("h1", ReadManifests);
        // Only the new manifest gets the flag.
        const string Tokens = "/etc/kubernetes/pki/tokens.csv";
        await scenario.Lab.RunAsync(
            "h1",
            $$"""
            {{Life.Kubectl}} -n kube-system get configmap kubeadm-config -o yaml |
              sed '/^    apiServer:/a\      extraArgs: [{name: token-auth-file, value: {{Tokens}}}]' | {{Life.Kubectl}} replace -f -
            """
        );
        var upgrade = await scenario.StartAsync(new UpgradeCluster(id, [next.Id]));

        await IsRejectedAsync(scenario, upgrade, "kube-apiserver", Tokens);
        Assert.Equal(manifests, await scenario.Lab.RunAsync("h1", ReadManifests));
        await scenario.UntilHostAsync("h1", $"{Life.Kubectl} get --raw /version | grep -q v1.33", TimeSpan.FromMinutes(1));
        Assert.Contains(await scenario.LogAsync(upgrade), l => l.Text.Contains("Last seen: [upgrade/", StringComparison.Ordinal));

        await RetryAsync(scenario, upgrade, "h1", $"touch {Tokens}; {BreakKubelet}");
        await IsRejectedAsync(scenario, upgrade, "kubelet", KubeletCa);

        await RetryAsync(scenario, upgrade, "h1", FixKubelet);
        await scenario.EndsAsync(upgrade, DeploymentStatus.Succeeded, Limit);
    }

    private static async Task RetryAsync(Scenario scenario, Deployment deployment, string host, string fix)
    {
        await scenario.Lab.RunAsync(host, fix);
        await scenario.Backend.Deployments.RetryAsync(deployment.Id, null, None);
    }

    private static async Task IsRejectedAsync(Scenario scenario, Deployment deployment, string program, string file)
    {
        var failed = await scenario.EndsAsync(deployment, DeploymentStatus.Failed, Limit);
        var attempt = (await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None))
            .Where(a => a.Status == StepStatus.Failed)
            .MaxBy(a => a.StartedAt)!;
        var log = string.Join(
            '\n',
            (await scenario.LogAsync(deployment)).Where(l => l.Stage == attempt.Stage).Select(l => $"{l.Time:HH:mm:ss} {l.Text}")
        );
        TestContext.Current.TestOutputHelper?.WriteLine(log);

        Assert.Matches($@"\[ERROR {program}\]: exited 3 times .*{file}: no such file", failed.Reason?.English);
        // kubeadm prints this when it gives up by itself.
        Assert.DoesNotContain("error execution phase", log, StringComparison.Ordinal);
        Assert.DoesNotContain("Checking the host and trying again", log, StringComparison.Ordinal);
        Assert.DoesNotContain("A disk was full", log, StringComparison.Ordinal);
        Assert.DoesNotContain("does not respond yet", log, StringComparison.Ordinal);
    }
}
