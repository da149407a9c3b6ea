using System.Net;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using static ClusterPanel.EndToEnd.Tests.Fixtures.OwnersEdits;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Settings and edits by hand as a script sees them, across an upgrade to another format of kubeadm.</summary>
[Slow]
public sealed class SettingsOverApiTests
{
    private const string Scheduler = "/etc/kubernetes/manifests/kube-scheduler.yaml";

    // With booleans as Ansible writes them.
    private const string Configuration = """
        apiVersion: kubeadm.k8s.io/v1beta3
        kind: ClusterConfiguration
        scheduler:
          extraArgs: {profiling: "False"}
          extraVolumes: [{name: shared, hostPath: /usr/share, mountPath: /shared, readOnly: True}]
        ---
        apiVersion: kubeproxy.config.k8s.io/v1alpha1
        kind: KubeProxyConfiguration
        enableProfiling: False
        ipvs: {strictARP: True, excludeCIDRs: []}
        portRange:
        """;

    private const string EditImages = $"""
        set -e
        image=$(sed -n 's/^ *image: //p' {Scheduler})
        ctr -n k8s.io images tag "$image" "$image-own"
        {InKubeSystem} get cm kubeadm-config -o yaml | sed 's/imageRepository: .*/imageRepository: localhost/' | {Life.Kubectl} replace -f -
        """;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);

    [Fact]
    public async Task SettingsAndEdits_RepairRenewalAndUpgrade_KeepAllButImages()
    {
        var (first, second) = (await RealPackage.OfAsync("1.30"), await RealPackage.OfAsync("1.31"));
        await using var scenario = await Scenario.BeginAsync(2);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var (lab, id) = (scenario.Lab, await UpgradeLab.CreateAsync(scenario, hosts, 1, first));
        using var api = await scenario.ApiAsync();
        await AreNoneAsync(scenario, id);

        var unseen = Configuration.Replace("profiling: \"False\"", "config: /srv/own.yaml");
        Assert.Contains("/srv/own.yaml", $"{await PostAsync(unseen, null, HttpStatusCode.BadRequest)}", StringComparison.Ordinal);
        var plan = await PostAsync(Configuration, null, HttpStatusCode.OK);
        var started = await PostAsync(Configuration, $"{plan["hash"]}", HttpStatusCode.Accepted);
        await scenario.EndsAsync(
            (await scenario.Backend.Journal.FindAsync((Guid)started["id"]!, None))!,
            DeploymentStatus.Succeeded,
            Limit
        );

        await EditAsync(scenario, "h1", "kube-scheduler", @"s/^    - kube-scheduler$/&\n    - --v=3/");
        await lab.RunAsync("h2", "echo 'maxPods: 200' >> /var/lib/kubelet/config.yaml && systemctl stop kubelet");
        await Poll.UntilAsync(
            async () => (await ReadValuesAsync()).SetEquals(["3", "200"]),
            "both edits in the state",
            TimeSpan.FromMinutes(2)
        );
        await scenario.DoAsync(new RepairNodes(id, [.. hosts.Select(h => h.Id)]), Limit);
        await scenario.DoAsync(new RenewCertificates(id, [], []), Limit);
        await AreKeptAsync();

        await lab.RunAsync("h1", EditImages);
        await EditAsync(scenario, "h1", "kube-scheduler", "s/^ *image: .*/&-own/");
        await scenario.UntilHostAsync("h1", $"{InKubeSystem} get pod kube-scheduler-h1 -o yaml | grep 'image: .*-own'", Limit);
        await SettlesAsync(scenario, "h1");
        var next = await UpgradeLab.RegisterAsync(scenario, second);
        var risk = Assert.Single((await scenario.Backend.Upgrades.CheckAsync(id, next.Id, false, None)).SelectMany(f => f.Risks));
        Assert.Contains("imageRepository", risk.What.English, StringComparison.Ordinal);
        await lab.RunAsync("h2", EditContainerd);
        await scenario.DoAsync(new UpgradeCluster(id, [next.Id]) { Accepted = [risk.Name] }, Limit);

        await AreKeptAsync();
        await lab.RunAsync("h2", "containerd --version | grep -F 1.7. && containerd config dump | grep 'max_concurrent_downloads = 7'");
        await lab.RunAsync("h1", $"grep 'kube-scheduler:{next.Manifest.Version}$' {Scheduler}");
        await AreNoneAsync(scenario, id);
        Assert.Contains(risk.Name, await api.GetStringAsync("api/v1/audit", None), StringComparison.Ordinal);

        async Task<JsonNode> PostAsync(string kubeadmConfiguration, string? planHash, HttpStatusCode expected)
        {
            var path = $"api/v1/clusters/{id}/settings?dryRun={(planHash is null ? "true" : "false")}";
            using var response = await api.PostAsJsonAsync(path, new { kubeadmConfiguration, planHash }, None);
            var text = await response.Content.ReadAsStringAsync(None);
            Assert.True(response.StatusCode == expected, $"{response.StatusCode} {text}");
            return JsonNode.Parse(text)!;
        }

        async Task<HashSet<string>> ReadValuesAsync() =>
            [
                .. ((await api.GetFromJsonAsync<JsonNode>($"api/v1/clusters/{id}/state", None))!["edits"]?["all"]?.AsArray() ?? []).Select(
                    e => $"{e!["actual"]}"
                ),
            ];

        async Task AreKeptAsync()
        {
            await scenario.UntilHostAsync("h1", "pgrep -a kube-scheduler | grep -e --v=3 | grep profiling=False", Limit);
            await lab.RunAsync("h1", $"{InKubeSystem} get cm kube-proxy -o yaml | grep 'strictARP: true'");
            await lab.RunAsync("h2", "systemctl is-active kubelet && grep 'maxPods: 200' /var/lib/kubelet/config.yaml");
        }
    }
}
