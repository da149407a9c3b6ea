using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A user's own kubeadm configuration applies to the first master, and to nodes that join later.</summary>
[Slow]
public sealed class KubeadmConfigurationTests
{
    // Each document has another version of the API.
    private const string Configuration = """
        apiVersion: kubeadm.k8s.io/v1beta1
        kind: ClusterConfiguration
        apiServer:
          certSANs: [k8s.example.org]
          extraArgs:
            event-ttl: 12h
            feature-gates: TTLAfterFinished=true
            audit-policy-file: /etc/audit/policy.yaml
            audit-log-path: /var/log/audit/kubernetes.log
          extraVolumes:
            - {name: audit-policy, hostPath: /srv/audit/policy.yaml, mountPath: /etc/audit/policy.yaml, readOnly: true, pathType: File}
            - {name: audit-log, hostPath: /srv/audit/log, mountPath: /var/log/audit, pathType: DirectoryOrCreate}
        ---
        apiVersion: kubeadm.k8s.io/v1beta3
        kind: InitConfiguration
        nodeRegistration:
          kubeletExtraArgs: {node-labels: pool=masters}
        ---
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: JoinConfiguration
        nodeRegistration:
          kubeletExtraArgs:
            - {name: node-labels, value: pool=workers}
        ---
        apiVersion: kubelet.config.k8s.io/v1beta1
        kind: KubeletConfiguration
        maxPods: 250
        featureGates: {TTLAfterFinished: true}
        ---
        apiVersion: kubeproxy.config.k8s.io/v1alpha1
        kind: KubeProxyConfiguration
        metricsBindAddress: 0.0.0.0:10249
        """;

    private const string AuditPolicy = """
        mkdir -p /srv/audit
        echo '{"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": [{"level": "Metadata"}]}' > /srv/audit/policy.yaml
        """;

    [Fact]
    public async Task Create_OwnConfiguration_CountsInRunningComponents()
    {
        Assert.SkipWhen(RealPackage.Missing is not null, RealPackage.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(3);
        await Task.WhenAll(scenario.Lab.Hosts.Take(2).Select(h => scenario.Lab.RunAsync(h.Name, AuditPolicy)));
        var (hosts, limit) = (await scenario.AddHostsAsync(await scenario.RootPasswordAsync()), TimeSpan.FromMinutes(20));
        var request = await scenario.RequestAsync([hosts[0]], 1, await RealPackage.AnyAsync("1.20"));
        request.Settings = request.Settings with { KubeadmConfiguration = Configuration };

        await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, limit);
        await scenario.DoAsync(new AddNodes(request.ClusterId, [hosts[1].Id], [hosts[2].Id]), limit);

        foreach (var master in hosts.Take(2))
        {
            var arguments = await scenario.Lab.RunAsync(master.Name, "tr '\\0' '\\n' < /proc/$(pgrep -x kube-apiserver)/cmdline");
            Assert.Contains("--event-ttl=12h\n", arguments, StringComparison.Ordinal);
            Assert.Contains("--feature-gates=TTLAfterFinished=true\n", arguments, StringComparison.Ordinal);
            await scenario.Lab.RunAsync(master.Name, "grep -m 1 '\"kind\":\"Event\"' /srv/audit/log/kubernetes.log");
            await scenario.Lab.RunAsync(master.Name, "openssl x509 -text -in /etc/kubernetes/pki/apiserver.crt | grep DNS:k8s.example.org");
        }

        foreach (var host in hosts)
        {
            var kubelet = await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get --raw /api/v1/nodes/{host.Name}/proxy/configz");
            Assert.Contains("\"maxPods\":250", kubelet, StringComparison.Ordinal);
            Assert.Contains("\"TTLAfterFinished\":true", kubelet, StringComparison.Ordinal);
            await scenario.Lab.RunAsync(host.Name, $"curl -sf --noproxy '*' --max-time 5 http://{host.Address}:10249/proxyMode");
        }

        Assert.Equal(
            "masters masters workers",
            (
                await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get nodes h1 h2 h3 -o 'jsonpath={{.items[*].metadata.labels.pool}}'")
            ).Trim()
        );
    }
}
