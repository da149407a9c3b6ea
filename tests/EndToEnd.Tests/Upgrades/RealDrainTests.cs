using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>What owners run that stops a drain or an upgrade, on a real Kubernetes with one master and one worker.</summary>
[Slow]
public sealed class RealDrainTests
{
    private const string Kubectl = Life.Kubectl;
    private const string KubeSystem = $"{Kubectl} -n kube-system";
    private const string OnWorker = "nodeSelector: {kubernetes.io/hostname: h2}";
    private const string DnsData = $"{KubeSystem} get configmap coredns -o 'jsonpath={{.data}}'";

    private const string RunBare = $$$"""
        {{{Kubectl}}} run bare --image lab.local/hostgw:1.0 --overrides '{"spec": {"nodeName": "h2"}}' --command sleep 100000
        """;

    private const string TwoBudgets = """
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: first}
        spec: {maxUnavailable: 1, selector: {matchLabels: {app: twice}}}
        ---
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: second}
        spec: {maxUnavailable: 1, selector: {matchExpressions: [{key: app, operator: In, values: [other, twice]}]}}
        """;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);

    [Fact]
    public async Task UpgradeAndRemoval_WorkloadsInTheWay_AreNamedAndRespected()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 1, await RealPackage.OfAsync("1.33"));
        var next = await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync("1.34"));
        Assert.Empty(await UpgradeLab.FailedChecksAsync(scenario, id, next));

        await AddWorkloadsAsync(scenario, Life.Budget(next.Manifest.Version, 1));
        await ChecksNameThemAsync(scenario, id, next.Id);
        await UpgradeAsync(scenario, new UpgradeCluster(id, [next.Id]) { Accepted = ["budget:default/guard", "pod:default/bare"] });
        await UpgradeLab.RunsAsync(scenario, id, next, 2);
        await RemoveAsync(scenario, new RemoveNodes(id, [], [hosts[1].Id], [], new DrainOptions(Minutes: 1)));
    }

    private static async Task AddWorkloadsAsync(Scenario scenario, string budget)
    {
        // Its sleep ignores the signal, so it takes its whole grace period.
        var tolerant = Life.Deployment("tolerant", 1, OnWorker + "\n      tolerations: [{operator: Exists}]")
            .Replace("Seconds: 1", "Seconds: 30", StringComparison.Ordinal);
        await scenario.Lab.ApplyAsync(
            "h1",
            string.Join(
                "\n---\n",
                Life.Deployment("guarded", 1, OnWorker) + budget,
                Life.Deployment("twice", 1, OnWorker),
                TwoBudgets,
                tolerant
            )
        );
        await scenario.Lab.RunAsync(
            "h1",
            $$$"""
            set -e
            {{{RunBare}}}
            {{{KubeSystem}}} get configmap coredns -o yaml |
              sed 's/^\( *\)ready$/&\n\1template ANY ANY invalid {\n\1   rcode NXDOMAIN\n\1}/; s/^data:/&\n  notes: mine/' |
              {{{Kubectl}}} replace -f -
            {{{KubeSystem}}} scale deployment coredns --replicas=1
            """
        );
        await UntilPodsRunAsync(scenario);
    }

    private static async Task ChecksNameThemAsync(Scenario scenario, Guid id, Guid package)
    {
        const string Policy = $"{Kubectl} label namespace kube-system pod-security.kubernetes.io/enforce";
        await scenario.Lab.RunAsync("h1", $"{Policy}=baseline");
        var findings = await scenario.Backend.Upgrades.CheckAsync(id, package, false, None);
        await scenario.Lab.RunAsync("h1", $"{Policy}- && {Kubectl} delete pdb second");

        Assert.Contains("template", findings.Single(f => f.Check.Key == "corefile").Measured.English, StringComparison.Ordinal);
        Assert.Collection(
            Assert.Single(findings, f => f.Blocks).Risks.Select(r => r.What.English),
            what => Assert.Matches("default/bare", what),
            what => Assert.Matches("default/guard .* default/guarded-", what),
            what => Assert.Matches("default/twice-.*default/first, default/second", what),
            what => Assert.Matches("kube-apiserver-h1 .*PodSecurity", what),
            what => Assert.Matches("kube-proxy-.*PodSecurity", what)
        );
        Assert.Equal("", await scenario.Lab.RunAsync("h1", $"{Kubectl} get pods -o 'jsonpath={{.items[*].metadata.deletionTimestamp}}'"));
    }

    private static async Task UpgradeAsync(Scenario scenario, UpgradeCluster change)
    {
        var corefile = await scenario.Lab.RunAsync("h1", DnsData);
        var refused = await scenario.EndsAsync(await scenario.StartAsync(change with { Accepted = [] }), DeploymentStatus.Failed, Limit);
        Assert.Contains("budget:default/guard", refused.Reason?.English, StringComparison.Ordinal);

        var upgrade = await scenario.StartAsync(change);
        await UntilItNamesAsync(scenario, upgrade, "default/guard blocks");
        // As an operator does.
        await scenario.Lab.RunAsync("h1", $"{Kubectl} delete pdb guard");

        await scenario.EndsAsync(upgrade, DeploymentStatus.Succeeded, Limit);
        Assert.Equal(corefile, await scenario.Lab.RunAsync("h1", DnsData));
        Assert.Equal("1", await scenario.Lab.RunAsync("h1", $"{KubeSystem} get deployment coredns -o 'jsonpath={{.spec.replicas}}'"));
    }

    // The only pod of the DNS is on the worker, and the master takes none.
    private static async Task RemoveAsync(Scenario scenario, RemoveNodes change)
    {
        const string Hold = "-p 'metadata: {finalizers: [lab.local/stay]}'";
        const string Release = "-p 'metadata: {finalizers: null}'";
        await scenario.Lab.ApplyAsync("h1", TwoBudgets);
        await scenario.Lab.RunAsync("h1", $"{Kubectl} cordon h1 && {KubeSystem} delete pod -l k8s-app=kube-dns --wait=false");
        await scenario.Lab.RunAsync("h1", $"{Kubectl} delete deployment tolerant && {RunBare}");
        await UntilPodsRunAsync(scenario);
        var pod = (await scenario.Lab.RunAsync("h1", $"{Kubectl} get pod -l app=guarded -o name")).Trim();
        await scenario.Lab.RunAsync("h1", $"{Kubectl} patch {pod} node/h2 {Hold}");

        var preview = await scenario.Backend.Changes.PreviewAsync(change, None);
        Assert.Contains(preview.Risks, r => r.Name == "pod:default/bare");
        var patient = await scenario.StartAsync(change with { Drain = new DrainOptions(Minutes: 60) });
        Assert.Matches("accept pod:default/bare", (await scenario.EndsAsync(patient, DeploymentStatus.Failed, Limit)).Reason?.English);

        change = change with { Accepted = ["pod:default/bare"] };
        var failed = await scenario.EndsAsync(await scenario.StartAsync(change), DeploymentStatus.Failed, Limit);

        Assert.Contains(preview.Warnings, w => w.English.Contains("default/first, default/second", StringComparison.Ordinal));
        Assert.Matches("default/twice-[^;]*default/first, default/second", failed.Reason?.English);
        Assert.Matches("default/guarded-[^;]*lab.local/stay", failed.Reason?.English);
        Assert.Matches("kube-system/coredns-[^;]*last serving", failed.Reason?.English);

        await scenario.Lab.RunAsync("h1", $"{Kubectl} uncordon h1");
        var forced = await scenario.StartAsync(change with { Drain = new DrainOptions(Force: true) });
        await UntilItNamesAsync(scenario, forced, "Node h2 is deleted, but still has the finalizers lab.local/stay");
        await scenario.Lab.RunAsync("h1", $"{Kubectl} patch node/h2 {Release}");
        await scenario.EndsAsync(forced, DeploymentStatus.Succeeded, Limit);
    }

    private static Task UntilPodsRunAsync(Scenario scenario) =>
        scenario.UntilHostAsync("h1", $"pods=$({Kubectl} get pods -A --no-headers) && ! echo \"$pods\" | grep -v '1/1 *Running'", Limit);

    private static async Task UntilItNamesAsync(Scenario scenario, Deployment deployment, string cause) =>
        await scenario.UntilAsync(
            deployment,
            (current, attempts) =>
            {
                Assert.False(current.HasEnded, current.Reason?.English);
                return attempts.Any(a => a.Activity?.English.Contains(cause, StringComparison.Ordinal) == true);
            },
            Limit
        );
}
