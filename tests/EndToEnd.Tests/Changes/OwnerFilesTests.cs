using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The owner has files in Kubernetes' folders, and forbids anonymous requests. Every init and join must be repeated.</summary>
[Slow]
public sealed class OwnerFilesTests
{
    private const string Files =
        "/etc/kubernetes/manifests/own.yaml /etc/kubernetes/pki/etcd/own.key /etc/kubernetes/pki/own.key /var/lib/kubelet/own.json";

    // While /root/fail exists, kubeadm fails once, with pods that already run. While /root/refuse exists, it does not begin.
    private const string Preparation = $$"""
        for f in {{Files}}; do mkdir -p "${f%/*}"; echo '# mine' > "$f"; done
        cat > /usr/local/sbin/kubeadm <<'END'
        #!/bin/sh
        case "$1 $2" in
          "init --config") skipped=addon ;;
          "join --config") skipped=control-plane-join ;;
          *) exec /usr/bin/kubeadm "$@" ;;
        esac
        [ ! -e /root/refuse ] || exit 1
        rm /root/fail 2>/dev/null || exec /usr/bin/kubeadm "$@"
        /usr/bin/kubeadm "$@" --skip-phases="$skipped"
        exit 1
        END
        chmod 755 /usr/local/sbin/kubeadm
        touch /root/fail
        """;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    [Fact]
    public Task NewKubernetes_OnlyMasterIsReplacedAfterFailures_LosesNothing() => ReplaceAsync(() => RealPackage.OfAsync("1.34"));

    [Fact]
    public Task OldKubernetes_OnlyMasterIsReplacedAfterFailures_LosesNothing() => ReplaceAsync(() => RealPackage.WithDockerAsync("1.17"));

    private static async Task ReplaceAsync(Func<Task<string>> makePackage)
    {
        var package = await makePackage();
        await using var scenario = await Scenario.BeginAsync(3);
        var (lab, panel) = (scenario.Lab, scenario.Backend);
        await Task.WhenAll(lab.Hosts.Select(h => lab.RunAsync(h.Name, Preparation)));
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var creation = await scenario.StartAsync(await scenario.RequestAsync([hosts[0], hosts[1]], 1, package));
        await scenario.EndsAsync(creation, DeploymentStatus.Failed, Limit);
        await ResumeAsync(creation, "h1", "h2");

        await lab.RunAsync("h1", $"{Life.Kubectl} -n kube-public delete rolebinding kubeadm:bootstrap-signer-clusterinfo");
        await lab.RunAsync("h1", "touch /etc/kubernetes/pki/later.key");
        await lab.RunAsync("h3", "touch /root/refuse");
        var life = new Life(scenario, hosts.ToDictionary(h => h.Name), [], creation.ClusterId, Limit, shared: true);
        var change = new ReplaceMaster(life.Id, hosts[0].Id, hosts[2].Id, false, new DrainOptions());
        var replacement = await life.StartAsync(change);
        await scenario.EndsAsync(replacement, DeploymentStatus.Failed, Limit);

        var cluster = await life.ClusterAsync();
        var view = new ClusterView(await panel.Api.ReadAsync(cluster, None), null, await panel.Health.ReadAsync(cluster, null, None));
        Assert.Equal(["h1", "h2"], view.Existing(cluster.Spec).Select(m => m.HostName).Order(StringComparer.Ordinal));
        Assert.Equal([("h3", false)], view.Drift(cluster.Spec).Select(d => (d.Node.HostName, d.CanBeRepaired)));

        await lab.RunAsync("h3", "rm /root/refuse");
        await ResumeAsync(replacement, "h1", "h3");
        var etcd = await panel.Health.ReadEtcdAsync((await life.ClusterAsync()).Spec, None);
        Assert.Equal([("h3", true)], etcd.Select(m => (m.Name, m.Healthy)));
        Assert.Equal("node/h2\nnode/h3\n", await lab.RunAsync("h3", $"{Life.Kubectl} get nodes -o name"));
        await lab.RunAsync("h1", "test -e /etc/kubernetes/pki/later.key");
        var result = (await panel.Journal.FindAsync(replacement.Id, None))!.Reason?.English;
        Assert.Contains(": /etc/kubernetes/pki/later.key (0 KiB). ", result, StringComparison.Ordinal);

        async Task ResumeAsync(Deployment failed, params string[] keepFiles)
        {
            await panel.Deployments.RetryAsync(failed.Id, null, None);
            await scenario.EndsAsync(failed, DeploymentStatus.Succeeded, Limit);
            await Task.WhenAll(keepFiles.Select(h => lab.RunAsync(h, $"[ ! -e /root/fail ] && cat {Files}")));
        }
    }
}
