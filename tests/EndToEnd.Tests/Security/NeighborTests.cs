using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>What a machine in the nodes' network reaches: through the real firewalld on h1 and ufw on h2, and at the gateway.</summary>
[Slow]
public sealed class NeighborTests
{
    private const string Publish = $$$"""
        set -e
        pki=/etc/kubernetes/pki/apiserver
        {{{Life.Kubectl}}} create secret tls secure --cert $pki.crt --key $pki.key
        {{{Life.Kubectl}}} create ingress secure --rule 'secure.test/*=application:80,tls=secure'
        {{{Life.Kubectl}}} apply -f - <<YAML
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: plain, annotations: {traefik.ingress.kubernetes.io/router.entrypoints: "web,websecure"}}
        spec: {defaultBackend: {service: {name: application, port: {number: 80} } } }
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: open}
        spec:
          type: LoadBalancer
          externalTrafficPolicy: Local
          selector: {app: application}
          ports: [{port: 81, targetPort: 8080, nodePort: 30080}]
        YAML
        {{{Life.Kubectl}}} patch service open --subresource status -p '{"status":{"loadBalancer":{"ingress":[{"ip":"192.0.2.9"}]} } }'
        """;

    // The rules of version 1.2.
    private const string OpenUfw = """
        set -e
        for rule in 'allow 10250,30000:32767/tcp' 'route allow to 100.64.0.0/10'; do ufw $rule comment clusterpanel; done
        sed -i '/^# clusterpanel begin/,/^# clusterpanel end/d' /etc/ufw/after.rules
        ufw reload
        """;

    private const string OpenFirewalld = """
        set -e
        cd /etc/firewalld
        sed -i '/<rule/d' policies/clusterpanel-in.xml
        sed -i 's,</service>,<port protocol="tcp" port="10250"/><port protocol="tcp" port="2379-2380"/>&,' services/clusterpanel.xml
        rm policies/clusterpanel-deny.xml ipsets/clusterpanel.xml services/clusterpanel-members.xml
        firewall-cmd --reload
        """;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);

    [Fact]
    public async Task Neighbor_WithARouteToThePods_ReachesOnlyWhatIsPublished()
    {
        await using var upstream = await LabUpstream.WithGatewayAsync(await RealPackage.OfAsync("1.34"));
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();
        var lab = scenario.Lab;
        await lab.SwitchFirewallsOnAsync("h1", "h2");
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var before = await HostSnapshot.TakeAsync(lab, "h2");
        var request = await scenario.RequestAsync([.. hosts.Take(2)], 1, await upstream.BuildWithGatewayAsync());
        request.Settings = request.Settings with { WorkloadsOnMasters = true };
        request.AddOns = ["traefik"];
        var user = new Doctor(
            scenario,
            api,
            (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId
        );
        await LabApplication.StartWithoutClientAsync(lab);
        await lab.RunAsync("h1", Publish);

        await AreClosedAsync(lab);
        await VisitAsync(lab);
        Assert.DoesNotContain("not tested", await user.SucceedsAsync("doctor", "--test"), StringComparison.Ordinal);

        await lab.RunAsync("h1", OpenFirewalld);
        await lab.RunAsync("h2", OpenUfw);
        Assert.Contains("pod", await ReachedAsync(lab, "h2"), StringComparison.Ordinal);
        await user.HasAsync("let everybody reach etcd", "RestrictFirewalls");
        await user.SucceedsAsync("restrict-firewalls", "--yes");
        await AreClosedAsync(lab);

        await lab.DoAsync("kill", "h2");
        await user.SucceedsAsync("join", "--node", hosts[2].Address, "--yes");
        await lab.DoAsync("start", "h2");
        await user.HasAsync("firewall there lists other members", "Repair");
        await user.SucceedsAsync("repair", "h2", "--yes");
        await user.SucceedsAsync("doctor", "--test");
        await AreClosedAsync(lab);

        await user.SucceedsAsync("clean", "--node", hosts[1].Address, "--yes");
        Assert.False(await lab.TryAsync("h2", $"curl -sk -m 2 https://{hosts[0].Address}:10250"));
        Assert.Empty(HostSnapshot.Compare(before, await HostSnapshot.TakeAsync(lab, "h2")));
        await user.IsHealthyAsync();
        await scenario.DoAsync(new ResetCluster(user.Id, []), Limit);
        Assert.False(await lab.TryAsync("h1", "grep -r clusterpanel /etc/firewalld || firewall-cmd --get-ipsets | grep clusterpanel"));
    }

    private static async Task AreClosedAsync(LabHosts lab)
    {
        Assert.Equal("api node-port load-balancer gateway", await ReachedAsync(lab, "h1"));
        Assert.Equal("node-port load-balancer gateway", await ReachedAsync(lab, "h2"));
    }

    // What must be open gets several tries, because a pod can have just started.
    private static async Task<string> ReachedAsync(LabHosts lab, string node)
    {
        var address = lab.Hosts.Single(h => h.Name == node).Address;
        await lab.RunAsync("h1", $"{Life.Kubectl} rollout status deployment/application --timeout=100s");
        var pods = await lab.RunAsync("h1", $"{Life.Kubectl} get pods -l app=application -o 'jsonpath={{.items[*].status.podIP}}'");
        var script = $$"""
            ip route replace 100.64.0.0/10 via {{address}}
            ip route replace 192.0.2.9 via {{address}}
            connects() { timeout 2 bash -c "< /dev/tcp/$1/$2" 2> /dev/null; }
            serves() { curl -sf -o /dev/null --noproxy '*' -m 2 --retry 8 --retry-delay 1 --retry-all-errors "$1"; }
            ! connects {{address}} 6443 || echo api
            ! connects {{address}} 2379 || echo etcd
            ! connects {{address}} 10250 || echo kubelet
            for pod in {{pods}}; do ! connects $pod 8080 || echo pod; done
            ! serves http://{{address}}:30080/ || echo node-port
            ! serves http://192.0.2.9:81/ || echo load-balancer
            ! serves http://{{address}}/ || echo gateway
            """;
        return (await lab.OutsideAsync("bash", "-ec", script)).Trim().ReplaceLineEndings(" ");
    }

    private static async Task VisitAsync(LabHosts lab)
    {
        var address = lab.Hosts[1].Address;
        var curl = $"curl -sk --noproxy '*' --connect-to 'secure.test::{address}:' -w '%{{http_code}} %{{redirect_url}}'";
        Assert.EndsWith(
            "302 https://secure.test/a?b",
            await lab.OutsideAsync("sh", "-c", $"{curl} 'http://secure.test/a?b'"),
            StringComparison.Ordinal
        );
        Assert.Equal("served\n200 ", await lab.OutsideAsync("sh", "-c", $"{curl} https://secure.test/"));
    }
}
