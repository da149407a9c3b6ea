using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>etcd's database reaches its quota. The panel detects, names and fixes this, and never reports a lost quorum.</summary>
internal static class FullDatabase
{
    private static readonly CancellationToken None = CancellationToken.None;

    // What kubelet requests from etcd. If this fails, it restarts etcd.
    private const string LivenessProbe =
        "path=$(sed -n '/livenessProbe:/,$ s/^ *path: //p' /etc/kubernetes/manifests/etcd.yaml | head -n 1)\n"
        + "curl -sf -o /dev/null \"http://127.0.0.1:2381$path\"";

    /// <summary>
    /// Fills the database of the simulator's etcd and frees it again, once for each version of etcdctl that then reports all members as
    /// unhealthy. The newest has the peculiarities of the others, so it suffices for every day.
    /// </summary>
    public static async Task IsFixedAsync(Scenario scenario, Guid id, IReadOnlyList<Host> masters)
    {
        var (lab, first) = (scenario.Lab, masters[0].Name);
        var cluster = (await scenario.Backend.Clusters.FindAsync(id, None))!;
        string[] versions = Scenario.NotFull is null ? ["3.5", "3.6", "3.7"] : ["3.7"];
        foreach (var version in versions)
        {
            await Task.WhenAll(masters.Select(m => lab.SetFaultAsync(m.Name, $"etcdctl: version={version}")));
            await lab.RunAsync(first, $"{LabHosts.Etcdctl} simulator fill {2L << 30}");
            await scenario.UntilHostAsync(first, $"{LabHosts.Etcdctl} alarm list | grep NOSPACE", TimeSpan.FromMinutes(1));

            Assert.False(await lab.TryAsync(first, "curl -sf -o /dev/null http://127.0.0.1:2381/health"));
            await Task.WhenAll(masters.Select(m => lab.RunAsync(m.Name, LivenessProbe)));
            var full = await scenario.Backend.Health.ReadAsync(cluster, null, None);
            Assert.True(full.HasQuorum);
            Assert.Equal(masters.Count, full.HealthyVoters);
            Assert.Equal(EtcdAlarm.NoSpace, Assert.Single(EtcdConcern.Of(cluster.Spec, full)).Alarm);
            var refused = await Assert.ThrowsAsync<InvalidInputException>(() =>
                scenario.Backend.Changes.PreviewAsync(new RemoveNodes(id, [masters[^1].Id], [], [], new DrainOptions()), None)
            );
            Assert.Contains("Free space in etcd first.", refused.Message, StringComparison.Ordinal);

            await scenario.DoAsync(new FreeEtcdSpace(id), TimeSpan.FromMinutes(5));

            var freed = await scenario.Backend.Health.ReadAsync(cluster, null, None);
            Assert.Empty(EtcdConcern.Of(cluster.Spec, freed));
            Assert.All(freed.Etcd, e => Assert.True(e.SizeBytes < 1 << 24, $"{e.Member.Name} has {e.SizeBytes} bytes"));
        }

        if (Scenario.NotFull is null)
        {
            await scenario.DoAsync(new ChangeEtcdQuota(id, 4), TimeSpan.FromMinutes(5));
            var larger = await scenario.Backend.Health.ReadAsync(cluster, null, None);
            Assert.Equal(Enumerable.Repeat<long?>(4L << 30, masters.Count), larger.Etcd.Select(e => e.QuotaBytes));
            Assert.Contains(
                "quota-backend-bytes: \"4294967296\"",
                await lab.RunAsync(
                    first,
                    $"{Life.Kubectl} -n kube-system get configmap kubeadm-config -o 'jsonpath={{.data.ClusterConfiguration}}'"
                ),
                StringComparison.Ordinal
            );
        }

        await Task.WhenAll(masters.Select(m => lab.RunAsync(m.Name, "rm -r /etc/simulator")));
        await scenario.UntilHostAsync(first, $"! {Life.Kubectl} get nodes --no-headers | grep NotReady", TimeSpan.FromMinutes(1));
    }
}
