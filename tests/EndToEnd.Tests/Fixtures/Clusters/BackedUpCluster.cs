using System.Globalization;
using System.Text;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>A real cluster with encrypted Secrets, a pod on its first worker, 1,000 objects in its backup and 100 after it.</summary>
internal sealed record BackedUpCluster(Scenario Scenario, Guid Id, IReadOnlyList<Host> Hosts, string Worker)
{
    public static readonly TimeSpan Limit = TimeSpan.FromMinutes(25);

    private const string Plain = "only-for-the-api";
    private const string InShop = $"{Life.Kubectl} -n shop";
    private static readonly CancellationToken None = CancellationToken.None;

    public string RecoveryKey { get; private init; } = "";

    public Backup Backup { get; private init; } = null!;

    private string Container { get; init; } = "";

    /// <summary>The masters are the first hosts, and the worker is the next.</summary>
    public static async Task<BackedUpCluster> CreateAsync(Scenario scenario, int masters, string package)
    {
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync([.. hosts.Take(masters + 1)], masters, package);
        request.Settings = request.Settings with { EncryptsSecrets = true };
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        var cluster = new BackedUpCluster(scenario, id, hosts, hosts[masters].Name)
        {
            RecoveryKey = await scenario.Backend.Backups.CreateRecoveryKeyAsync(None),
        };
        scenario.Canaries.Add("the recovery key", cluster.RecoveryKey);
        await scenario.Lab.RunAsync(
            "h1",
            $"{Life.Kubectl} create namespace shop && {InShop} create secret generic kept --from-literal=a={Plain}"
        );
        await cluster.RunPodAsync("before");
        await cluster.WriteAsync("early", 1000);
        var backup = await cluster.BackUpAsync();
        Assert.InRange(backup.Objects["configmaps"], 1000, 1030);
        Assert.Equal(masters + 1, backup.Objects["nodes"]);
        await cluster.WriteAsync("late", 100);
        await cluster.RunPodAsync("after");
        return cluster with { Backup = backup, Container = await cluster.ContainersAsync("before") };
    }

    public async Task<Backup> BackUpAsync()
    {
        var deployment = await Scenario.StartAsync(new BackUpCluster(Id));
        await Scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);
        var backup = (await Scenario.Backend.Backups.ListAsync(Id, None)).Single(b => b.Id == deployment.Id);
        Assert.NotNull(backup.VerifiedAt);
        return backup;
    }

    /// <summary>Asserts that the cluster has the state of the backup, and that it works.</summary>
    /// <param name="master">A master of the restored cluster.</param>
    /// <param name="nodes">The Nodes that it must have.</param>
    /// <param name="keepsPod">False if the worker had to join again, and null if it has rebooted.</param>
    public async Task IsRestoredAsync(string master, IReadOnlyList<string> nodes, bool? keepsPod = true)
    {
        Assert.Equal((1000, 0), (await CountAsync(master, "early"), await CountAsync(master, "late")));
        var secret = await Scenario.Lab.RunAsync(master, $"{InShop} get secret kept -o 'jsonpath={{.data.a}}'");
        Assert.Equal(Plain, Encoding.UTF8.GetString(Convert.FromBase64String(secret)));
        var stored = await Scenario.Lab.RunAsync(master, $"{LabHosts.Etcdctl} get /registry/secrets/shop/kept");
        Assert.Contains("k8s:enc:secretbox:v1:", stored, StringComparison.Ordinal);
        var found = await Scenario.Lab.RunAsync(master, $"{Life.Kubectl} get nodes -o 'jsonpath={{.items[*].metadata.name}}'");
        Assert.Equal(nodes.Order(), found.Split(' ').Order());
        await Poll.UntilAsync(async () => await ContainersAsync("after") == "", "the end of the later pod", TimeSpan.FromMinutes(2));
        if (keepsPod is not null)
        {
            Assert.Equal(keepsPod.Value ? Container : "", await ContainersAsync("before"));
        }

        await ClusterUse.PodsRunAsync(Scenario, master, [Worker]);
    }

    public async Task<int> CountAsync(string master, string label) =>
        (await Scenario.Lab.RunAsync(master, $"{InShop} get configmaps -l batch={label} -o name")).Count(c => c == '\n');

    public async Task<long> RevisionAsync(string master)
    {
        var list = await Scenario.Lab.RunAsync(master, $"{Life.Kubectl} get --raw '/api/v1/namespaces?limit=1'");
        return long.Parse(
            (string)System.Text.Json.Nodes.JsonNode.Parse(list)!["metadata"]!["resourceVersion"]!,
            CultureInfo.InvariantCulture
        );
    }

    // A container that has restarted has another ID.
    private async Task<string> ContainersAsync(string name) =>
        (await Scenario.Lab.RunAsync(Worker, $"crictl ps --name '^{name}$' -q")).Trim();

    // In ten processes, because kubectl limits its own requests.
    private Task<string> WriteAsync(string label, int count) =>
        Scenario.Lab.RunAsync(
            "h1",
            $$"""
            for part in $(seq 10); do
              for n in $(seq {{count / 10}}); do
                printf -- '---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: {{label}}-%s-%s, labels: {batch: {{label}} } } }\n' \
                  $part $n
              done | {{InShop}} create --validate=false -f - > /dev/null &
            done
            wait
            """
        );

    private async Task RunPodAsync(string name)
    {
        var image = (await Scenario.Lab.RunAsync(Worker, "ctr -n k8s.io images list -q | grep -m 1 /pause:")).Trim();
        var pod = $$"""
            apiVersion: v1
            kind: Pod
            metadata: {name: {{name}}, namespace: shop}
            spec:
              nodeName: {{Worker}}
              containers: [{name: {{name}}, image: "{{image}}"}]
            """;
        await Scenario.UntilHostAsync("h1", $"{InShop} get serviceaccount default", TimeSpan.FromMinutes(2));
        await Scenario.Lab.ApplyAsync("h1", pod);
        await Poll.UntilAsync(async () => await ContainersAsync(name) != "", $"the pod {name}", TimeSpan.FromMinutes(2));
    }
}
