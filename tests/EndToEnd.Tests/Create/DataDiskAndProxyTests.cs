using System.Net;
using System.Net.Sockets;
using System.Text;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A real cluster with its data on another disk, which pulls through a proxy. Its worker has no zstd.</summary>
[Slow]
public sealed class DataDiskAndProxyTests
{
    private const string Password = "p@ss \"for\" the $proxy";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Cluster_FromCreationToReset_UsesBothAndLeavesTheRestAlone()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var (lab, hosts) = (scenario.Lab, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()));
        await Task.WhenAll(lab.AddDataDiskAsync("h1"), lab.AddDataDiskAsync("h2"));
        await lab.RunAsync("h2", "rm /usr/bin/zstd; echo own > /var/lib/kubelet/notes");
        using var proxy = new TcpListener(IPAddress.Parse(hosts[0].Address[..^1]), 0);
        proxy.Start();
        scenario.Canaries.Add("the password of the proxy", Password);
        // A runtime takes its proxy only from its environment, which only root can read.
        await scenario.StopProcessWatchAsync();
        var request = await scenario.RequestAsync(hosts, 1, await RealPackage.OfAsync("1.34"));
        request.Settings = request.Settings with
        {
            DataDirectory = "/data",
            ImageProxy = new($"http://{proxy.LocalEndpoint}")
            {
                User = "me",
                Password = ClusterSecret.Of(Encoding.UTF8.GetBytes(Password)),
            },
        };

        var rows = (await scenario.Backend.Preflight.RunAsync(request, null, None)).Rows;
        var refusal = Assert.Single(rows.SelectMany(r => r.Findings), f => f.Verdict == Verdict.Failed);
        Assert.StartsWith("/var/lib/kubelet has content", refusal.Fix!.English, StringComparison.Ordinal);
        await lab.RunAsync("h2", "rm /var/lib/kubelet/notes");
        var before = await HostSnapshot.TakeAsync(lab, "h1");

        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        await lab.RunAsync("h1", "cd /data/clusterpanel; ls etcd/member kubelet/config.yaml containerd/io.* clusterpanel/before/done");
        await lab.RunAsync(
            "h2",
            "! grep ' /data/clusterpanel/kubelet/' /proc/mounts && ! ctr -n k8s.io images ls -q | grep -e etcd -e apiserver"
        );
        await lab.RunAsync("h2", "! systemctl show containerd | grep me:");
        var withProxy = await lab.RunAsync(
            "h2",
            "grep -las HTTPS_PROXY=h /proc/[0-9]*/environ | sed s/environ/comm/ | xargs cat | sort -u"
        );
        Assert.Equal("containerd\ncontainerd-shim\n", withProxy);
        await PullsThroughProxyAsync();

        using var api = await scenario.ApiAsync();
        var doctor = new Doctor(scenario, api, id);
        await doctor.IsHealthyAsync();
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await browser.Page.GotoAsync($"/clusters/{id}/settings");
        await browser.Page.GetByLabel("Proxy URL").WaitForAsync();
        await browser.ShootAsync("settings-proxy");
        await lab.RunAsync("h2", "systemctl disable disk");
        await lab.DoAsync("reboot", "h2");
        await doctor.FindsAsync("h2.* The disk with /data is not mounted", "Diagnose");
        Assert.Contains("/data is not mounted on h2", (await doctor.RunAsync("rebuild", "h2", "--yes")).Output, StringComparison.Ordinal);
        await lab.RunAsync("h2", "! pgrep -x kubelet && ! pgrep -x containerd && [ -z \"$(ls /data)$(ls /var/lib/containerd)\" ]");
        await lab.RunAsync("h2", "systemctl enable --now disk");
        await doctor.FindsAsync("h2", "Repair");
        await doctor.HealsAsync();
        await lab.DoAsync("reboot", "h1");
        await scenario.UntilHostAsync("h1", $"{Life.Kubectl} get node h1", Limit);
        await doctor.IsHealthyAsync();

        Assert.Equal(0, (await doctor.RunAsync("rebuild", "h2", "--yes")).Code);
        await PullsThroughProxyAsync();
        await scenario.DoAsync(new ChangeSettings(id, request.Settings with { ImageProxy = null }), Limit);
        await OnBothAsync("! grep -a HTTPS_PROXY= /proc/$(pgrep -x containerd)/environ");

        await scenario.DoAsync(new ResetCluster(id, []), Limit);
        await OnBothAsync(
            "[ \"$(ls -A /data)\" = notes ] && [ ! -e /var/lib/clusterpanel ] && ! find /etc/systemd -name '*clusterpanel*' | grep ."
        );
        Assert.Empty(HostSnapshot.Compare(before, await HostSnapshot.TakeAsync(lab, "h1")));

        Task OnBothAsync(string script) => Task.WhenAll(hosts.Select(h => lab.RunAsync(h.Name, script)));

        async Task PullsThroughProxyAsync()
        {
            var pull = lab.TryAsync("h2", "timeout 20 crictl pull registry.invalid/app:1");
            using (var client = await proxy.AcceptTcpClientAsync(None).AsTask().WaitAsync(TimeSpan.FromSeconds(30), None))
            {
                var head = new byte[4096];
                var text = Encoding.ASCII.GetString(head, 0, await client.GetStream().ReadAsync(head, None));
                Assert.StartsWith("CONNECT registry.invalid:443 ", text, StringComparison.Ordinal);
                Assert.Contains(Convert.ToBase64String(Encoding.UTF8.GetBytes($"me:{Password}")), text, StringComparison.Ordinal);
                await client.GetStream().WriteAsync("HTTP/1.1 403 Forbidden\r\n\r\n"u8.ToArray(), None);
            }

            Assert.False(await pull);
        }
    }
}
