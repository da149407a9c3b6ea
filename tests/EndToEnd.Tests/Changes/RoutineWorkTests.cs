using System.Net;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A repair, a renewal and a removal in a real Kubernetes, whose worker h3 has the owner's data.</summary>
[Slow]
public sealed class RoutineWorkTests
{
    private const string Kubectl = $"{Life.Kubectl} -n shop";

    private const string Objects = """
        apiVersion: v1
        kind: Namespace
        metadata: {name: shop}
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: web
          namespace: shop
        spec: {selector: {app: web}, ports: [{port: 80}]}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: {name: reader, namespace: shop}
        rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
        ---
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: disk}
        spec:
          capacity: {storage: 1Mi}
          accessModes: [ReadWriteOnce]
          local: {path: /srv}
          nodeAffinity:
            required:
              nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [h3]}]}]
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: orders, namespace: shop}
        spec: {storageClassName: "", volumeName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}

        """;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task RepairRenewalAndRemoval_OfNodesWithData_LoseOnlyWhatIsAccepted()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 1, await BuildAsync(scenario));
        request.AddOns = ["shop"];
        var creation = await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit);
        var user = new Doctor(scenario, api, creation.ClusterId);
        await scenario.Lab.RunAsync("h1", $"{Kubectl} exec deployment/db -- sh -c 'echo orders > /data/kept'");

        await RepairAsync(scenario, user);
        await RenewAsync(scenario, user);
        await RefuseAsync(scenario, user, api, hosts[2].Id);

        Assert.Equal("orders", (await scenario.Lab.RunAsync("h1", $"{Kubectl} exec deployment/db -- cat /data/kept")).Trim());
        await user.SucceedsAsync("clean", "--node", hosts[2].Address, "--yes", "--accept", "local-volumes", "--accept", "empty-dir");
    }

    private static async Task RepairAsync(Scenario scenario, Doctor user)
    {
        await scenario.Lab.RunAsync("h1", $"{Kubectl} exec deployment/web -- sh -c ': > /data/broken'");
        await scenario.Lab.RunAsync("h1", $"{Kubectl} delete service web && {Kubectl} patch role reader -p '{{\"rules\": []}}'");
        await scenario.Lab.RunAsync("h1", $"{Kubectl} wait --for=condition=Ready=false pod -l app=web --timeout=50s");

        var output = await user.SucceedsAsync("repair", "h1", "--yes");

        Assert.Matches("(?s)creates these objects of the add-on shop: Service shop/web\\..*these objects: Role shop/reader\\.", output);
        Assert.Contains(
            "pods",
            await scenario.Lab.RunAsync("h1", $"{Kubectl} get service/web role/reader -o yaml"),
            StringComparison.Ordinal
        );
    }

    private static async Task RenewAsync(Scenario scenario, Doctor user)
    {
        await scenario.DoAsync(new RenewCertificates(user.Id, ["kubelet"], []), Limit);

        List<double> starts = [];
        foreach (var host in scenario.Lab.Hosts)
        {
            var written = await scenario.Lab.RunAsync(host.Name, "stat -c %Y /var/lib/kubelet/pki/kubelet.crt");
            starts.Add(double.Parse(written, System.Globalization.CultureInfo.InvariantCulture));
        }

        starts.Sort();
        Assert.All(starts.Zip(starts.Skip(1)), pair => Assert.True(pair.Second - pair.First >= 15, $"Two kubelets restarted at {pair}"));
    }

    private static async Task RefuseAsync(Scenario scenario, Doctor user, HttpClient api, Guid worker)
    {
        var (code, output) = await user.RunAsync("clean", "--node", scenario.Lab.Hosts[2].Address, "--yes");
        Assert.NotEqual(0, code);
        Assert.Matches(@"(?s)shop/orders \(h3\).*volumes of Deployment shop/db\..*--accept 'local-volumes' --accept 'empty-dir'", output);

        var path = $"api/v1/clusters/{user.Id}/nodes/remove";
        Guid[] workers = [worker];
        using var dryRun = await api.PostAsJsonAsync($"{path}?dryRun=true", new { workers }, None);
        var plan = (await dryRun.Content.ReadFromJsonAsync<JsonNode>(None))!;
        using var start = await api.PostAsJsonAsync(path, new { workers, planHash = $"{plan["hash"]}" }, None);
        var problem = (await start.Content.ReadFromJsonAsync<JsonNode>(None))!;
        Assert.Equal(HttpStatusCode.Conflict, start.StatusCode);
        Assert.Equal(["local-volumes", "empty-dir"], problem["risks"]!.AsArray().Select(r => $"{r!["name"]}"));

        // A drain finds such pods by itself, because they can come after the plan.
        var script =
            from stage in plan["stages"]!.AsArray()
            from command in stage!["hosts"]![0]!["commands"]!.AsArray()
            where $"{command!["script"]}".Contains("empty-dir", StringComparison.Ordinal)
            select $"{command!["script"]}";
        var pods = await scenario.Lab.RunAsync("h1", script.Single());
        Assert.Contains("empty-dir shop/db-", pods, StringComparison.Ordinal);
        Assert.DoesNotContain("empty-dir shop/web-", pods, StringComparison.Ordinal);
    }

    private static async Task<string> BuildAsync(Scenario scenario)
    {
        await using var upstream = await LabUpstream.UpAsync(await RealPackage.OfAsync("1.34"));
        var manifest = $"{upstream.Folder}/shop.yaml";
        await File.WriteAllTextAsync(manifest, Objects + Workload("db", isSafeToEvict: false) + Workload("web", isSafeToEvict: true), None);
        string[] own = [$"--add-on={manifest}", $"--cache={upstream.Folder}/cache", $"--output={scenario.DataDirectory}/built"];
        return (await PanelProcess.RunCommandAsync(["package", "build", .. upstream.Options, .. own])).Trim();
    }

    private static string Workload(string name, bool isSafeToEvict) =>
        $$$"""
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: {{{name}}}
              namespace: shop
            spec:
              selector: {matchLabels: {app: {{{name}}} }}
              template:
                metadata:
                  labels: {app: {{{name}}} }
                  annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: "{{{(isSafeToEvict ? "true" : "false")}}}"}
                spec:
                  nodeSelector: {kubernetes.io/hostname: h3}
                  terminationGracePeriodSeconds: 1
                  volumes: [{name: data, emptyDir: {}}]
                  containers:
                  - name: main
                    image: lab.local/hostgw:1.0
                    command: [sleep, "100000"]
                    volumeMounts: [{name: data, mountPath: /data}]
                    readinessProbe: {exec: {command: [sh, -c, "! test -e /data/broken"]}, periodSeconds: 3, timeoutSeconds: 10}

            """;
}
