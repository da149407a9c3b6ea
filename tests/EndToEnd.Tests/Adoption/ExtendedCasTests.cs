using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Real clusters whose CAs end within minutes.</summary>
[Slow]
public sealed class ExtendedCasTests
{
    private const string NewPod = """
        apiVersion: v1
        kind: Pod
        metadata: {name: new}
        spec:
          restartPolicy: Never
          containers:
            - {name: main, image: lab.local/hostgw:1.0, command: [sh, -c, "exec busybox sleep 600"]}
        """;

    private const string SignWithCompanyCa = """
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=company -keyout /root/company.key -out /root/company.crt
        openssl req -x509 -key ca.key -subj /CN=kubernetes -CA /root/company.crt -CAkey /root/company.key -out ca.crt
        """;

    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task ThreeMasters_BeforeTheEnd_AreExtendedAndTakenOver()
    {
        await using var scenario = await Scenario.BeginAsync(6);
        using var api = await scenario.ApiAsync();
        var lab = scenario.Lab;
        var package = await RealPackage.OfAsync("1.33");
        var cluster = await ForeignCluster.CreateAsync(scenario, api, "keepalived", package, nodes: 5);
        var authorities = new ShortAuthorities(lab, ["h1", "h2", "h3", "h4", "h5"]);
        await ExtendBeforeTheEndAsync(scenario, cluster, authorities, "h4", TimeSpan.FromMinutes(12));
        await authorities.AreLongAsync("h1", "h2", "h3", "h4", "h5");

        await cluster.TakeOverAsync(() => cluster.SucceedsAsync("take-over", "--yes"));
        var added = await scenario.AddHostAsync("h6", await scenario.RootPasswordAsync());
        await cluster.SucceedsAsync("join", "--node", added.Address, "--pkg-url", package, "--yes");
        await authorities.AreLongAsync("h6");
    }

    [Fact]
    public async Task Docker_BeforeTheEnd_IsExtendedAndTakenOver()
    {
        await using var scenario = await Scenario.BeginAsync(4);
        using var api = await scenario.ApiAsync();
        var package = await RealPackage.WithDockerAsync("1.17");
        var cluster = await ForeignCluster.CreateAsync(scenario, api, "sealos3", package, nodes: 3);
        var authorities = new ShortAuthorities(scenario.Lab, ["h1", "h2", "h3"]);
        await ExtendBeforeTheEndAsync(scenario, cluster, authorities, "h2", TimeSpan.FromMinutes(7));
        await authorities.AreLongAsync("h1", "h2", "h3");

        await cluster.TakeOverAsync(() => cluster.SucceedsAsync("take-over", "--yes"));
        var added = await scenario.AddHostAsync("h4", await scenario.RootPasswordAsync());
        await cluster.SucceedsAsync("join", "--node", added.Address, "--pkg-url", package, "--yes");
        await authorities.AreLongAsync("h4");
    }

    [Fact]
    public async Task Expired_WhileAWorkerIsOff_AreExtendedAndSurviveARestore()
    {
        await using var scenario = await Scenario.BeginAsync(6);
        using var api = await scenario.ApiAsync();
        var lab = scenario.Lab;
        var package = await RealPackage.OfAsync("1.33");
        var cluster = await ForeignCluster.CreateAsync(scenario, api, "keepalived", package, nodes: 5);
        var authorities = new ShortAuthorities(lab, ["h1", "h2", "h3", "h4", "h5"]);
        await authorities.ShortenAsync(TimeSpan.FromSeconds(75));
        await AdoptAsync(scenario, cluster);
        await cluster.SucceedsAsync("backups", "create");
        var backup = (await scenario.Backend.Backups.ListAsync(cluster.User.Id, None))[0];
        await authorities.PassAsync();
        await authorities.RebootAsync();

        await cluster.User.FindsAsync("^h.: the CA in .* expired", "ExtendCas");
        await RefusesAsync(cluster, lab, "rm ca.key", @"h2 lacks /etc/kubernetes/pki/ca\.key");
        await RefusesAsync(cluster, lab, SignWithCompanyCa, @"h2: the CA in /etc/kubernetes/pki/ca\.crt was signed by .*company");
        await lab.DoAsync("kill", "h5");
        var output = await cluster.SucceedsAsync("renew", "--extend-cas", "--yes");
        Assert.Matches("(?s)keep the old CA: h5.*The CAs are valid until.*have the expired CA", output);
        await lab.DoAsync("start", "h5");
        await cluster.User.FindsAsync("^h5 has missed the extension", "RenewCertificates");
        await cluster.User.HealsAsync();
        await cluster.User.IsHealthyAsync();
        await authorities.AreLongAsync("h1", "h2", "h3", "h4", "h5");
        await NewPodReachesTheApiAsync(scenario);

        await cluster.SucceedsAsync("take-over", "--yes");
        await UpgradeLab.RegisterAsync(scenario, package);
        var empty = await scenario.AddHostAsync("h6", await scenario.RootPasswordAsync());
        await cluster.User.IsHealthyAsync();
        var start = DateTimeOffset.UtcNow;
        await scenario.DoAsync(new RestoreCluster(cluster.User.Id, backup.Id) { MasterHostIds = [empty.Id] }, ForeignCluster.Limit);
        var history = await scenario.Backend.History.ListAsync(cluster.User.Id, start, None);
        var findings = string.Join('\n', history.SelectMany(period => period.Findings).Select(finding => finding.Text));
        await cluster.User.NoteAsync(findings);
        Assert.DoesNotContain("One more failure", findings, StringComparison.Ordinal);
        await cluster.HasSurvivedAsync("h6");
        await authorities.AreLongAsync("h4", "h6");
    }

    private static async Task RefusesAsync(ForeignCluster cluster, LabHosts lab, string edit, string reason)
    {
        await lab.RunAsync("h2", $"cd /etc/kubernetes/pki; tar -cf /root/ca.tar ca.crt ca.key; {edit}");
        var (code, output) = await cluster.User.RunAsync("renew", "--extend-cas", "--yes");
        await lab.RunAsync("h2", "tar -C /etc/kubernetes/pki -xf /root/ca.tar");
        await cluster.User.NoteAsync(output);
        Assert.NotEqual(0, code);
        Assert.Matches(reason, output);
    }

    private static async Task AdoptAsync(Scenario scenario, ForeignCluster cluster)
    {
        await scenario.UntilHostAsync("h1", $"{Life.Kubectl} get --raw /readyz", TimeSpan.FromMinutes(3));
        var key = await LabPackage.MakeAsync("hosts", "key");
        await cluster.SucceedsAsync("adopt", "--master", scenario.Lab.Hosts[0].Address, "--pk", key, "--accept-new-host-keys", "--yes");
        await cluster.IsAdoptedAsync();
    }

    private static async Task ExtendBeforeTheEndAsync(
        Scenario scenario,
        ForeignCluster cluster,
        ShortAuthorities authorities,
        string client,
        TimeSpan left
    )
    {
        await authorities.ShortenAsync(left);
        await authorities.RebootAsync();
        await AdoptAsync(scenario, cluster);
        await cluster.User.IsHealthyAsync();
        var application = await LabApplication.StartAsync(scenario.Lab, client);
        await cluster.User.HasAsync("ca.crt expires", "ExtendCas");

        var start = LabApplication.Now;
        var output = await cluster.SucceedsAsync("renew", "--extend-cas", "--yes");
        var requests = await application.RequestsAsync(start, LabApplication.Now - start);
        await cluster.User.NoteAsync($"{requests.Count(r => !r.IsOk)} of {requests.Count} requests fail, {authorities.End:T} is the end");
        Assert.Matches("(?s)Verify.* backup.*The CAs are valid until.*Until then, restart all pods", output);
        Assert.True(requests.TrueForAll(r => r.IsOk), await application.FailuresAsync());

        await authorities.PassAsync();
        await authorities.RebootAsync();
        await scenario.UntilHostAsync("h1", $"{Life.Kubectl} delete pod client --ignore-not-found", TimeSpan.FromMinutes(3));
        await NewPodReachesTheApiAsync(scenario);
        await cluster.User.IsHealthyAsync();
    }

    // The pod has no client for TLS, so its node's curl enters its network, and uses the CA and the token that it has mounted.
    private static async Task NewPodReachesTheApiAsync(Scenario scenario)
    {
        const string Account = "/var/run/secrets/kubernetes.io/serviceaccount";
        await scenario.Lab.ApplyAsync("h1", NewPod);
        await scenario.UntilHostAsync("h1", $"{Life.Kubectl} wait --for condition=Ready pod/new --timeout 5s", TimeSpan.FromMinutes(3));
        await scenario.UntilHostAsync(
            await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get pod new -o 'jsonpath={{.spec.nodeName}}'"),
            $"""
            pid=$(pgrep -f '^busybox sleep 600'); account=/proc/$pid/root{Account[4..]}
            [ -e $account ] || account=/proc/$pid/root{Account}
            nsenter -n -t $pid curl -fsS -m 5 --cacert $account/ca.crt -H "Authorization: Bearer $(cat $account/token)" \
              https://$(tr '\0' '\n' < /proc/$pid/environ | sed -n 's/^KUBERNETES_SERVICE_HOST=//p')/api
            """,
            TimeSpan.FromMinutes(2)
        );
    }
}
