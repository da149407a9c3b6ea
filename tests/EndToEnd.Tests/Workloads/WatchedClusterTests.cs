using System.Text.Json.Nodes;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A master with firewalld gets a worker with ufw, and then metrics and addresses for LoadBalancer Services.</summary>
[Slow]
public sealed class WatchedClusterTests
{
    private const string Kubectl = Life.Kubectl;

    // The lab lacks the program. As long as its pod has no node, this has the same effect.
    private const string MetricsServer = """
        apiVersion: apiregistration.k8s.io/v1
        kind: APIService
        metadata:
          name: v1beta1.metrics.k8s.io
        spec:
          {group: metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 100, versionPriority: 100, service: {name: none, namespace: default}}
        """;

    // The ports, schemes and logins of kube-prometheus-stack. Debian's build cannot discover pods, so it gets their addresses.
    private const string Prometheus = """
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: prometheus}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:monitoring"}
        subjects: [{kind: ServiceAccount, name: default, namespace: default}]
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: prometheus}
        data:
          prometheus.yml: |
            global: {scrape_interval: 10s}
            scrape_configs:
              - job_name: plain
                static_configs: [{targets: ["MASTER:2381", "MASTER:10249", "WORKER:10249", "WORKER:10253"]}]
              - job_name: with-token
                scheme: https
                tls_config: {insecure_skip_verify: true}
                bearer_token_file: /var/run/secrets/kubernetes.io/serviceaccount/token
                static_configs: [{targets: ["MASTER:10257", "MASTER:10259"]}]
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: prometheus}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: prometheus, labels: {app: prometheus}}
        spec:
          containers:
            - name: main
              image: quay.io/prometheus/prometheus:v2.42.0
              args: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/data]
              volumeMounts: [{name: config, mountPath: /etc/prometheus}, {name: data, mountPath: /data}]
          volumes: [{name: config, configMap: {name: prometheus}}, {name: data, persistentVolumeClaim: {claimName: prometheus}}]
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: prometheus}
        spec: {type: LoadBalancer, selector: {app: prometheus}, ports: [{port: 9090}]}
        """;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(4);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Prometheus_AfterBothSettings_ScrapesAllAndIsReached()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        await using var upstream = await LabUpstream.WithAddOnsAsync(await RealPackage.OfAsync("1.34"), withGateway: true);
        await File.WriteAllTextAsync($"{upstream.Folder}/metrics-server.yaml", MetricsServer, None);
        var package = await upstream.BuildWithGatewayAsync("--add-on=metallb", $"--add-on={upstream.Folder}/metrics-server.yaml");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(2, postgres.ConnectionString);
        using var api = await scenario.ApiAsync();
        var lab = scenario.Lab;
        await Task.WhenAll(lab.SwitchFirewallsOnAsync("h1", "h2"), lab.AddDataDiskAsync("h1"), lab.AddDataDiskAsync("h2"));
        await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var master = lab.Hosts[0].Address;
        var worker = lab.Hosts[1].Address;
        string[] options = ["--workloads-on-masters=false", "--data-dir", "/data", "--add-on", "traefik", "--yes"];

        var creation = await new Doctor(scenario, api, Guid.Empty).SucceedsAsync([
            "init",
            "--master",
            master,
            "--pkg-url",
            package,
            .. options,
        ]);

        Assert.Contains("takes workloads: local-path, metrics-server", creation, StringComparison.Ordinal);
        var user = new Doctor(scenario, api, (await scenario.Backend.Clusters.ListAsync(None)).Single().Id);
        await user.SucceedsAsync("repair", "h1", "--yes");
        await user.IsHealthyAsync();
        await lab.RunAsync("h1", $"{Kubectl} delete apiservice v1beta1.metrics.k8s.io");
        await user.SucceedsAsync("join", "--node", worker, "--yes");
        await user.SucceedsAsync("images", "load", $"{upstream.Folder}/images/prometheus.tar", "--yes");
        await lab.ApplyAsync(
            "h1",
            Prometheus.Replace("MASTER", master, StringComparison.Ordinal).Replace("WORKER", worker, StringComparison.Ordinal)
        );
        await TargetsAreAsync(scenario, up: 0);
        Assert.Matches("default/prometheus +h2 .* /data/local-path-provisioner/", await user.SucceedsAsync("get", "volumes"));

        await user.SucceedsAsync("metrics", "on", "--yes");
        await TargetsAreAsync(scenario, up: 6);
        await SetAddressesAsync(scenario, user);
        var ports = $"{master}/2381 {master}/10249 {master}/10257 {master}/10259 {master}/7946 {worker}/10249 {worker}/10253 {worker}/7946";
        Assert.Empty(
            await lab.OutsideAsync("bash", "-c", $"for port in {ports}; do ! timeout 2 bash -c \"< /dev/tcp/$port\" || echo $port; done")
        );
        await lab.RunAsync("h1", $"curl -sf --noproxy '*' -m 5 http://{worker}:7946/ready");
        await lab.RunAsync("h2", $"curl -sf --noproxy '*' -m 5 http://{master}:7946/ready");
        await ChangeAddressesAsync(scenario, user);

        await user.SucceedsAsync("metrics", "off", "--yes");
        await TargetsAreAsync(scenario, up: 0);
        await user.IsHealthyAsync();
        var state = await api.GetFromJsonAsync<JsonNode>($"api/v1/clusters/{user.Id}/state", None);
        Assert.Empty(state!["edits"]!["all"]!.AsArray());
    }

    private static async Task SetAddressesAsync(Scenario scenario, Doctor user)
    {
        var network = scenario.Lab.Hosts[0].Address[..^2];
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await browser.Page.GotoAsync($"/clusters/{user.Id}/settings");
        await browser.EnterAsync("Addresses for LoadBalancer Services", $"{network}10-{network}20");
        await browser.Button("Review plan").ClickAsync();
        await browser.Page.GetByText("Choose ranges without it").Last.WaitForAsync();
        await browser.ShootAsync("load-balancer-ips-refused");
        await browser.EnterAsync("Addresses for LoadBalancer Services", $"{network}160-{network}169");
        await browser.Button("Review plan").ClickAsync();
        await browser.Button("Change settings").ClickAsync();
        await browser.FinishedAsync();

        await scenario.Lab.OutsideAsync(
            "sh",
            "-c",
            $"curl -sf --noproxy '*' -m 3 --retry 25 --retry-delay 1 --retry-all-errors http://{network}160:9090/-/ready"
        );
    }

    private static async Task ChangeAddressesAsync(Scenario scenario, Doctor user)
    {
        var network = scenario.Lab.Hosts[0].Address[..^2];
        const string Pool =
            $"{Kubectl} -n metallb-system get ipaddresspools,l2advertisements -o 'jsonpath={{.items[*].spec.addresses[*]}}'";
        var (code, output) = await user.RunAsync("load-balancer-ips", $"{network}170/31", "--yes");
        Assert.True(code == 2 && output.Contains($"default/prometheus ({network}160)", StringComparison.Ordinal), output);

        await scenario.Lab.RunAsync("h1", $"{Kubectl} -n metallb-system delete ipaddresspool clusterpanel");
        await user.FindsAsync("MetalLB lacks .* IPAddressPool", "Repair");
        await user.HealsAsync();
        Assert.Equal($"{network}160-{network}169", await scenario.Lab.RunAsync("h1", Pool));

        await user.SucceedsAsync("load-balancer-ips", $"{network}160", $"{network}170/31", "--yes");
        Assert.Equal($"{network}160-{network}160 {network}170-{network}171", await scenario.Lab.RunAsync("h1", Pool));
        await user.SucceedsAsync("load-balancer-ips", "none", "--accept", "load-balancer-ips-in-use", "--yes");
        Assert.Empty(await scenario.Lab.RunAsync("h1", Pool));
    }

    private static Task TargetsAreAsync(Scenario scenario, int up)
    {
        const string Targets =
            $"{Kubectl} exec prometheus -- wget -qO- http://127.0.0.1:9090/api/v1/targets | grep -oE '\"health\":\"(up|down)\"'";
        return scenario.UntilHostAsync(
            "h1",
            $"seen=$({Targets}) && [ $(echo \"$seen\" | wc -l) = 6 ] && [ $(echo \"$seen\" | grep -c up) = {up} ]",
            Limit
        );
    }
}
