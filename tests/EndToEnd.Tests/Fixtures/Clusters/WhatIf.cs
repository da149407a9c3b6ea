using System.Globalization;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using static Microsoft.Playwright.Assertions;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Asks a healthy cluster with the masters h1 to h3, and DNS on two nodes, what the loss of a node would cost.</summary>
internal static class WhatIf
{
    private const string Alone = "Deployment default/alone";
    private const string Keeper = "StatefulSet default/keeper: keeper-disk";
    private const string Folder = "/var/lib/keeper-disk";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(3);

    /// <summary>Puts two workloads on the node, checks the command line and three pages, and deletes them. Drains nothing.</summary>
    public static async Task ProveAsync(Scenario scenario, Doctor user, Browser browser, Host node)
    {
        var cluster = (await scenario.Backend.ClusterStore.FindAsync(user.Id, CancellationToken.None))!;
        var name = cluster.Spec.Members.Single(m => m.HostId == node.Id).NodeName;
        var host = scenario.Lab.Hosts.Single(h => h.Address == node.Address).Name;
        try
        {
            await scenario.Lab.RunAsync(host, $"mkdir -p {Folder}");
            await scenario.Lab.ApplyAsync("h1", Workloads(name));
            await scenario.UntilHostAsync("h1", $"{Life.Kubectl} wait --for=condition=Ready pod/keeper-0 --timeout=20s", Limit);
            await scenario.UntilHostAsync("h1", $"{Life.Kubectl} wait --for=condition=Ready pod -l app=alone --timeout=20s", Limit);

            var requests = await SumsAreThoseOfKubectlAsync(scenario, user, cluster, name);
            await DoctorTellsAsync(user, name);
            await PagesTellAsync(browser, cluster, node, requests);
        }
        finally
        {
            await scenario.Lab.RunAsync(
                "h1",
                $"{Life.Kubectl} delete --ignore-not-found deployment/alone statefulset/keeper pvc/keeper pv/keeper-disk"
            );
            await scenario.Lab.TryAsync(host, $"rmdir {Folder}");
        }
    }

    // Other pods can come or go between the two readings.
    private static async Task<NodeRequests> SumsAreThoseOfKubectlAsync(Scenario scenario, Doctor user, Cluster cluster, string node)
    {
        NodeRequests ours = null!;
        NodeRequests theirs = null!;
        await Poll.UntilAsync(
            async () =>
            {
                ours = (await scenario.Backend.Api.ReadPlacementAsync(cluster, CancellationToken.None)).Requests.Single(r =>
                    r.Node == node
                );
                theirs = Described(node, await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} describe node {node}"));
                return ours == theirs;
            },
            () => Task.FromResult($"the panel's {ours} is kubectl's {theirs}"),
            TimeSpan.FromMinutes(1)
        );
        await user.NoteAsync($"The panel and kubectl describe node agree: {ours}");
        Assert.True(ours.RequestedMilliCpu >= 70, $"The init container does not count in {ours}");
        return ours;
    }

    private static NodeRequests Described(string node, string text)
    {
        return new(
            node,
            (long)(1000 * Amount("Allocated resources", "cpu")),
            (long)(1000 * Amount("Allocatable", "cpu")),
            (long)Amount("Allocated resources", "memory"),
            (long)Amount("Allocatable", "memory")
        );

        decimal Amount(string section, string resource)
        {
            var found = Regex.Match(text, $@"\n{section}:.*?\n +{resource}:? +(\d+)(\w*)", RegexOptions.Singleline);
            var unit = found.Groups[2].Value switch
            {
                "m" => 0.001m,
                [var binary, 'i'] => 1L << (10 * " KMGT".IndexOf(binary, StringComparison.Ordinal)),
                [var metric] => (decimal)Math.Pow(1000, " kMGT".IndexOf(metric, StringComparison.Ordinal)),
                _ => 1m,
            };
            return unit * decimal.Parse(found.Groups[1].Value, CultureInfo.InvariantCulture);
        }
    }

    private static async Task DoctorTellsAsync(Doctor user, string node)
    {
        var (code, output) = await user.RunAsync("doctor", "--what-if", node);
        Assert.True(code == 1, output);
        Assert.Matches($"(?s)If {node} is lost.*DNS keeps a ready pod.*{Alone}.*{Keeper}", output);
        Assert.DoesNotContain("kube-proxy", output, StringComparison.Ordinal);

        (_, output) = await user.RunAsync("doctor", "--what-if", node == "h1" ? "h2" : "h1");
        Assert.Matches("etcd keeps its quorum.* 2 of 3", output);
        Assert.DoesNotMatch($"{Alone}|{Keeper}|kube-apiserver", output);
    }

    private static async Task PagesTellAsync(Browser browser, Cluster cluster, Host node, NodeRequests requests)
    {
        var page = browser.Page;
        await page.GotoAsync($"/clusters/{cluster.Id}/nodes");
        var cpu = string.Create(CultureInfo.InvariantCulture, $"{requests.RequestedMilliCpu / 1000m:0.###} / ");
        await Expect(page.Locator($"tr:has(a[href*='{node.Id}']) td.requests").First).ToContainTextAsync(cpu);
        await browser.ShootAsync("what-if-nodes", whole: true);

        await page.GotoAsync($"/clusters/{cluster.Id}/diagnosis/{node.Id}");
        await ShowsReportAsync("what-if-node");

        await page.GotoAsync($"/clusters/{cluster.Id}/nodes/maintain?host={node.Id}");
        await browser.Button("Show plan").ClickAsync();
        await ShowsReportAsync("what-if-plan");

        async Task ShowsReportAsync(string picture)
        {
            var report = page.Locator(".what-if");
            await Expect(report).ToBeVisibleAsync(new() { Timeout = 180_000 });
            await browser.ShootAsync(picture, whole: true);
            Assert.Matches($"(?s)(keeps its quorum|quorum is not affected).*DNS keeps.*{Alone}.*{Keeper}", await report.TextContentAsync());
        }
    }

    private static string Workloads(string node) =>
        $$$"""
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: keeper-disk}
            spec:
              capacity: {storage: 1Mi}
              accessModes: [ReadWriteOnce]
              local: {path: "{{{Folder}}}"}
              nodeAffinity:
                required:
                  nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: ["{{{node}}}"]}]}]
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: keeper}
            spec:
              storageClassName: ""
              volumeName: keeper-disk
              accessModes: [ReadWriteOnce]
              resources: {requests: {storage: 1Mi}}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: keeper}
            spec:
              serviceName: keeper
              selector: {matchLabels: {app: keeper}}
              template:
                metadata: {labels: {app: keeper}}
                spec:
                  terminationGracePeriodSeconds: 1
                  volumes: [{name: data, persistentVolumeClaim: {claimName: keeper}}]
                  containers:
                  - name: main
                    image: {{{ClusterUse.LabImage}}}
                    imagePullPolicy: Never
                    command: [busybox, sleep, "100000"]
                    volumeMounts: [{name: data, mountPath: /data}]
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: alone}
            spec:
              selector: {matchLabels: {app: alone}}
              template:
                metadata: {labels: {app: alone}}
                spec:
                  nodeSelector: {kubernetes.io/hostname: "{{{node}}}"}
                  terminationGracePeriodSeconds: 1
                  initContainers:
                  - name: first
                    image: {{{ClusterUse.LabImage}}}
                    imagePullPolicy: Never
                    command: [busybox, "true"]
                    resources: {requests: {cpu: 70m, memory: 8Mi}}
                  containers:
                  - name: main
                    image: {{{ClusterUse.LabImage}}}
                    imagePullPolicy: Never
                    command: [busybox, sleep, "100000"]
                    resources: {requests: {cpu: 30m, memory: 24Mi}}
            """;
}
